package io.massifdb.changefeed.decode;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.execution.spill.SpillSpace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Orders changes whose real order is unknown, at most one per row: those of a table without a
/// journal. A consumer's constraints hold at every step if it gets the deletes, then the updates,
/// then the inserts. An update that frees a unique value which an earlier update may have taken is
/// split into a delete and an insert.
final class NetChanges implements AutoCloseable {
  /// Once this many taken values are tracked, every further update of a unique value is split.
  private static final int TAKEN_VALUES_MAX = 100_000;

  final MessageList deletes;
  final MessageList updates;
  final MessageList inserts;

  /// Hashes of the unique values that updates have taken. A collision only splits an update
  /// needlessly.
  private final Set<Long> takenValues = new HashSet<>();

  NetChanges(Messages messages, SpillSpace space) {
    this.deletes = new MessageList(messages, space);
    this.updates = new MessageList(messages, space);
    this.inserts = new MessageList(messages, space);
  }

  /// `old` is null for an insert, and `row` is null for a delete.
  void add(
      Publication.Action action,
      TableShape older,
      @Nullable Object @Nullable [] old,
      TableShape shape,
      @Nullable Object @Nullable [] row) {
    if (old != null
        && row != null
        && !older.descriptor().columns().equals(shape.descriptor().columns())
        && shape.showsSame(row, older, old)) {
      return;
    }
    @Nullable Object[] was = older.ifPublished(action, old);
    @Nullable Object[] is = shape.ifPublished(action, row);
    if (was != null && is != null && !mustSplit(older, was, shape, is)) {
      updates.update(older, was, shape, is);
      return;
    }
    if (was != null) {
      deletes.delete(older, was);
    }
    if (is != null) {
      inserts.insert(shape, is);
    }
  }

  private boolean mustSplit(
      TableShape older, @Nullable Object[] old, TableShape shape, @Nullable Object[] row) {
    if (!older.equals(shape) && !shape.hasIdentityOf(older)) {
      return true;
    }
    List<Long> taken = new ArrayList<>();
    for (IndexLayout index : shape.layout().secondaries()) {
      if (!index.unique() && !index.excludes()) {
        continue;
      }
      Long given;
      Long next;
      if (index.excludes() || shape.layout().hasVirtualColumns(index)) {
        // Stored rows do not tell which values conflict here, so all count as the same one.
        if (RowVersions.showSame(
            shape.inputsOf(index), shape.descriptor(), row, older.descriptor(), old)) {
          continue;
        }
        given = hash(index);
        next = given;
      } else {
        IndexLayout before =
            older.layout().secondaries().stream()
                .filter(it -> it.name().equals(index.name()))
                .findFirst()
                .orElse(null);
        given = before == null ? null : uniqueValue(before, old);
        next = uniqueValue(index, row);
        if (Objects.equals(given, next)) {
          continue;
        }
        if (given != null && before != null && !before.keyColumns().equals(index.keyColumns())) {
          return true; // keys of different types cannot be compared
        }
      }
      if (given != null
          && (takenValues.contains(given) || takenValues.size() >= TAKEN_VALUES_MAX)) {
        return true;
      }
      if (next != null) {
        taken.add(next);
      }
    }
    if (takenValues.size() < TAKEN_VALUES_MAX) {
      takenValues.addAll(taken);
    }
    return false;
  }

  /// Null if the row cannot conflict in this index.
  private static @Nullable Long uniqueValue(IndexLayout index, @Nullable Object[] row) {
    if (!index.mayConflict(row)) {
      return null;
    }
    byte[] key = index.key(row).bytes();
    long hash = hash(index);
    for (int i = index.span().start().length(); i < key.length; i++) {
      hash = (hash ^ (key[i] & 0xFF)) * 0x100000001B3L; // FNV-1a
    }
    return hash;
  }

  /// A rebuilt index gives the same hash.
  private static long hash(IndexLayout index) {
    return index.tableId() * 31 + index.name().hashCode();
  }

  @Override
  public void close() {
    deletes.close();
    updates.close();
    inserts.close();
  }
}
