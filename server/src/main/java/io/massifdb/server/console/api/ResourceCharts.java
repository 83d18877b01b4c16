package io.massifdb.server.console.api;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.ChartHistory.ResourcePoint;
import io.massifdb.server.console.history.ResourceUse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the nodes have used over time. Each series is as long as `time`, and null is a gap.
public record ResourceCharts(List<Long> time, List<Lines> nodes) {
  /// More lines cannot be told apart in one chart.
  private static final int NODES_MAX = 7;

  /// @param node null for the highest value of any node
  /// @param use by the names of [NodeResources#MEASURES]
  public record Lines(@Nullable Integer node, Map<String, List<@Nullable Double>> use) {}

  /// @param only null for all nodes
  public static ResourceCharts of(List<ResourcePoint> points, @Nullable NodeId only) {
    List<NodeId> nodes =
        only != null
            ? List.of(only)
            : points.stream()
                .flatMap(it -> it.nodes().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    return new ResourceCharts(
        points.stream().map(ResourcePoint::time).toList(),
        nodes.size() > NODES_MAX
            ? List.of(lines(points, null))
            : nodes.stream().map(node -> lines(points, node)).toList());
  }

  private static Lines lines(List<ResourcePoint> points, @Nullable NodeId node) {
    Map<String, List<@Nullable Double>> use = new LinkedHashMap<>();
    for (NodeResources.Measure measure : NodeResources.MEASURES) {
      List<@Nullable Double> series = new ArrayList<>();
      for (ResourcePoint point : points) {
        Stream<ResourceUse> uses =
            node == null
                ? point.nodes().values().stream()
                : Stream.ofNullable(point.nodes().get(node));
        series.add(
            Numbers.rounded(
                uses.mapToDouble(measure.value())
                    .filter(Double::isFinite)
                    .max()
                    .orElse(Double.NaN)));
      }
      use.put(measure.name(), series);
    }
    return new Lines(node == null ? null : node.value(), use);
  }
}
