package io.massifdb.sqlengine.execution;

import io.massifdb.execution.trigger.TriggerSite;
import io.massifdb.planner.explain.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The time that one statement's triggers took, including the triggers that they fired, for EXPLAIN
/// ANALYZE.
public final class TriggerTimes {
  private final LongSupplier nanos;
  private final Map<Name, Sum> sums = new LinkedHashMap<>();
  private boolean inCall;

  private record Name(String trigger, String table) {}

  private record Sum(long nanos, long calls) {
    Sum plus(Sum other) {
      return new Sum(nanos + other.nanos, calls + other.calls);
    }

    String millis() {
      return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
    }
  }

  /// @param nanos a monotonic clock
  public TriggerTimes(LongSupplier nanos) {
    this.nanos = nanos;
  }

  <T extends @Nullable Object> T measure(TriggerSite site, Supplier<T> call) {
    if (inCall) {
      return call.get();
    }
    long begun = nanos.getAsLong();
    inCall = true;
    try {
      return call.get();
    } finally {
      inCall = false;
      sums.merge(
          new Name(site.trigger().name(), site.table().name()),
          new Sum(nanos.getAsLong() - begun, 1),
          Sum::plus);
    }
  }

  public List<String> lines() {
    boolean several = sums.keySet().stream().map(Name::table).distinct().count() > 1;
    return each((name, sum) ->
        "Trigger %s%s: time=%s calls=%d"
            .formatted(
                name.trigger(), several ? " on " + name.table() : "", sum.millis(), sum.calls()));
  }

  public Field fields() {
    return new Field.Groups(
        "Trigger",
        each((name, sum) ->
            new Field.Group()
                .add("Trigger Name", name.trigger())
                .add("Relation", name.table())
                .addMillis("Time", (double) sum.nanos())
                .add("Calls", sum.calls())));
  }

  private <T> List<T> each(BiFunction<Name, Sum, T> shown) {
    return sums.entrySet().stream().map(it -> shown.apply(it.getKey(), it.getValue())).toList();
  }
}
