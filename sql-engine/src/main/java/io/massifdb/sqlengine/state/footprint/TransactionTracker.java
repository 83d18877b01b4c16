package io.massifdb.sqlengine.state.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.TransactionWatcher;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Follows a session's successive transactions, and registers those that lock or write in the
/// node's [RecentTransactions]. Called by the session's thread; any thread may read.
public final class TransactionTracker implements TransactionWatcher {
  private final RecentTransactions recent;
  private final int pid;
  private final String user;
  private final Supplier<String> statement;
  private volatile @Nullable TransactionId id;
  private volatile @Nullable Footprint footprint;
  private volatile boolean holdsRows;

  /// @param statement supplies the text of the running statement
  public TransactionTracker(
      RecentTransactions recent, int pid, String user, Supplier<String> statement) {
    this.recent = recent;
    this.pid = pid;
    this.user = user;
    this.statement = statement;
  }

  /// Null before the transaction has begun, and after its end.
  public @Nullable TransactionId id() {
    return id;
  }

  /// Whether the transaction has written a row or taken a non-speculative lock.
  public boolean holdsRows() {
    return holdsRows;
  }

  @Override
  public void begun(TransactionId begun) {
    id = begun;
    Footprint known = footprint;
    if (known != null) {
      recent.running(begun, known);
    }
  }

  @Override
  public void locks(KeySpan span) {
    footprint().add(span, BlockerHint.Act.LOCKS, statement.get());
    holdsRows = true;
  }

  @Override
  public void speculates(KeySpan span) {
    footprint().add(span, BlockerHint.Act.SPECULATES, statement.get());
  }

  @Override
  public void writes(Key key) {
    footprint().add(key, BlockerHint.Act.WRITES, statement.get());
    holdsRows = true;
  }

  private Footprint footprint() {
    Footprint known = footprint;
    if (known == null) {
      known = new Footprint(pid, user);
      footprint = known;
      TransactionId begun = id;
      if (begun != null) {
        recent.running(begun, known);
      }
    }
    return known;
  }

  @Override
  public void ended() {
    TransactionId begun = id;
    id = null;
    Footprint known = footprint;
    if (known != null) {
      footprint = null;
      holdsRows = false;
      if (begun != null) {
        recent.ended(begun, known);
      }
    }
  }
}
