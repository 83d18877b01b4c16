package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What transactions have lately asked of a replica, in batches per second.
 *
 * @param medianKey the middle one of a sample of requested keys, so it lies in the table that gets
 *     most requests if there is one; null without load
 * @param mostlyOneKey more than half of the sample is that very key
 * @param splitKey divides the load; null if no key does, or the range is not hot
 * @param gateways the commits and reads by key that each node sends; empty from older nodes
 */
public record RangeLoad(
    float reads,
    float writes,
    @Nullable Key medianKey,
    boolean mostlyOneKey,
    @Nullable Key splitKey,
    SortedMap<NodeId, Float> gateways) {
  public static final RangeLoad NONE = new RangeLoad(0, 0, null, false, null);

  /** Makes a load that does not say which nodes sent the requests. */
  public RangeLoad(
      float reads,
      float writes,
      @Nullable Key medianKey,
      boolean mostlyOneKey,
      @Nullable Key splitKey) {
    this(reads, writes, medianKey, mostlyOneKey, splitKey, Collections.emptySortedMap());
  }

  public float requests() {
    return reads + writes;
  }
}
