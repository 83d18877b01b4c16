package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.versions.AllVersions;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns sorted entries into the first versions of their keys. A key that has a version, an intent
/// or a lock is left alone. The caller holds the write latch of the entries' span.
public final class Ingestion {
  private final Engine engine;
  private final List<KeyValue> collisions = new ArrayList<>();
  private final @Nullable SortedEntries free;

  /// An SST file of versions, all of them in the span.
  public record SstFile(KeySpan span, byte[] content) {}

  /// @param earlierAt a version counts as written by an earlier try, and not as a collision, if it
  ///   has the entry's value and this timestamp; null for any timestamp
  /// @param locked keys whose lock holders rely on what they have read there
  public Ingestion(
      Engine engine,
      MvccReader reader,
      SortedEntries entries,
      @Nullable Timestamp earlierAt,
      Set<Key> locked) {
    this.engine = engine;
    KeySpan span = entries.span();
    boolean hasIntents = reader.hasIntentIn(span);
    try (AllVersions versions =
        AllVersions.open(
            engine, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()))) {
      versions.seekToFirst();
      if (!hasIntents && locked.isEmpty() && !versions.isValid()) {
        free = entries;
        return;
      }
      SortedEntries.Builder rest = new SortedEntries.Builder();
      entries.forEach((key, value) -> {
        Version newest = newest(versions, key);
        if ((hasIntents && reader.intent(key) != null)
            || locked.contains(key)
            || (newest != null && !isEarlierTry(newest, value, earlierAt))) {
          collisions.add(new KeyValue(key, value));
        } else if (newest == null) {
          rest.add(key, value);
        }
      });
      free = rest.count() == 0 ? null : rest.take();
    }
  }

  /// Keys come in order, so the iterator moves only when it has fallen behind.
  private static @Nullable Version newest(AllVersions versions, Key key) {
    if (versions.isValid() && Arrays.compareUnsigned(versions.key(), key.bytes()) < 0) {
      versions.seek(key.bytes());
    }
    return versions.isValid() && VersionKey.isVersionOf(key, versions.key())
        ? Version.decode(VersionKey.timestampOf(versions.key()), versions.value())
        : null;
  }

  private static boolean isEarlierTry(Version version, byte[] value, @Nullable Timestamp at) {
    return Arrays.equals(version.value(), value) && (at == null || at.equals(version.timestamp()));
  }

  /// The entries whose keys hold something else.
  public List<KeyValue> collisions() {
    return collisions;
  }

  /// Writes the other entries as versions at `at`, in an SST file or in the batch.
  public void writeTo(MvccWriter writer, Timestamp at, boolean asFile) {
    SortedEntries entries = free;
    if (entries == null) {
      return;
    }
    TransactionId nobody = new TransactionId(at);
    if (!asFile) {
      entries.forEach((key, value) -> {
        writer.foundNewest(key, null);
        writer.version(key, at, nobody, value);
      });
      return;
    }
    long[] keysAndBytes = new long[2];
    byte[] file =
        engine.buildFile(sink ->
            entries.forEach((key, value) -> {
              sink.accept(VersionKey.encode(key, at), Version.encode(at, nobody, value));
              keysAndBytes[0]++;
              keysAndBytes[1] += RangeStatistics.bytesOf(key, value);
            }));
    writer.addStatistics(RangeStatistics.ofNewKeys(keysAndBytes[0], keysAndBytes[1]));
    writer.file(new SstFile(entries.span(), file), at);
  }
}
