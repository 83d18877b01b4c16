package io.massifdb.server.console.history;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// One node sends its messages for another through a third.
///
/// @param since milliseconds since 1970
/// @param cause `silent`, `unreachable` or `slow`
public record Detour(int from, int to, int via, long since, String cause) {
  private static final String STARTED = "massif_detour_start_time_seconds";

  static final List<String> METRICS = List.of(STARTED);

  /// Each node reports the detours that begin at it.
  public static List<Detour> of(Map<NodeId, MetricValues> nodes) {
    List<Detour> detours = new ArrayList<>();
    nodes.forEach((node, values) -> {
      for (MetricValues.Sample sample : values.samples()) {
        if (sample.name().equals(STARTED)) {
          Map<String, String> labels = sample.labels();
          detours.add(
              new Detour(
                  node.value(),
                  Integer.parseInt(labels.getOrDefault("to", "")),
                  Integer.parseInt(labels.getOrDefault("via", "")),
                  Math.round(sample.value() * 1000),
                  labels.getOrDefault("cause", "")));
        }
      }
    });
    detours.sort(Comparator.comparingInt(Detour::from).thenComparingInt(Detour::to));
    return List.copyOf(detours);
  }
}
