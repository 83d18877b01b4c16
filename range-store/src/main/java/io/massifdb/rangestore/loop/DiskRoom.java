package io.massifdb.rangestore.loop;

/// The state of a store's disk, as its node has just measured it.
///
/// @param reserveBytes the part of the disk that tables may not take
/// @param isScarce whether the store should give back all the space that it can
public record DiskRoom(long availableBytes, long reserveBytes, boolean isScarce) {
  static final DiskRoom UNKNOWN = new DiskRoom(Long.MAX_VALUE, 0, false);
}
