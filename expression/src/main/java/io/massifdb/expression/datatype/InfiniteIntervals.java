package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.value.Interval;
import io.massifdb.kvapi.FormatFeature;

/// Keeps infinite intervals from arising while a node of the previous release may meet them. Input
/// passes here, and so does each operation that can make one of finite intervals or of timestamps.
public final class InfiniteIntervals {
  private InfiniteIntervals() {}

  /// Returns the interval.
  ///
  /// @throws SqlException 55000 if it is infinite and the upgrade is not finalized
  public static Interval admitted(Interval interval, EvaluationContext context) {
    if (interval.infinite() && !context.isActive(FormatFeature.POSTGRESQL_18)) {
      throw SqlException.notFinalized("an infinite interval");
    }
    return interval;
  }
}
