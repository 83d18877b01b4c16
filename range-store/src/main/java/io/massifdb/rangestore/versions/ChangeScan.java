package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads one page of a [ChangeQuery] from a snapshot, by walking its spans or by looking up given
/// keys. The caller has resolved all intents that matter. Confined to one thread.
public final class ChangeScan {
  private static final int VISITED_MAX = 50_000;

  /// A seek costs about as much as this many steps.
  private static final int STEPS_BEFORE_SEEK = 8;

  private final EngineReader snapshot;
  private final ChangeQuery query;
  private final ChangePosition first;
  private final long byteLimit;
  private final List<Change> changes = new ArrayList<>();
  private long bytes;
  private int visited;

  /// @param newestOfFirst for the first key of the spans, only versions up to this timestamp are
  ///   read
  public ChangeScan(
      EngineReader snapshot, ChangeQuery query, Timestamp newestOfFirst, long byteLimit) {
    this.snapshot = snapshot;
    this.query = query;
    this.first =
        new ChangePosition(query.spans().hull().start(), Timestamp.min(newestOfFirst, query.to()));
    this.byteLimit = Math.max(1, byteLimit);
  }

  public int visited() {
    return visited;
  }

  public ChangePage walk() {
    for (KeySpan span : query.spans().all()) {
      ChangePosition resume = walk(span);
      if (resume != null) {
        return new ChangePage(changes, resume);
      }
    }
    return new ChangePage(changes, null);
  }

  private @Nullable ChangePosition walk(KeySpan span) {
    try (EngineIterator versions =
        AllVersions.open(
            snapshot, VersionKey.lowerBound(span.start()), VersionKey.upperBound(snapshot, span))) {
      versions.seekToFirst();
      while (versions.isValid()) {
        Key key = VersionKey.keyOf(versions.key());
        ChangePosition resume = span.contains(key) ? read(versions, key) : null;
        if (resume != null) {
          return resume;
        }
        descend(versions, key, Timestamp.ZERO);
      }
      return null;
    }
  }

  /// Reads only these keys, which must be ascending.
  public ChangePage lookUp(List<Key> keys) {
    for (Key key : keys) {
      // Tight bounds keep a seek from running into the tombstones of other keys.
      try (EngineIterator versions =
          AllVersions.open(
              snapshot, VersionKey.encode(key, newestOf(key)), VersionKey.afterAllVersions(key))) {
        versions.seekToFirst();
        ChangePosition resume = read(versions, key);
        if (resume != null) {
          return new ChangePage(changes, resume);
        }
      }
    }
    return new ChangePage(changes, null);
  }

  private Timestamp newestOf(Key key) {
    return key.equals(first.key()) ? first.newest() : query.to();
  }

  /// Adds the changes of one key. Returns the position to resume at if the page fills up.
  private @Nullable ChangePosition read(EngineIterator versions, Key key) {
    if (bytes >= byteLimit || visited == VISITED_MAX) {
      return new ChangePosition(key, query.to());
    }
    Work.checkpoint();
    visited++;
    descend(versions, key, newestOf(key));
    while (isAbove(versions, key, query.from())) {
      Timestamp at = VersionKey.timestampOf(versions.key());
      if (bytes >= byteLimit) {
        return new ChangePosition(key, at);
      }
      Version version = Version.decode(at, versions.value());
      if (query.mode() == ChangeMode.ALL) {
        versions.next();
      } else {
        descend(versions, key, query.from());
      }
      boolean hasBefore = query.withBefore() && isAbove(versions, key, Timestamp.ZERO);
      byte[] before = hasBefore ? Version.valueOf(versions.value()) : null;
      if (query.mode() != ChangeMode.LIVE || version.value() != null) {
        Change change = new Change(key, at, version.writer(), version.value(), before);
        changes.add(change);
        bytes += change.bytes();
      }
    }
    return null;
  }

  /// Moves to the key's newest version at or below `at`, or past the key.
  private static void descend(EngineIterator versions, Key key, Timestamp at) {
    for (int steps = 0; isAbove(versions, key, at); steps++) {
      if (steps == STEPS_BEFORE_SEEK) {
        versions.seek(VersionKey.encode(key, at));
        return;
      }
      versions.next();
    }
  }

  /// With [Timestamp#ZERO], this is true for any version of the key.
  private static boolean isAbove(EngineIterator versions, Key key, Timestamp at) {
    return versions.isValid()
        && VersionKey.isVersionOf(key, versions.key())
        && VersionKey.timestampOf(versions.key()).isAfter(at);
  }
}
