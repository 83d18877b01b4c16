package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Writes table rows to the primary index and all secondary ones. An index that is being added or
/// dropped is maintained as its state says. Entries whose keys must be free are collected, so that
/// they are checked in few round trips: [#flush] ends the writing.
public final class RowWriter {
  private static final int PENDING_MAX = 1000;

  private final TableLayout table;
  private final List<IndexLayout> indexes;
  private final InvertedEntries inverted;
  private final PendingEntries vectors;
  private final DataAccess data;
  private final EvaluationContext context;
  private final @Nullable RowJournal journal;

  private final @Nullable RowMoves moves;

  /// Whether the rows are keyed by numbers from [RowIdSource]. These are unique, so no duplicate
  /// check reads them; the commit of a long COPY would have to validate every such read.
  private final boolean numbered;

  private final List<KeyValue> pending = new ArrayList<>();

  /// By the id of the index.
  private final Map<Integer, VerifiedRemovals> verified;

  public RowWriter(TableLayout table, DataAccess data, EvaluationContext context) {
    this.table = table;
    this.indexes = Each.filter(table.indexes(), index -> index.isOrdered());
    this.inverted = new InvertedEntries(table, data, context);
    this.vectors = new PendingEntries(table, data, context);
    this.journal = RowJournal.of(table, data, inverted.exclusions());
    RowMoves all = data.rowMoves();
    this.moves = all != null && all.isWatched(table) ? all : null;
    this.data = data;
    this.context = context;
    this.numbered =
        Each.any(table.primary().keyOrdinals(), ordinal -> table.columns().get(ordinal).hidden());
    this.verified = table.expressions().isEmpty() ? Map.of() : verifiedRemovals();
  }

  private Map<Integer, VerifiedRemovals> verifiedRemovals() {
    Map<Integer, VerifiedRemovals> removals = new TreeMap<>();
    for (IndexLayout index : indexes) {
      if (VerifiedRemovals.areNeeded(table, index)) {
        removals.put(index.indexId(), new VerifiedRemovals(table, index, data));
      }
    }
    return removals;
  }

  private void flushRemovals() {
    if (!verified.isEmpty()) {
      verified.values().forEach(VerifiedRemovals::flush);
    }
  }

  public void insert(@Nullable Object[] row) {
    for (IndexLayout index : indexes) {
      if (index.state().isWritten() && index.includes(row)) {
        insert(index, row);
      }
    }
    inverted.add(null, row);
    vectors.change(null, row);
    record(null, row);
    if (moves != null) {
      moves.arrive(table, null, row);
    }
  }

