package io.massifdb.rangestore.versions;

/// Decides how a reader of many ascending keys or spans deals with the engine's tombstones between
/// them. It shares one iterator that gives up at a long stretch. After that it opens iterators with
/// tight bounds, each time for twice as many keys. Confined to one thread.
public final class Tombstones {
  /// Passing this many tombstones costs about as much as opening an iterator.
  public static final int SKIPS_MAX = 32;

  private static final int TIGHT_READS_MAX = 1_024;

  private int tightReads = 1;
  private int tightReadsLeft;

  /// Notes that the shared iterator gave up.
  void met() {
    tightReadsLeft = tightReads;
    tightReads = Math.min(2 * tightReads, TIGHT_READS_MAX);
  }

  /// Whether the next key or span gets its own iterator. Ask once for each.
  boolean takesTightRead() {
    if (tightReadsLeft == 0) {
      return false;
    }
    tightReadsLeft--;
    return true;
  }
}
