package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import java.util.List;
import java.util.function.Supplier;

/// The checks of constraints in a [Transaction], including those that its commit completes.
public interface TransactionChecks extends RowChecks {
  /// Sets the error of a READ COMMITTED commit that misses one of these rows, which a
  /// [ReadSpec#PRESENCE] read has just found. It applies only to tables with mirrors, whose rows
  /// that check does not lock (R14). Returns whether the rows may thus be without a lock.
  boolean failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation);

  /// Returns which of the rows of [#failIfGone] still exist, without locking them. The commit no
  /// longer needs the others, so the caller must check that nothing refers to them. It may begin a
  /// statement.
  List<Boolean> forgetGone(List<Key> parents);

  /// Runs a check that uses plain reads, at READ COMMITTED. If its spans have changed by the
  /// commit, `again` runs at the commit timestamp and can fail the commit by throwing. `again` must
  /// neither write nor lock, and runs once however often it was passed.
  void checkRepeatably(Runnable check, Runnable again);

  /// Runs the `again` of each [#guardRepeatably] now and not at the commit, with reads that are
  /// guards. DDL calls it first, since those checks cannot read a table that it has changed.
  void replaceChecksByGuards();
}
