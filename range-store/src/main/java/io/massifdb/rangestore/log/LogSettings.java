package io.massifdb.rangestore.log;

/// The limits of the log.
///
/// @param segmentBytes the size at which a segment is sealed
/// @param gatherBytes the maximum size of one batch, unless a single append is larger
/// @param cacheBytes the memory for the latest entries of all ranges
/// @param segmentsKept above this many segments, the live entries of the oldest are copied forward
/// @param spareSegments how many files of dead segments are kept for reuse
public record LogSettings(
    long segmentBytes, int gatherBytes, long cacheBytes, int segmentsKept, int spareSegments) {
  public static final LogSettings DEFAULT = new LogSettings(16L << 20, 4 << 20, 32L << 20, 4, 2);
}
