package io.massifdb.execution.write;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.Datums;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.ReferencedKey;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Exclusively locks the keys that a statement removes, so that it waits for transactions that hold
/// them FOR KEY SHARE. This is needed because an update has locked its row only against writers,
/// and a foreign key check locks the entry of the referenced index.
public final class RemovedKeyLocks {
  private final IndexLayout primary;
  private final DataAccess data;

  /// The indexes that a foreign key could refer to.
  private final List<IndexLayout> unique;

  /// The secondary ones among them that a foreign key does refer to.
  private final List<IndexLayout> referenced;

  /// The secondary indexes whose removed entries are locked so that inserters of the same value
  /// wait. This costs a round trip, so only READ COMMITTED does it.
  private final List<IndexLayout> awaited;

  /// The key of a temporal foreign key has no unique index, and its check locks the row.
  private final List<ReferencedKey> references;

  private final Set<Key> keys = new TreeSet<>();

  public RemovedKeyLocks(TableLayout table, List<ReferencedKey> references, DataAccess data) {
    this.primary = table.primary();
    this.data = data;
    this.references = references;
    this.awaited =
        data.reads().isReadCommitted()
            ? Each.filter(table.secondaries(), it -> it.unique() && it.state().isPublic())
            : List.of();
    this.unique = referable(table);
    this.referenced =
        Each.filter(
            unique,
            index ->
                !index.primary()
                    && Each.any(references, key -> key.columns().containsAll(index.keyOrdinals())));
  }

  static List<IndexLayout> referable(TableLayout table) {
    return Each.filter(table.indexes(), it -> it.referable() && it.state().isPublic());
  }

  void updated(@Nullable Object[] oldRow, @Nullable Object[] newRow) {
    for (IndexLayout index : awaited) {
      if (index.mayConflict(oldRow)
          && !(index.mayConflict(newRow) && index.key(oldRow).equals(index.key(newRow)))) {
        keys.add(index.key(oldRow));
      }
    }
    for (ReferencedKey key : references) {
      if (!Each.all(key.columns(), i -> Datums.areIdentical(oldRow[i], newRow[i]))) {
        keys.add(primary.key(oldRow));
      }
    }
    for (IndexLayout index : unique) {
      if (!Each.all(index.keyOrdinals(), i -> Datums.areIdentical(oldRow[i], newRow[i]))) {
        keys.add(primary.key(oldRow));
        if (referenced.contains(index)) {
          addEntry(index, oldRow);
        }
      }
    }
  }

  /// Adds the keys of a row that an update moves to another partition.
  public void moved(@Nullable Object[] row) {
    keys.add(primary.key(row));
    referenced.forEach(index -> addEntry(index, row));
  }

  /// Records, for transactions that wait for the row or one of its keys, that it moved to another
  /// partition.
  public void noteMoved(@Nullable Object[] row) {
    data.writes().moved(primary.key(row), RowOutcome.Gone.TO_OTHER_PARTITION);
    for (IndexLayout index : referenced) {
      if (index.mayConflict(row)) {
        // A move starts as a deletion, which is recorded automatically for rows but not for index
        // entries.
        data.writes().moved(index.key(row), RowOutcome.Gone.DELETED);
        data.writes().moved(index.key(row), RowOutcome.Gone.TO_OTHER_PARTITION);
      }
    }
  }

  /// The row itself is locked already.
  void deleted(@Nullable Object[] row) {
    referenced.forEach(index -> addEntry(index, row));
    awaited.forEach(index -> addEntry(index, row));
  }

  private void addEntry(IndexLayout index, @Nullable Object[] row) {
    if (index.mayConflict(row)) {
      keys.add(index.key(row));
    }
  }

  /// Locks the keys collected since the last call, in one round trip.
  public void lock() {
    if (!keys.isEmpty()) {
      var _ = data.reads().read(List.copyOf(keys), Specs.check(Locking.EXCLUSIVE)).values();
      keys.clear();
    }
  }
}
