package io.massifdb.changefeed.subscription.apply;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.Lsns;

/// An error that one transaction of the publisher has caused.
public final class ApplyException extends RuntimeException {
  private final transient SqlException error;
  private final long lsn;

  /// @param lsn the transaction's commit position
  /// @param what the kind of change and its table
  public ApplyException(SqlException error, long lsn, String what) {
    super(error.message(), null, false, false);
    String place =
        "while applying %s of the transaction that finished at %s"
            .formatted(what, Lsns.format(lsn));
    this.error = error.withContext(place);
    this.lsn = lsn;
  }

  public SqlException error() {
    return error;
  }

  public long lsn() {
    return lsn;
  }

  /// Whether the error is about the change or its table, so that it would come again at once.
  public static boolean isAboutChange(SqlException error) {
    return !isTransient(error.state());
  }

  /// Whether an error with this state usually passes by itself.
  public static boolean isTransient(SqlState state) {
    return state.code().matches("(08|40|53|57|58)...")
        || state.equals(SqlState.OBJECT_IN_USE)
        || state.equals(SqlState.LOCK_NOT_AVAILABLE);
  }
}