  private void record(@Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] newRow) {
    if (journal != null) {
      journal.add(oldRow, newRow);
    }
  }

  private void insert(IndexLayout index, @Nullable Object[] row) {
    flushRemovals();
    if (numbered && index.primary()) {
      data.writes().write(DataWrites.Kind.NUMBERED_ROW, index.key(row), stored(index, row));
      return;
    }
    if (!index.mayConflict(row)) {
      write(index, row, index.key(row), stored(index, row));
      return;
    }
    KeyValue entry = new KeyValue(index.key(row), stored(index, row));
    WaitingEntries waiting = waiting(index, row);
    if (waiting != null) {
      waiting.insert(table, index, entry);
      return;
    }
    pending.add(entry);
    if (pending.size() >= PENDING_MAX) {
      insertPending();
    }
  }

  /// Returns the value to write, which in the primary index carries the transaction's stamp.
  private byte[] stored(IndexLayout index, @Nullable Object[] row) {
    byte[] value = index.value(row);
    return index.primary() ? RowStamps.stamped(value, context.rowStamp()) : value;
  }

  /// Returns where the row's entry waits, or null if it must be written now, as a check may read
  /// it.
  private @Nullable WaitingEntries waiting(IndexLayout index, @Nullable Object[] row) {
    WaitingEntries waiting = WaitingEntries.of(data);
    return waiting == null
            || verified.containsKey(index.indexId())
            || (index.mayConflict(row) && !(waiting.takesUniqueKeys() && index.state().isPublic()))
        ? null
        : waiting;
  }

  public List<Key> checkedKeys(@Nullable Object[] row) {
    return indexes.stream()
        .filter(index ->
            index.state().isWritten() && index.mayConflict(row) && !(numbered && index.primary()))
        .map(index -> index.key(row))
        .toList();
  }

  /// Writes what was collected. Call it before a routine may write, or the journal loses its order.
  public void flush() {
    flushRemovals();
    if (!pending.isEmpty()) {
      insertPending();
    }
    inverted.check();
    vectors.flush();
    if (journal != null) {
      journal.flush();
    }
  }

  private void insertPending() {
    List<KeyValue> entries = List.copyOf(pending);
    pending.clear();
    data.writes().insert(entries, taken -> DuplicateKeys.error(table, taken, context));
  }

  List<Key> pendingKeys() {
    return Each.map(pending, KeyValue::key);
  }

  /// Whether [#delete] looks at this column of its rows.
  public boolean deletesBy(int ordinal) {
    return journal != null
        || table.primary().hasKeyFrom(ordinal)
        || Each.any(table.secondaries(), index -> index.dependsOn(ordinal));
  }

  public void delete(@Nullable Object[] row) {
    record(row, null);
    if (moves != null) {
      moves.leave(table, row);
    }
    inverted.remove(row, null);
    vectors.change(row, null);
    for (IndexLayout index : indexes) {
      delete(index, row);
    }
  }

  /// Deletes only the index entries of a row that was erased. No journal or cursor may follow it.
  public void deleteEntries(@Nullable Object[] row) {
    inverted.remove(row, null);
    vectors.change(row, null);
    for (IndexLayout index : indexes) {
      if (!index.primary()) {
        delete(index, row);
      }
    }
  }

  /// While a unique index is built, a row may lack its entry and another row may have the key.
  private void delete(IndexLayout index, @Nullable Object[] row) {
    VerifiedRemovals removals = verified.get(index.indexId());
    if (removals != null) {
      removals.remove(row);
      return;
    }
    if (!index.includes(row)) {
      return;
    }
    Key key = index.key(row);
    if (isUnfinishedUnique(index, row)) {
      byte[] present = data.reads().read(List.of(key), ReadSpec.BESIDE_BUILD).values().getFirst();
      if (present != null && !Arrays.equals(present, index.value(row))) {
        return;
      }
    }
    write(index, row, key, null);
  }

  private void write(IndexLayout index, @Nullable Object[] row, Key key, byte @Nullable [] value) {
    WaitingEntries waiting = index.primary() ? null : waiting(index, row);
    if (waiting != null) {
      waiting.write(key, value);
    } else if (!index.primary()) {
      data.writes().write(DataWrites.Kind.ENTRY, key, value);
    } else if (value == null) {
      data.writes().write(DataWrites.Kind.ROW, key, null);
    } else {
      data.writes().write(DataWrites.Kind.ROW, key, value);
    }
  }

  private static boolean isUnfinishedUnique(IndexLayout index, @Nullable Object[] row) {
    return !index.state().isPublic() && index.mayConflict(row);
  }

  /// Whether an update removes the row's entry and inserts another, rather than overwriting it.
  private boolean replaces(
      IndexLayout index, @Nullable Object[] oldRow, @Nullable Object[] newRow) {
    return changesKey(index, oldRow, newRow)
        || ((isUnfinishedUnique(index, oldRow) || verified.containsKey(index.indexId()))
            && !Arrays.equals(index.value(oldRow), index.value(newRow)));
  }

  private boolean changesKey(@Nullable Object[] oldRow, @Nullable Object[] newRow) {
    return changesKey(table.primary(), oldRow, newRow);
  }

  /// Equal integers and texts give equal keys, so most updates need not encode the keys.
  private static boolean changesKey(
      IndexLayout index, @Nullable Object[] oldRow, @Nullable Object[] newRow) {
    for (int ordinal : index.keyOrdinals()) {
      Object old = oldRow[ordinal];
      if (!((old instanceof Long || old instanceof String) && old.equals(newRow[ordinal]))) {
        return !index.key(oldRow).equals(index.key(newRow));
      }
    }
    return false;
  }

  /// Different integers and texts are stored differently, so most updates need not encode the old
  /// value.
  private static boolean surelyDiffer(
      IndexLayout index, @Nullable Object[] oldRow, @Nullable Object[] newRow) {
    for (int ordinal : index.valueOrdinals()) {
      Object old = oldRow[ordinal];
      if ((old instanceof Long || old instanceof String) && !old.equals(newRow[ordinal])) {
        return true;
      }
    }
    return false;
  }

  /// The first half of an update: removes the entries whose key changes. The halves are separate so
  /// that a statement can move rows to keys that its other rows vacate.
  public void removeOld(@Nullable Object[] oldRow, @Nullable Object[] newRow) {
    record(oldRow, newRow);
    if (moves != null && changesKey(oldRow, newRow)) {
      moves.leave(table, oldRow);
    } else if (moves != null) {
      moves.touch(table);
    }
    inverted.remove(oldRow, newRow);
    for (IndexLayout index : indexes) {
      if (!index.state().isWritten()
          || !index.includes(oldRow)
          || !index.includes(newRow)
          || replaces(index, oldRow, newRow)) {
        delete(index, oldRow);
      }
    }
  }

  /// Second half of an update.
  public void addNew(@Nullable Object[] oldRow, @Nullable Object[] newRow) {
    if (moves != null && changesKey(oldRow, newRow)) {
      moves.arrive(table, oldRow, newRow);
    }
    inverted.add(oldRow, newRow);
    vectors.change(oldRow, newRow);
    for (IndexLayout index : indexes) {
      if (!index.state().isWritten() || !index.includes(newRow)) {
        continue;
      }
      if (!index.includes(oldRow) || replaces(index, oldRow, newRow)) {
        if (index.primary()) {
          data.writes().moved(index.key(oldRow), new RowOutcome.Moved(index.key(newRow)));
        }
        insert(index, newRow);
        continue;
      }
      if (!index.primary() && index.valueOrdinals().isEmpty()) {
        continue;
      }
      // The row itself is written even with the same values, because it gets a new stamp.
      byte[] value = stored(index, newRow);
      if (index.primary()
          || surelyDiffer(index, oldRow, newRow)
          || !Arrays.equals(value, index.value(oldRow))) {
        write(index, newRow, index.key(newRow), value);
      }
    }
  }
}
