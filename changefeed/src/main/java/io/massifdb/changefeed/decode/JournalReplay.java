package io.massifdb.changefeed.decode;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalReader;
import io.massifdb.execution.journal.RowChange;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns the journal of one transaction into messages, in the same order.
final class JournalReplay {
  private final IntermediateShapes shapes;
  private final MessageList out;
  private final JournalReader reader = new JournalReader();
  private final Set<Long> covered = new HashSet<>();

  /// The tables that RESTORE created.
  private final Set<Long> restored = new HashSet<>();

  /// For each restored partition, the ancestors under whose names its rows are not sent.
  private final Map<Long, List<Long>> withheld = new HashMap<>();

  /// The tables truncated in the current step.
  private final List<TableShape> truncated = new ArrayList<>();

  private JournalEntry.TruncateOptions options = JournalEntry.TruncateOptions.NONE;
  private int step;

  JournalReplay(IntermediateShapes shapes, MessageList out) {
    this.shapes = shapes;
    this.out = out;
  }

  /// Whether the journal has all of the transaction's changes to the table.
  boolean covers(long tableId) {
    return covered.contains(tableId) && !restored.contains(tableId);
  }

  /// Whether the rows are those of a restored partition whose loss this stream did not send.
  boolean withholds(TableShape shape) {
    return withheld
        .getOrDefault(shape.descriptor().id(), List.of())
        .contains(shape.table().descriptor().id());
  }

  /// Adds a stored part of the journal. Parts must arrive in the order of their positions.
  void add(Key key, byte[] value) {
    JournalEntry entry = reader.add(value);
    if (entry == null) {
      return;
    }
    if (JournalKeys.step(key) != step) {
      endStep();
      step = JournalKeys.step(key);
    }
    long tableId = KeyCodec.tableId(key.bytes());
    (entry.kind() == JournalEntry.Kind.RESTORE ? restored : covered).add(tableId);
    if (!entry.withheldFrom().isEmpty()) {
      withheld.put(tableId, entry.withheldFrom());
    }
    TableShape shape = shapes.of(tableId, entry.descriptors());
    if (shape == null || withholds(shape)) {
      return;
    }
    switch (entry.kind()) {
      case ROWS -> entry.changes().forEach(change -> add(shape, change));
      case TRUNCATE, RESTORE -> {
        if (shape.publishes(Publication.Action.TRUNCATE) && !shape.isSentAsAncestor()) {
          truncated.add(shape);
          options = entry.options();
        }
      }
      case RELOAD -> {
        if (shape.publishes(Publication.Action.UPDATE)) {
          out.truncate(List.of(shape), entry.options());
        }
      }
      // As in PostgreSQL, a subscriber converts its rows by running the statement itself.
      case REWRITE -> {}
    }
  }

  /// As in PostgreSQL, a row that leaves the filter is deleted, and one that enters is inserted.
  private void add(TableShape shape, RowChange change) {
    Publication.Action action = change.action();
    @Nullable Object[] was = shape.ifPublished(action, shape.decode(change.before()));
    @Nullable Object[] is = shape.ifPublished(action, shape.decode(change.after()));
    if (was != null && is != null) {
      out.update(shape, was, shape, is);
    } else if (was != null) {
      out.delete(shape, was);
    } else if (is != null) {
      out.insert(shape, is);
    }
  }

  /// Finishes the current step. Must also be called after the last part.
  void endStep() {
    out.truncate(truncated, options);
    truncated.clear();
  }
}
