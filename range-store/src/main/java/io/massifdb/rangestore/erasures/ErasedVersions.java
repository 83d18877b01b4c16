package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Iterates over the family DATA, and shows the deletion that an [Erasure] stands for just before
/// the value that it hides. That value is the row's first stored entry after the place of the
/// deletion. Confined to one thread; close it.
final class ErasedVersions implements EngineIterator {
  private final EngineReader snapshot;
  private final Engine.@Nullable Snapshot ownSnapshot;
  private final EngineIterator stored;
  private final byte[] lower;
  private final byte[] upper;
  private final Timestamp newestErasure;
  private final ErasureFinder erasures;

  /// The entry at which `stored` stands. Both are cached because reading them is costly.
  private byte @Nullable [] storedKey;

  private byte @Nullable [] storedValue;

  /// The current entry, if it is not a stored one.
  private @Nullable Deletion deletion;

  /// Whether `stored` stands after [#deletion], and not before it.
  private boolean isStoredAhead;

  private record Deletion(byte[] key, Erasure erasure) {}

  /// @param stored an iterator of the snapshot over [lower, upper)
  /// @param ownSnapshot is closed with this iterator
  ErasedVersions(
      EngineReader snapshot,
      Engine.@Nullable Snapshot ownSnapshot,
      EngineIterator stored,
      byte[] lower,
      byte[] upper,
      Timestamp newestErasure) {
    this.snapshot = snapshot;
    this.ownSnapshot = ownSnapshot;
    this.stored = stored;
    this.lower = lower;
    this.upper = upper;
    this.newestErasure = newestErasure;
    this.erasures = new ErasureFinder(snapshot);
  }

  @Override
  public void seekToFirst() {
    seek(lower);
  }

  @Override
  public void seek(byte[] key) {
    byte[] from = isBelow(key, lower) ? lower : key;
    stored.seek(from);
    Deletion next = arriveForward();
    deletion = next == null || isBelow(next.key, from) ? null : next;
  }

  @Override
  public void next() {
    Deletion shown = deletion;
    deletion = null;
    if (shown == null) {
      byte[] left = Objects.requireNonNull(storedKey);
      stored.next();
      Deletion next = arriveForward();
      deletion = next != null && isBelow(left, next.key) ? next : null;
    } else if (!isStoredAhead) {
      stored.seek(shown.key);
      readStored();
    }
  }

  /// Returns the deletion that comes before the stored entry, unless the iterator has passed it.
  private @Nullable Deletion arriveForward() {
    readStored();
    isStoredAhead = true;
    if (storedKey != null) {
      return deletionAboveStored();
    }
    Deletion last = stored.gaveUp() ? null : deletionInRowAt(upper);
    return last != null && isBelow(last.key, upper) ? last : null;
  }

  @Override
  public void seekToLast() {
    seekForPrevious(upper);
  }

  @Override
  public void seekForPrevious(byte[] key) {
    boolean isWithin = isBelow(key, upper);
    Deletion last = deletionInRowAt(isWithin ? key : upper);
    if (isWithin) {
      stored.seekForPrevious(key);
    } else {
      stored.seekToLast();
    }
    arriveBackward(
        last != null && isBelow(last.key, upper) && !isBelow(key, last.key) ? last : null);
  }

  @Override
  public void previous() {
    Deletion shown = deletion;
    deletion = null;
    if (shown == null) {
      Deletion before = deletionAboveStored();
      stored.previous();
      arriveBackward(before);
    } else if (isStoredAhead) {
      stored.seekForPrevious(shown.key);
      readStored();
    }
  }

  /// @param passed is shown if no stored entry has come before it
  private void arriveBackward(@Nullable Deletion passed) {
    readStored();
    isStoredAhead = false;
    byte[] before = storedKey;
    boolean isNext =
        passed != null
            && (before != null
                ? isBelow(before, passed.key)
                : !stored.gaveUp() && !isBelow(passed.key, lower));
    deletion = isNext ? passed : null;
  }

  private void readStored() {
    storedKey = stored.isValid() ? stored.key() : null;
    storedValue = null;
  }

  /// Returns the deletion of the stored entry's row, supposing that no entry lies between the two.
  private @Nullable Deletion deletionAboveStored() {
    byte[] entry = Objects.requireNonNull(storedKey);
    Timestamp written = VersionKey.timestampOf(entry);
    if (!written.isBefore(newestErasure)) {
      return null;
    }
    Key row = VersionKey.keyOf(entry);
    Erasure erasure = erasures.around(row);
    return erasure != null
            && erasure.rows().include(row, written)
            && !Version.isDeletion(storedValue())
        ? new Deletion(VersionKey.encode(row, erasure.committedAt()), erasure)
        : null;
  }

  /// Returns the deletion of the row among whose versions the bound lies. The value that it hides
  /// may be beyond that bound, where `stored` does not look.
  private @Nullable Deletion deletionInRowAt(byte[] bound) {
    for (Key row : VersionKey.rowsCutBy(bound, newestErasure)) {
      Erasure erasure = erasures.around(row);
      if (erasure != null) {
        Version hidden = VersionKey.newestIn(snapshot, Family.DATA, row, erasure.committedAt());
        if (hidden != null
            && hidden.value() != null
            && erasure.rows().include(row, hidden.timestamp())) {
          return new Deletion(VersionKey.encode(row, erasure.committedAt()), erasure);
        }
      }
    }
    return null;
  }

  @Override
  public boolean isValid() {
    return deletion != null || storedKey != null;
  }

  @Override
  public boolean gaveUp() {
    return !isValid() && stored.gaveUp();
  }

  @Override
  public byte[] key() {
    return deletion != null ? deletion.key : Objects.requireNonNull(storedKey);
  }

  @Override
  public byte[] value() {
    return deletion != null
        ? Version.encodeErased(deletion.erasure.committedAt(), deletion.erasure.writer())
        : storedValue();
  }

  private byte[] storedValue() {
    if (storedValue == null) {
      storedValue = stored.value();
    }
    return storedValue;
  }

  @Override
  public void close() {
    stored.close();
    erasures.close();
    if (ownSnapshot != null) {
      ownSnapshot.close();
    }
  }

  private static boolean isBelow(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }
}
