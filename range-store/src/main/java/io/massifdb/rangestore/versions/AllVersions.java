package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Iterates over the versions in the families DATA and HISTORY, and passes the engine's tombstones
/// only about as far as its caller reads.
///
/// A move leaves a tombstone in DATA for each version that it puts into HISTORY. A plain merge of
/// the two families would pass all of them to find the next entry of DATA, and would do so again
/// for each page of a scan. So this class begins with iterators that give up at a long stretch of
/// tombstones. It then reads a *window*, which ends a few entries ahead in the family that has
/// entries nearby. Each window is twice as long as the one before.
///
/// Confined to one thread; close it.
public final class AllVersions implements EngineIterator {
  private static final int PATIENCE_GROWTH = 4;
  private static final int WINDOW_ENTRIES_MAX = 4_096;

  private final EngineReader view;
  private final Engine.@Nullable Snapshot ownSnapshot;
  private final byte[] lower;
  private final byte[] upper;
  private final BothFamilies whole;
  private @Nullable Window window;

  /// The iterator that holds the position; null if the position is outside of the bounds.
  private @Nullable BothFamilies current;

  private boolean forward = true;
  private int windowEntries = 1;

  private record Window(byte[] lower, byte[] upper, BothFamilies versions) {}

  /// The versions with engine keys in [lower, upper), not yet positioned.
  public static AllVersions open(EngineReader engine, byte[] lower, byte[] upper) {
    // The windows must all show the same state.
    Engine.Snapshot snapshot = engine instanceof Engine changing ? changing.snapshot() : null;
    try {
      return new AllVersions(snapshot == null ? engine : snapshot, snapshot, lower, upper);
    } catch (RuntimeException e) {
      if (snapshot != null) {
        snapshot.close();
      }
      throw e;
    }
  }

  private AllVersions(
      EngineReader view, Engine.@Nullable Snapshot ownSnapshot, byte[] lower, byte[] upper) {
    this.view = view;
    this.ownSnapshot = ownSnapshot;
    this.lower = lower;
    this.upper = upper;
    whole = BothFamilies.impatient(view, lower, upper);
  }

  public Family family() {
    return positioned().family();
  }

  @Override
  public void seek(byte[] key) {
    turn(true);
    seekFrom(isBelow(key, lower) ? lower : key);
  }

  @Override
  public void seekForPrevious(byte[] key) {
    turn(false);
    seekBelow(isBelow(key, upper) ? successor(key) : upper);
  }

  @Override
  public void seekToFirst() {
    seek(lower);
  }

  @Override
  public void seekToLast() {
    seekForPrevious(upper);
  }

  @Override
  public boolean isValid() {
    return current != null && current.isValid();
  }

  @Override
  public void next() {
    BothFamilies versions = positioned();
    byte[] left = versions.key();
    if (!forward) {
      seek(successor(left));
      return;
    }
    versions.next();
    if (versions.gaveUp()) {
      seekFrom(successor(left));
    } else if (!versions.isValid() && window != null && versions.equals(window.versions)) {
      seekFrom(window.upper);
    }
  }

  @Override
  public void previous() {
    BothFamilies versions = positioned();
    byte[] left = versions.key();
    if (forward) {
      turn(false);
      seekBelow(left);
      return;
    }
    versions.previous();
    if (versions.gaveUp()) {
      seekBelow(left);
    } else if (!versions.isValid() && window != null && versions.equals(window.versions)) {
      seekBelow(window.lower);
    }
  }

  @Override
  public byte[] key() {
    return positioned().key();
  }

  @Override
  public byte[] value() {
    return positioned().value();
  }

  @Override
  public void close() {
    closeWindow();
    whole.close();
    if (ownSnapshot != null) {
      ownSnapshot.close();
    }
  }

  private BothFamilies positioned() {
    if (current == null) {
      throw new IllegalStateException("the iterator is not at an entry");
    }
    return current;
  }

  /// A reader that turns often would pass the tombstones of a long window at each turn.
  private void turn(boolean isForward) {
    if (forward != isForward) {
      forward = isForward;
      windowEntries = 1;
      closeWindow();
    }
  }

  /// Moves to the first entry at or above `start`.
  private void seekFrom(byte[] start) {
    for (byte[] from = start; isBelow(from, upper); ) {
      Window open = window;
      if (open == null || isBelow(from, open.lower) || !isBelow(from, open.upper)) {
        current = whole;
        whole.seek(from);
        if (!whole.gaveUp()) {
          return;
        }
        open = openWindow(from, farEnd(from, upper));
      }
      current = open.versions;
      open.versions.seek(from);
      if (open.versions.isValid()) {
        return;
      }
      from = open.upper;
    }
    current = null;
  }

  /// Moves to the last entry below `end`.
  private void seekBelow(byte[] end) {
    for (byte[] to = end; isBelow(lower, to); ) {
      Window open = window;
      if (open == null || !isBelow(open.lower, to) || isBelow(open.upper, to)) {
        current = whole;
        whole.seekBelow(to);
        if (!whole.gaveUp()) {
          return;
        }
        open = openWindow(farEnd(lower, to), to);
      }
      current = open.versions;
      open.versions.seekBelow(to);
      if (open.versions.isValid()) {
        return;
      }
      to = open.lower;
    }
    current = null;
  }

  private Window openWindow(byte[] from, byte[] to) {
    closeWindow();
    windowEntries = Math.min(2 * windowEntries, WINDOW_ENTRIES_MAX);
    Window opened = new Window(from, to, BothFamilies.patient(view, from, to));
    window = opened;
    return opened;
  }

  private void closeWindow() {
    current = null;
    if (window != null) {
      window.versions.close();
      window = null;
    }
  }

  /// Returns the far bound of the next window within [from, to). If both families begin with
  /// tombstones, it tries ever longer until the shorter stretch ends.
  private byte[] farEnd(byte[] from, byte[] to) {
    byte[] end = forward ? to : from;
    for (long skipsMax = Tombstones.SKIPS_MAX; ; skipsMax *= PATIENCE_GROWTH) {
      byte[] farthest = null;
      boolean hasEmptyFamily = false;
      for (Family family : List.of(Family.DATA, Family.HISTORY)) {
        try (EngineIterator scout = view.impatientIterator(family, from, to, skipsMax)) {
          byte[] reached = lookAhead(scout);
          hasEmptyFamily |= reached == null && !scout.gaveUp();
          if (reached != null && (farthest == null || precedes(farthest, reached))) {
            farthest = reached;
          }
        }
      }
      if (farthest != null) {
        return precedes(farthest, end) ? farthest : end;
      }
      if (hasEmptyFamily) {
        return end;
      }
    }
  }

  /// Returns the bound behind the row of the last entry that the scout reaches, or null.
  private byte @Nullable [] lookAhead(EngineIterator scout) {
    byte[] last = null;
    for (int entries = 0; entries < windowEntries; entries++) {
      if (entries == 0 && forward) {
        scout.seekToFirst();
      } else if (entries == 0) {
        scout.seekToLast();
      } else if (forward) {
        scout.next();
      } else {
        scout.previous();
      }
      if (!scout.isValid()) {
        break;
      }
      last = scout.key();
    }
    if (last == null) {
      return null;
    }
    return forward
        ? VersionKey.afterAllVersions(VersionKey.keyOf(last))
        : VersionKey.lowerBound(VersionKey.keyOf(last));
  }

  private boolean precedes(byte[] key, byte[] other) {
    return forward ? isBelow(key, other) : isBelow(other, key);
  }

  private static boolean isBelow(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }

  private static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }
}
