package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes the garbage of a span of mostly deleted rows by one range deletion, and puts the few
/// other rows back as they are stored.
///
/// @param versions how many versions it removes
/// @param survivors the versions to put back
public record SpanRewrite(KeySpan span, long versions, List<Survivor> survivors) {
  /// A range deletion slows the engine's readers, which fewer dead rows for each survivor do not
  /// repay.
  private static final int DEAD_PER_SURVIVOR_MIN = 8;

  private static final int SURVIVOR_BYTES_MAX = 1 << 20;
  private static final int VISITED_MAX = 200_000;

  public record Survivor(Family family, byte[] key, byte[] value) {}

  /// Plans the rewrite of the span, or of its leading part. Returns null if that would not pay.
  /// Nobody may write the span, or move its versions, until the rewrite is applied.
  ///
  /// @param threshold the range's garbage collection threshold
  public static @Nullable SpanRewrite plan(
      EngineReader engine, KeySpan span, Timestamp threshold, int deadRowsMin) {
    List<Survivor> survivors = new ArrayList<>();
    long survivorBytes = 0;
    long deadRows = 0;
    long deadVersions = 0;
    Key first = null;
    Key row = Key.MIN;
    boolean isDead = false;
    try (AllVersions versions =
        AllVersions.open(
            engine, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()))) {
      for (versions.seekToFirst(); versions.isValid(); versions.next()) {
        byte[] key = versions.key();
        if (!VersionKey.isVersionOf(row, key)) {
          Key next = VersionKey.keyOf(key);
          if (next.compareTo(span.start()) < 0) {
            continue;
          }
          if (!span.contains(next) || deadVersions >= VISITED_MAX) {
            break;
          }
          row = next;
          first = first == null ? row : first;
          isDead =
              !VersionKey.timestampOf(key).isAfter(threshold)
                  && Version.isDeletion(versions.value());
          deadRows += isDead ? 1 : 0;
        }
        if (isDead) {
          deadVersions++;
          continue;
        }
        byte[] value = versions.value();
        if (!Version.isErased(value)) {
          survivors.add(new Survivor(versions.family(), key, value));
          survivorBytes += key.length + value.length;
        }
        if (survivorBytes > SURVIVOR_BYTES_MAX) {
          return null;
        }
      }
    }
    return first == null
            || deadRows < Math.max(deadRowsMin, (long) DEAD_PER_SURVIVOR_MIN * survivors.size())
        ? null
        : new SpanRewrite(new KeySpan(first, row.next()), deadVersions, survivors);
  }

  public void writeTo(WriteBatch into) {
    for (Family family : List.of(Family.DATA, Family.HISTORY)) {
      into.deleteRange(
          family, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()));
    }
    survivors.forEach(it -> into.put(it.family, it.key, it.value));
  }
}
