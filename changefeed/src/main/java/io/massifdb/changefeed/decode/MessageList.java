package io.massifdb.changefeed.decode;

import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.collect.Each;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Messages in the order of their arrival, each with the tables that must be described before it.
/// The caller has decided that they are published.
final class MessageList implements AutoCloseable {
  private final Messages messages;
  private final Spool spool;
  private final Map<List<TableShape>, Integer> numbers = new LinkedHashMap<>();

  MessageList(Messages messages, SpillSpace space) {
    this.messages = messages;
    this.spool = new Spool(space);
  }

  void insert(TableShape shape, @Nullable Object[] row) {
    add(List.of(shape), messages.insert(shape.table(), shape.published(row)));
  }

  void delete(TableShape shape, @Nullable Object[] row) {
    add(List.of(shape), messages.delete(shape.table(), shape.published(row)));
  }

  /// Both shapes must have the same replica identity.
  void update(TableShape older, @Nullable Object[] old, TableShape shape, @Nullable Object[] row) {
    boolean sendsOld =
        ReplicaIdentity.isFull(shape.descriptor()) || shape.keyDiffers(row, older, old);
    @Nullable Object[] before = sendsOld ? shape.published(asRowOf(shape, older, old)) : null;
    add(List.of(shape), messages.update(shape.table(), before, shape.published(row)));
  }

  void truncate(List<TableShape> shapes, JournalEntry.TruncateOptions options) {
    if (!shapes.isEmpty()) {
      add(List.copyOf(shapes), Messages.truncate(Each.map(shapes, TableShape::table), options));
    }
  }

  void add(List<TableShape> shapes, byte[] message) {
    spool.add(numbers.computeIfAbsent(shapes, _ -> numbers.size()), message);
  }

  /// Copies the identity columns of an older version's row to their positions in a newer version.
  private static @Nullable Object[] asRowOf(
      TableShape shape, TableShape older, @Nullable Object[] old) {
    if (older.equals(shape)) {
      return old;
    }
    @Nullable Object[] row = new @Nullable Object[shape.descriptor().columns().size()];
    for (int id : shape.table().keyIds()) {
      row[shape.descriptor().ordinal(id)] = old[older.descriptor().ordinal(id)];
    }
    return row;
  }

  long size() {
    return spool.size();
  }

  /// Nothing may be added once this is called.
  void forEach(BiConsumer<List<TableShape>, byte[]> action) {
    List<List<TableShape>> shapes = List.copyOf(numbers.keySet());
    spool.read().forEachRemaining(it -> action.accept(shapes.get((int) it.number()), it.bytes()));
  }

  @Override
  public void close() {
    spool.close();
  }
}
