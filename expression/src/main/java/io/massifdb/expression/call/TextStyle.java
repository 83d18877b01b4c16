package io.massifdb.expression.call;

import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.IntervalStyle;

/// The settings of a session that say how values are written.
///
/// @param escapedBytes `bytea_output` is `escape`
/// @param extraFloatDigits above 0 the shortest text that reads back exactly; else added to the 15
///   digits of double precision and the 6 of real
public record TextStyle(
    DateStyle dates, IntervalStyle intervals, boolean escapedBytes, int extraFloatDigits) {
  public static final TextStyle DEFAULT =
      new TextStyle(DateStyle.DEFAULT, IntervalStyle.POSTGRES, false, 1);
}
