package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.erasures.ErasedRows;
import io.massifdb.rangestore.intents.ErasureIntent;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.intents.RunLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes one transaction's deletions of ascending rows. Each piece of a run's length becomes an
/// [ErasureIntent] if it deletes at least as many rows as it spares, and ordinary intents
/// otherwise. The caller holds the write latch of the rows' hull. Used once, by one thread.
public final class ErasureEditor {
  /// Bounds the values that a reader passes to list an erasure's rows, in sizes of a run.
  private static final int VALUE_BYTES_FACTOR = 8;

  private final MvccReader reader;
  private final MvccWriter writer;
  private final RunLimits limits;
  private final Intent deletion;
  private final Timestamp readAt;
  private final NavigableSet<Key> kept;
  private int added;

  /// @param kept the keys among the deleted ones that have an intent, or a row that stays
  public ErasureEditor(
      MvccReader reader,
      MvccWriter writer,
      Intent deletion,
      Timestamp readAt,
      NavigableSet<Key> kept) {
    this.reader = reader;
    this.writer = writer;
    this.limits = reader.intents().limits().runs();
    this.deletion = deletion;
    this.readAt = readAt;
    this.kept = kept;
  }

  /// @param rows in key order. Each has no intent, and its value is its newest version
  public void delete(List<KeyValue> rows) {
    for (int from = 0, to = 0; from < rows.size(); from = to) {
      long keyBytes = 0;
      long valueBytes = 0;
      for (; to < rows.size() && hasRoom(to - from, valueBytes); to++) {
        keyBytes += rows.get(to).key().length();
        valueBytes += Objects.requireNonNull(rows.get(to).value()).length;
      }
      List<KeyValue> piece = rows.subList(from, to);
      KeySpan span = new KeySpan(piece.getFirst().key(), piece.getLast().key().next());
      List<Key> spared = sparedByErasure(span, piece.size());
      if (spared == null) {
        deleteEach(piece, span);
      } else {
        ErasedRows erased = new ErasedRows(span, readAt, spared);
        writer.putErasure(new ErasureIntent(erased, deletion, piece.size(), keyBytes, valueBytes));
      }
      added++;
    }
  }

  private boolean hasRoom(int rows, long valueBytes) {
    return rows < limits.keysMax() && valueBytes < (long) VALUE_BYTES_FACTOR * limits.bytesMax();
  }

  /// Returns null if the rows cannot be an erasure.
  private @Nullable List<Key> sparedByErasure(KeySpan span, int rows) {
    RunDirectory runs = reader.intents().runs();
    if (rows < limits.keysMin()
        || runs.size() + added >= limits.perRange()
        || !runs.overlapping(span).isEmpty()) {
      return null;
    }
    List<Key> spared = new ArrayList<>();
    long bytes = 0;
    for (Key key : kept.subSet(span.start(), span.end())) {
      spared.add(key);
      bytes += key.length();
      if (spared.size() > rows || bytes > limits.bytesMax()) {
        return null;
      }
    }
    return spared;
  }

  private void deleteEach(List<KeyValue> rows, KeySpan span) {
    writer.beginRuns(reader, List.of(span));
    for (KeyValue row : rows) {
      writer.foundIntent(row.key(), null);
      writer.intent(row.key(), deletion);
    }
    writer.finishRuns();
  }
}
