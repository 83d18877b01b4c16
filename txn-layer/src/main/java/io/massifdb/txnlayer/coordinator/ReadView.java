package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// What the reads of one statement see, and how they treat a conflict.
///
/// @param position the reads see the transaction's writes up to this position of the write buffer
/// @param snapshot the snapshot that the statement keeps although the transaction's timestamp has
///   moved on, or null if it reads at that timestamp. [Timestamps#read] decides whether it applies
/// @param locksExplicitly see [io.massifdb.txnlayer.TransactionStatements#locksExplicitly]
/// @param mayRestart whether the statement can be run again
record ReadView(
    int position,
    @Nullable Timestamp snapshot,
    boolean locksExplicitly,
    BooleanSupplier mayRestart) {
  ReadView at(int other) {
    return new ReadView(other, snapshot, locksExplicitly, mayRestart);
  }

  ReadView keeping(@Nullable Timestamp other) {
    return new ReadView(position, other, locksExplicitly, mayRestart);
  }

  ReadView lockingExplicitly() {
    return new ReadView(position, snapshot, true, mayRestart);
  }

  ReadView restartableWhile(BooleanSupplier possible) {
    return new ReadView(position, snapshot, locksExplicitly, possible);
  }
}
