package io.massifdb.expression.function.datetime;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.interval;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datetime.Zones;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import java.util.function.UnaryOperator;

/// `date_add` and `date_subtract`, which count days and months in a zone that the caller may name.
public final class ZonedAddition {
  private ZonedAddition() {}

  public static void register(FunctionRegistry registry) {
    register(registry, "date_add", UnaryOperator.identity());
    register(registry, "date_subtract", DateTimes::negate);
  }

  private static void register(
      FunctionRegistry registry, String name, UnaryOperator<Interval> signed) {
    registry
        .strict(
            name + "(timestamptz,interval) timestamptz",
            (a, site) ->
                DateTimes.addZoned(
                    integer(a, 0), signed.apply(interval(a, 1)), site.context().timeZone()))
        .with(Flag.STABLE)
        .newerThan15();
    registry
        .strict(
            name + "(timestamptz,interval,text) timestamptz",
            (a, _) ->
                DateTimes.addZoned(
                    integer(a, 0), signed.apply(interval(a, 1)), Zones.parse(text(a, 2))))
        .newerThan15();
  }
}
