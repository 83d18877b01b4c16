package io.massifdb.sqlengine.replication.decode;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.replication.Lsn;
import io.massifdb.sqlengine.replication.pgoutput.Messages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one transaction. The store keeps each row's net change but not the order of the
 * statements. So this class chooses an order in which a consumer's unique indexes hold at every
 * step: truncations, deletes, updates, inserts. An update that gives up a unique value which an
 * earlier update has taken becomes a delete and an insert.
 */
public final class DecodedTransaction implements AutoCloseable {
  /** Beyond so many taken values, every further update of a unique value is split. */
  private static final int TAKEN_VALUES_MAX = 100_000;

  private final Timestamp commit;
  private final Messages messages;
  private final Map<TableShape, Integer> numbers = new LinkedHashMap<>();
  private final List<TableShape> truncated = new ArrayList<>();
  private final Spool deletes;
  private final Spool updates;
  private final Spool inserts;

  /** Hashes. A collision only splits an update needlessly. */
  private final Set<Long> takenValues = new HashSet<>();

  /** Takes the plugin's messages. */
  public interface Sink {
    /**
     * @param describes whether it is a Type or Relation message, which has no position of its own
     */
    void accept(long lsn, byte[] message, boolean describes);
  }

  DecodedTransaction(Timestamp commit, Messages messages, SpillSpace space) {
    this.commit = commit;
    this.messages = messages;
    this.deletes = new Spool(space);
    this.updates = new Spool(space);
    this.inserts = new Spool(space);
  }

  public Timestamp commit() {
    return commit;
  }

  void truncate(TableShape shape) {
    if (shape.publishes(Publication.Action.TRUNCATE)) {
      truncated.add(shape);
    }
  }

  void insert(TableShape shape, @Nullable Object[] row) {
    if (shape.publishes(Publication.Action.INSERT, row)) {
      addInsert(shape, row);
    }
  }

  void delete(TableShape shape, @Nullable Object[] row) {
    if (shape.publishes(Publication.Action.DELETE, row)) {
      addDelete(shape, row);
    }
  }

  /** As in PostgreSQL, a row that leaves the filter is deleted, and one that enters is inserted. */
  void update(TableShape older, @Nullable Object[] old, TableShape shape, @Nullable Object[] row) {
    boolean reshaped = !older.descriptor().columns().equals(shape.descriptor().columns());
    if (reshaped && shape.showsSame(row, older, old)) {
      return;
    }
    boolean was = older.publishes(Publication.Action.UPDATE, old);
    boolean is = shape.publishes(Publication.Action.UPDATE, row);
    if (was && is && !mustSplit(older, old, shape, row)) {
      boolean sendsOld =
          ReplicaIdentity.isFull(shape.descriptor()) || shape.keyDiffers(row, older, old);
      @Nullable Object[] before = sendsOld ? shape.published(asRowOf(shape, older, old)) : null;
      updates.add(number(shape), messages.update(shape.table(), before, shape.published(row)));
      return;
    }
    if (was) {
      addDelete(older, old);
    }
    if (is) {
      addInsert(shape, row);
    }
  }

  private boolean mustSplit(
      TableShape older, @Nullable Object[] old, TableShape shape, @Nullable Object[] row) {
    if (!older.equals(shape) && !shape.hasIdentityOf(older)) {
      return true;
    }
    List<Long> taken = new ArrayList<>();
    boolean blocks = false;
    for (IndexLayout index : shape.layout().secondaries()) {
      if (!index.unique()) {
        continue;
      }
      IndexLayout before =
          older.layout().secondaries().stream()
              .filter(it -> it.name().equals(index.name()))
              .findFirst()
              .orElse(null);
      Long given = before == null ? null : uniqueValue(before, old);
      Long next = uniqueValue(index, row);
      if (!Objects.equals(given, next)) {
        blocks |=
            given != null
                && (takenValues.contains(given) || takenValues.size() >= TAKEN_VALUES_MAX);
        if (next != null) {
          taken.add(next);
        }
      }
    }
    if (blocks
        && shape.publishes(Publication.Action.DELETE)
        && shape.publishes(Publication.Action.INSERT)) {
      return true;
    }
    if (takenValues.size() < TAKEN_VALUES_MAX) {
      takenValues.addAll(taken);
    }
    return false;
  }

  /** Null if the row cannot conflict in this index. A rebuilt index gives the same hash. */
  private static @Nullable Long uniqueValue(IndexLayout index, @Nullable Object[] row) {
    if (!index.mayConflict(row)) {
      return null;
    }
    byte[] key = index.key(row).bytes();
    long hash = index.tableId() * 31 + index.name().hashCode();
    for (int i = index.span().start().length(); i < key.length; i++) {
      hash = (hash ^ (key[i] & 0xFF)) * 0x100000001B3L; // FNV-1a
    }
    return hash;
  }

  /** The identity columns of an older version's row, in their places in a newer one. */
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

  private void addInsert(TableShape shape, @Nullable Object[] row) {
    inserts.add(number(shape), messages.insert(shape.table(), shape.published(row)));
  }

  private void addDelete(TableShape shape, @Nullable Object[] row) {
    deletes.add(number(shape), messages.delete(shape.table(), shape.published(row)));
  }

  private int number(TableShape shape) {
    return numbers.computeIfAbsent(shape, _ -> numbers.size());
  }

  /** The messages between Begin and Commit that have positions. */
  long size() {
    return (truncated.isEmpty() ? 0 : 1) + deletes.size() + updates.size() + inserts.size();
  }

  /**
   * @param described by table, the shape that the client was last told; kept up to date here
   */
  void send(Map<Long, TableShape> described, Sink sink) {
    long lsn = Lsn.firstRow(commit, size());
    sink.accept(lsn, Messages.begin(commit), false);
    if (!truncated.isEmpty()) {
      for (TableShape shape : truncated) {
        if (shape.isSentAsAncestor()) {
          for (byte[] message : shape.sentAsDescription()) {
            sink.accept(lsn, message, true);
          }
        } else {
          describe(shape, lsn, described, sink);
        }
      }
      sink.accept(
          lsn, Messages.truncate(truncated.stream().map(TableShape::table).toList()), false);
      lsn += 2;
    }
    List<TableShape> shapes = List.copyOf(numbers.keySet());
    for (Spool spool : List.of(deletes, updates, inserts)) {
      for (Iterator<Spool.Entry> rows = spool.read(); rows.hasNext(); lsn += 2) {
        Spool.Entry row = rows.next();
        describe(shapes.get((int) row.number()), lsn, described, sink);
        sink.accept(lsn, row.bytes(), false);
      }
    }
    sink.accept(Lsn.of(commit), Messages.commit(commit), false);
  }

  private static void describe(
      TableShape shape, long lsn, Map<Long, TableShape> described, Sink sink) {
    if (!shape.equals(described.put(shape.descriptor().id(), shape))) {
      shape.description().forEach(message -> sink.accept(lsn, message, true));
    }
  }

  @Override
  public void close() {
    deletes.close();
    updates.close();
    inserts.close();
  }
}
