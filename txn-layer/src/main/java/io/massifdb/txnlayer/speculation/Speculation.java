package io.massifdb.txnlayer.speculation;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Says which plain reads of the running statement may take speculative locks.
///
/// @param waitMax how long the statement may wait for them in total
/// @param mayRestart whether the statement can still be retried without the client noticing
/// @param locksPredicates whether the statement ends by locking all that its transaction has read
public record Speculation(
    List<Target> targets, Duration waitMax, BooleanSupplier mayRestart, boolean locksPredicates) {
  /// The statement's reads of one index.
  ///
  /// @param gate a key that no row has, the same on all nodes. Transactions that lock the table's
  ///   rows in no fixed order queue there first.
  /// @param mayBeWritten false if the statement locks by itself what its client will write
  public record Target(KeySpan index, Key gate, boolean mayBeWritten, ReadProfile profile) {}

  public @Nullable Target targetOf(Key key) {
    for (Target target : targets) {
      if (target.index().contains(key)) {
        return target;
      }
    }
    return null;
  }
}
