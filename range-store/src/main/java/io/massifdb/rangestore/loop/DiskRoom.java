package io.massifdb.rangestore.loop;

/// The state of a store's disk, as its node has just measured it.
///
/// @param reserveBytes the part of the disk that tables may not take
/// @param isScarce whether the store should give back all the space that it can
public record DiskRoom(long availableBytes, long reserveBytes, boolean isScarce) {
  static final DiskRoom UNKNOWN = new DiskRoom(Long.MAX_VALUE, 0, false);

  /// The most that a short command of a clean-up makes a replica write.
  public static final long STEP_BYTES_MAX = 1 << 20;

  private static final int STEPS_PER_RESERVE = 16;

  /// What a replica leaves free while it catches up. It may take half of the reserve, because its
  /// range may have no majority without it.
  long floorBytes() {
    return reserveBytes / 2;
  }

  /// What a step of a clean-up is taken to write.
  long stepBytes() {
    return Math.min(STEP_BYTES_MAX, reserveBytes / STEPS_PER_RESERVE);
  }

  /// What clean-ups may copy before the next measurement. They leave half of the room to the
  /// compaction that frees the originals, and a little to the statements that free the disk.
  public long copyBytes(long unflushedBytes) {
    return (availableBytes - reserveBytes / STEPS_PER_RESERVE) / 2 - unflushedBytes;
  }

  /// What a replica leaves free even for the sake of removals, so that its store can go on.
  long lastBytes() {
    return stepBytes();
  }
}
