package io.massifdb.expression.function.datetime;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.zone.Zone;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `(start, end) OVERLAPS (start, end)`, where an interval may stand for an end.
public final class OverlapsFunctions {
  private OverlapsFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.lax("overlaps(timetz,timetz,timetz,timetz) bool", (a, site) -> overlap(a, site));
    for (String type : List.of("time", "timestamp", "timestamptz")) {
      for (String first : List.of(type, "interval")) {
        for (String second : List.of(type, "interval")) {
          String signature = "overlaps(%s,%s,%s,%s) bool".formatted(type, first, type, second);
          FunctionRegistry.Entry entry = registry.lax(signature, (a, site) -> overlap(a, site));
          if (type.equals("timestamptz") && signature.contains("interval")) {
            entry.with(Function.Flag.STABLE);
          }
        }
      }
    }
  }

  /// With a missing end the answer is known only where the other bounds decide.
  private static @Nullable Boolean overlap(@Nullable Object[] a, Function.CallSite site) {
    @Nullable Long[] first = period(a[0], a[1], site);
    @Nullable Long[] second = period(a[2], a[3], site);
    Long start = first[0];
    Long otherStart = second[0];
    if (start == null || otherStart == null) {
      return null;
    }
    if (start > otherStart) {
      return startsWithin(start, second[1]);
    }
    if (start < otherStart) {
      return startsWithin(otherStart, first[1]);
    }
    boolean known = first[1] != null && second[1] != null;
    return known ? Boolean.TRUE : null;
  }

  private static @Nullable Boolean startsWithin(long start, @Nullable Long otherEnd) {
    return otherEnd == null ? null : (Boolean) (start < otherEnd);
  }

  /// Returns the two bounds in ascending order, with a NULL last.
  private static @Nullable Long[] period(
      @Nullable Object start, @Nullable Object end, Function.CallSite site) {
    Long from = (Long) start;
    Long to =
        end instanceof Interval interval
            ? from == null ? null : (Long) shifted(from, interval, site)
            : (Long) end;
    boolean swap = from == null || (to != null && from > to);
    return swap ? new Long[] {to, from} : new Long[] {from, to};
  }

  private static long shifted(long start, Interval interval, Function.CallSite site) {
    Zone zone = site.context().timeZone();
    return switch (site.arguments().getFirst().kind()) {
      case TIMESTAMPTZ -> DateTimes.addZoned(start, interval, zone);
      case TIME ->
          Math.floorMod(start + DateTimes.shiftOfTime(interval, false), DateTimes.MICROS_PER_DAY);
      default -> DateTimes.add(start, interval);
    };
  }
}
