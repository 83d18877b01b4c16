package io.massifdb.expression.function.datetime;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.interval;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datetime.Zones;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.ZonedTimes;

/// Operators and functions on `timetz` ([ZonedTimes]).
public final class ZonedTimeFunctions {
  private ZonedTimeFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry
        .strict(
            "current_time() timetz",
            (_, site) ->
                ZonedTimes.at(site.context().transactionMicros(), site.context().timeZone()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registerSums(registry);
    registry
        .strict(
            "timezone(text,timetz) timetz",
            (a, site) ->
                // A time of day has no date, so a named zone uses its current offset.
                ZonedTimes.atOffset(
                    integer(a, 1),
                    DateTimes.offset(site.context().transactionMicros(), Zones.parse(text(a, 0)))))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "timezone(timetz) timetz",
            (a, site) ->
                ZonedTimes.atOffset(
                    integer(a, 0),
                    DateTimes.offset(
                        site.context().transactionMicros(), site.context().timeZone())))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .newerThan15();
    registry.strict(
        "timezone(interval,timetz) timetz",
        (a, _) -> ZonedTimes.atOffset(integer(a, 1), Zones.offset(interval(a, 0))));
    registry.strict(
        "extract(text,timetz) numeric",
        (a, _) -> DateTimeParts.ofZonedTime(text(a, 0), integer(a, 1), true));
    registry.strict(
        "date_part(text,timetz) float8",
        (a, _) -> DateTimeParts.ofZonedTime(text(a, 0), integer(a, 1), false));
  }

  private static void registerSums(FunctionRegistry registry) {
    registry.strict(
        "+(timetz,interval) timetz",
        (a, _) -> ZonedTimes.plus(integer(a, 0), DateTimes.shiftOfTime(interval(a, 1), false)));
    registry.strict(
        "+(interval,timetz) timetz",
        (a, _) -> ZonedTimes.plus(integer(a, 1), DateTimes.shiftOfTime(interval(a, 0), false)));
    registry.strict(
        "-(timetz,interval) timetz",
        (a, _) -> ZonedTimes.plus(integer(a, 0), DateTimes.shiftOfTime(interval(a, 1), true)));
    registry.strict(
        "+(date,timetz) timestamptz", (a, _) -> ZonedTimes.onDate(integer(a, 0), integer(a, 1)));
    registry.strict(
        "+(timetz,date) timestamptz", (a, _) -> ZonedTimes.onDate(integer(a, 1), integer(a, 0)));
    registry.strict(
        "timestamptz(date,timetz) timestamptz",
        (a, _) -> ZonedTimes.onDate(integer(a, 0), integer(a, 1)));
    registry
        .strict(
            "timestamptz(date,time) timestamptz",
            (a, site) ->
                DateTimes.fromLocal(
                    DateTimes.addTime(integer(a, 0), integer(a, 1)), site.context().timeZone()))
        .with(Flag.STABLE);
  }
}
