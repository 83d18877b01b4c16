package io.massifdb.systemcatalog.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The metrics of all nodes at one moment.
///
/// @param gaps which nodes did not answer; null if all did
public record NodeMetrics(List<Sample> samples, @Nullable String gaps) {
  /// One row of `massif_internal.massif_metrics`.
  ///
  /// @param labels as in Prometheus' text format, without the braces
  public record Sample(long nodeId, String name, String labels, double value) {}
}
