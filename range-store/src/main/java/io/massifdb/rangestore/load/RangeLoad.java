package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The recent load on a replica, in batches per second.
///
/// @param medianKey the median of a sample of requested keys, so it is in the table that gets the
///   majority of requests, if one does; null without load
/// @param mostlyOneKey more than half of the sample is the median key
/// @param splitKey divides the load; null if no key does, or the range is not hot
/// @param gateways the commits and reads by key that each node sends
/// @param scans what large reads cost beyond one request each ([BatchWeight]); 0 from older nodes
/// @param largeWrites the same for large writes
/// @param groups the weighted load of the tenant groups in the range, by their numbers. An entry
///   may also hold that of small groups up to the next entry
public record RangeLoad(
    float reads,
    float writes,
    @Nullable Key medianKey,
    boolean mostlyOneKey,
    @Nullable Key splitKey,
    SortedMap<NodeId, Float> gateways,
    float scans,
    float largeWrites,
    SortedMap<Long, Float> groups) {
  public static final RangeLoad NONE = new RangeLoad(0, 0, null, false, null);

  public RangeLoad(
      float reads,
      float writes,
      @Nullable Key medianKey,
      boolean mostlyOneKey,
      @Nullable Key splitKey) {
    this(
        reads,
        writes,
        medianKey,
        mostlyOneKey,
        splitKey,
        Collections.emptySortedMap(),
        0,
        0,
        Collections.emptySortedMap());
  }

  public float requests() {
    return reads + writes;
  }

  /// The weighted load of all tenant groups in the range.
  public double ofGroups() {
    return groups.values().stream().mapToDouble(Float::doubleValue).sum();
  }

  /// The commits and reads by key per second.
  public double shortRequests() {
    return gateways.values().stream().mapToDouble(Float::doubleValue).sum();
  }
}
