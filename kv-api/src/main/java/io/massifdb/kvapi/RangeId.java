package io.massifdb.kvapi;

/// Identifies a range, which is a contiguous key span and its Raft group. Ids are never reused.
public record RangeId(long value) implements Comparable<RangeId> {
  /// Holds the node registry, the directory root, the oracle window and the cluster settings.
  public static final RangeId SYSTEM = new RangeId(1);

  /// Whether it is the system range, the directory or the first range of the catalog.
  public boolean isReserved() {
    return value <= 3;
  }

  @Override
  public int compareTo(RangeId other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "r" + value;
  }
}
