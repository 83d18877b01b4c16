package io.massifdb.expression.call;

import io.massifdb.expression.value.IdSnapshot;
import org.jspecify.annotations.Nullable;

/// Tells which transactions of the cluster have ended, by the ids that `txid_current()` gives.
public interface TransactionIds {
  /// Describes the snapshot at which the statement reads.
  IdSnapshot snapshot();

  /// Returns `in progress`, `committed` or `aborted`, or null if that is no longer known.
  @Nullable String status(long id);
}
