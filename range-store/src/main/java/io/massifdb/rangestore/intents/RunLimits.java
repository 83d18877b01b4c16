package io.massifdb.rangestore.intents;

/// The sizes of [IntentRun]s.
///
/// @param keysMin fewer neighbouring writes than this are stored as single intents
/// @param keysMax the most intents of a new run
/// @param bytesMax the most bytes of a new run. A lookup of one key reads them all
/// @param perRange a range with this many runs gets no more, because each takes memory
public record RunLimits(int keysMin, int keysMax, int bytesMax, int perRange) {
  public static final RunLimits DEFAULT = new RunLimits(32, 512, 32 << 10, 32_768);

  public RunLimits {
    if (keysMin < 2 || keysMax < keysMin) {
      throw new IllegalArgumentException("runs of " + keysMin + " to " + keysMax + " keys");
    }
  }

  /// Whether later writes may make a run this large.
  public boolean allowGrowthTo(int keys, long bytes) {
    return keys <= 4 * keysMax && bytes <= 8L * bytesMax;
  }
}
