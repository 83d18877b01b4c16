package io.massifdb.kvapi;

/** A range: one contiguous key span and the Raft group that replicates it. Never reused. */
public record RangeId(long value) implements Comparable<RangeId> {
  /** Node registry, directory root, oracle window, cluster settings. */
  public static final RangeId SYSTEM = new RangeId(1);

  /** Whether it is the system range, the directory or the first range of the catalog. */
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
