package io.massifdb.systemcatalog.state;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The placement state that the running node has in addition to the catalog. The server implements
/// it.
public interface PlacementState {
  /// How long old versions are kept if no zone configuration sets it.
  Duration usualGcTtl();

  /// In the order of the ranges' keys.
  List<RangeViolation> violations();

  /// @param tableName of the first table in the range, qualified; null if it has none
  record RangeViolation(long rangeId, @Nullable String tableName, String kind, String detail) {}
}
