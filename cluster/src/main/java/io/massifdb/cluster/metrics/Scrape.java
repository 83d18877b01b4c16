package io.massifdb.cluster.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One reading of a node's metrics, to which each [MetricSource] adds its own. Labels never contain
/// users' names or data, since anyone may read the metrics.
public final class Scrape {
  private static final String TOTAL = "_total";
  private static final String INFO = "_info";

  private final Set<String> names;
  private final List<MetricSnapshot> snapshots = new ArrayList<>();

  /// @param names the metrics requested; empty for all
  Scrape(Set<String> names) {
    this.names = names;
  }

  /// Whether a metric with this prefix is asked for, so that a source can skip costly work.
  public boolean wants(String prefix) {
    return names.isEmpty() || names.stream().anyMatch(name -> name.startsWith(prefix));
  }

  /// The library knows a counter by its name without the suffix.
  boolean includes(String name) {
    return names.isEmpty() || names.contains(name) || names.contains(name + TOTAL);
  }

  public void gauge(String name, String help, double value) {
    if (includes(name)) {
      add(GaugeSnapshot.builder().name(name).help(help).dataPoint(level(value)).build());
    }
  }

  public void gauge(String name, String help, long value) {
    gauge(name, help, (double) value);
  }

  public void flag(String name, String help, boolean value) {
    gauge(name, help, value ? 1 : 0);
  }

  public void counter(String name, String help, double value) {
    if (includes(name)) {
      add(counterNamed(name, help).dataPoint(count(Labels.EMPTY, value)).build());
    }
  }

  public void counter(String name, String help, long value) {
    counter(name, help, (double) value);
  }

  /// A counter for each value of one label.
  public void counters(String name, String help, String label, Map<String, Long> values) {
    if (includes(name)) {
      CounterSnapshot.Builder counter = counterNamed(name, help);
      values.forEach(
          (key, value) -> counter.dataPoint(count(Labels.of(label, key), value.doubleValue())));
      add(counter.build());
    }
  }

  /// A gauge for each list of values that the labels have; nothing if there is none.
  public void labelledGauges(
      String name, String help, List<String> labels, Map<List<String>, Double> values) {
    if (includes(name) && !values.isEmpty()) {
      GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
      values.forEach((texts, value) ->
          gauge.dataPoint(
              GaugeDataPointSnapshot.builder()
                  .labels(Labels.of(labels, texts))
                  .value(value)
                  .build()));
      add(gauge.build());
    }
  }

  /// Adds an info metric: the constant 1, with the information in a label.
  public void info(String name, String help, String label, String value) {
    if (includes(name)) {
      add(
          InfoSnapshot.builder()
              .name(without(INFO, name))
              .help(help)
              .dataPoint(InfoDataPointSnapshot.builder().labels(Labels.of(label, value)).build())
              .build());
    }
  }

  private static CounterSnapshot.Builder counterNamed(String name, String help) {
    return CounterSnapshot.builder().name(without(TOTAL, name)).help(help);
  }

  private static String without(String suffix, String name) {
    if (!name.endsWith(suffix)) {
      throw new IllegalArgumentException(name + " must end in " + suffix);
    }
    return name.substring(0, name.length() - suffix.length());
  }

  private static GaugeDataPointSnapshot level(double value) {
    return GaugeDataPointSnapshot.builder().value(value).build();
  }

  private static CounterDataPointSnapshot count(Labels labels, double value) {
    return CounterDataPointSnapshot.builder().labels(labels).value(value).build();
  }

  void add(MetricSnapshot snapshot) {
    snapshots.add(snapshot);
  }

  MetricSnapshots snapshots() {
    return new MetricSnapshots(snapshots);
  }
}
