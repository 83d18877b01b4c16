package io.massifdb.server.console.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Feeds a history with the metrics of made-up nodes, which all report the same.
public final class SampledMetrics {
  public final ChartHistory history = new ChartHistory();

  /// What the nodes report at the next sample, by the series' text.
  public final Map<String, Double> values = new TreeMap<>();

  private final Map<NodeId, NodeFigures> figures = new HashMap<>();
  private long second;

  /// Lets counters grow at these rates, and takes a sample every `step` seconds.
  public void pass(int seconds, int step, Map<String, Double> rates, int... answering) {
    for (int passed = 0; passed < seconds; passed += step) {
      second += step;
      rates.forEach((name, rate) -> values.merge(name, rate * step, Double::sum));
      StringBuilder text = new StringBuilder();
      values.forEach((name, value) -> text.append(name).append(' ').append(value).append('\n'));
      figures.clear();
      for (int node : answering) {
        figures.put(
            new NodeId(node), NodeFigures.of(MetricValues.parse(text.toString().getBytes(UTF_8))));
      }
      history.add(new ChartHistory.Sample(second * 1000, Map.copyOf(figures), 0, 0));
    }
  }

  public Map<NodeId, NodeFigures> figures() {
    return Map.copyOf(figures);
  }
}
