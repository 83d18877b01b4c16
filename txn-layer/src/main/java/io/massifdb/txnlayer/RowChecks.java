package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What an operator needs beyond reads in order to check a constraint.
public interface RowChecks {
  /// Starts a group of row locks that can be released before the transaction ends.
  Claims claims();

  /// For a constraint check that has found a row in its way. Waits for a transaction that is
  /// changing the row, and returns whether the row is then gone or fails the test. If so, later
  /// checks see that, or this method throws because the snapshot cannot advance. It leaves no lock.
  boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay);

  /// Runs a check whose reads are guards without locks. At READ COMMITTED it is repeated as by
  /// [TransactionChecks#checkRepeatably] instead.
  ///
  /// @param rows how many rows `again` keeps in memory
  /// @param again null if the commit does not rely on this check
  void guardRepeatably(Runnable check, int rows, @Nullable Runnable again);
}
