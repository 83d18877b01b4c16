package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the versions of a span that no read at or above the threshold can see. For each key, these
/// are all versions older than the newest one at or below the threshold, and that one too if it is
/// a deletion or in a journal. A deletion is listed after the versions that it hides, so removing
/// any prefix of the list resurrects nothing. Confined to one thread; close it.
public final class GarbageScan implements AutoCloseable {
  private final AllVersions iterator;
  private final KeySpan span;
  private final Timestamp threshold;
  private Key row = Key.MIN;
  private boolean everything;
  private boolean shadowed;

  /// The next version is the value beneath an erasure's deletion, which lasts as long as it does.
  private boolean isBeneathErasure;

  private @Nullable Garbage deletion;

  public record Garbage(Family family, byte[] engineKey) {}

  public GarbageScan(EngineReader reader, KeySpan span, Timestamp threshold) {
    this.span = span;
    this.threshold = threshold;
    iterator =
        AllVersions.open(
            reader, VersionKey.lowerBound(span.start()), VersionKey.upperBound(reader, span));
    iterator.seekToFirst();
  }

  /// Returns a scan that lists every version of the span.
  public static GarbageScan ofAll(EngineReader reader, KeySpan span) {
    GarbageScan scan = new GarbageScan(reader, span, Timestamp.MAX);
    scan.everything = true;
    return scan;
  }

  /// Returns about `max` more versions, or null at the end. The list is empty if the visited part
  /// had none.
  public @Nullable List<Garbage> next(int max, int visitedMax) {
    if (!iterator.isValid() && deletion == null) {
      return null;
    }
    List<Garbage> found = new ArrayList<>();
    for (int visited = 0;
        iterator.isValid() && found.size() < max && visited < visitedMax;
        visited++) {
      byte[] encoded = iterator.key();
      if (!VersionKey.isVersionOf(row, encoded)) {
        endRow(found);
        row = VersionKey.keyOf(encoded);
        shadowed = false;
      }
      if (span.contains(row)) {
        visit(encoded, found);
      }
      iterator.next();
    }
    if (!iterator.isValid()) {
      endRow(found);
    }
    return found;
  }

  /// Returns the row that was visited last. A new scan from there finds all that this one has left.
  public Key row() {
    return row;
  }

  private void visit(byte[] encoded, List<Garbage> found) {
    if (isBeneathErasure) {
      isBeneathErasure = false;
      deletion = new Garbage(iterator.family(), encoded);
    } else if (everything || shadowed) {
      found.add(new Garbage(iterator.family(), encoded));
    } else if (!VersionKey.timestampOf(encoded).isAfter(threshold)) {
      shadowed = true;
      byte[] value = iterator.value();
      if (Version.isErased(value)) {
        isBeneathErasure = true;
      } else if (Version.isDeletion(value) || JournalKeys.contains(row)) {
        deletion = new Garbage(iterator.family(), encoded);
      }
    }
  }

  private void endRow(List<Garbage> found) {
    if (deletion != null) {
      found.add(deletion);
      deletion = null;
    }
  }

  @Override
  public void close() {
    iterator.close();
  }
}
