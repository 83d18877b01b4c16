package io.massifdb.systemcatalog.state;

import io.massifdb.kvapi.Key;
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

  /// Asks which node serves the key now. Null if none answers in time.
  @Nullable Leaseholder leaseholderOf(Key key);

  /// @param sqlAddress the address that the node advertises to clients; null if it is not known
  record Leaseholder(long nodeId, @Nullable String sqlAddress) {}

  /// @param tableName of the first table in the range, qualified; null if it has none
  record RangeViolation(long rangeId, @Nullable String tableName, String kind, String detail) {}
}
