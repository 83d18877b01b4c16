package io.massifdb.execution.write.row;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Removes entries from an ordered index whose expressions may give other values than when the
/// entries were written, as after CREATE OR REPLACE FUNCTION. Blindly deleting the computed key
/// would leave the real entry behind, and could remove another row's. So the entry is read first,
/// and if it is missing the index is searched for it.
final class VerifiedRemovals {
  private static final int EXPECTED_MAX = 1000;
  private static final int LOST_MAX = 100_000;

  private final TableLayout table;
  private final IndexLayout index;
  private final DataAccess data;

  private final boolean probesExcludedRows;

  /// Whether a row outside the predicate may have an entry whose key cannot be computed.
  private final boolean searchesExcludedRows;

  private final List<Expected> expected = new ArrayList<>();

  /// The primary keys of the rows whose entries were not where they were expected.
  private final Set<Key> lost = new TreeSet<>();

  private record Expected(Key entry, Key row, boolean included) {}

  VerifiedRemovals(TableLayout table, IndexLayout index, DataAccess data) {
    this.table = table;
    this.index = index;
    this.data = data;
    this.probesExcludedRows = probesExcludedRows(table, index);
    this.searchesExcludedRows =
        Each.any(table.expressions(), it -> it.changed() && it.ordinal() == index.condition());
  }

  /// Whether a row outside the predicate may once have been inside, and the key of its entry can be
  /// computed without running a user's code.
  static boolean probesExcludedRows(TableLayout table, IndexLayout index) {
    return areNeeded(table, index)
        && Each.all(table.expressions(), it -> it.repeatable() || !index.hasKeyFrom(it.ordinal()));
  }

  static boolean areNeeded(TableLayout table, IndexLayout index) {
    return !index.primary()
        && index.isOrdered()
        && Each.any(
            table.expressions(),
            it -> !it.repeatable() && !it.inOldRows() && index.dependsOn(it.ordinal()));
  }

  void remove(@Nullable Object[] row) {
    if (index.includes(row) || probesExcludedRows) {
      expected.add(new Expected(index.key(row), table.primary().key(row), index.includes(row)));
    } else if (searchesExcludedRows) {
      lost.add(table.primary().key(row));
    }
    if (expected.size() >= EXPECTED_MAX) {
      removeExpected();
    }
    if (lost.size() >= LOST_MAX) {
      removeLost();
    }
  }

  /// Must be called before the index gets new entries.
  void flush() {
    if (!expected.isEmpty()) {
      removeExpected();
    }
    if (!lost.isEmpty()) {
      removeLost();
    }
  }

  private void removeExpected() {
    List<Key> keys = expected.stream().map(Expected::entry).distinct().sorted().toList();
    List<byte @Nullable []> values =
        index.state().isPublic()
            ? data.reads().read(keys, Specs.check(Locking.EXCLUSIVE)).values()
            : data.reads().read(keys, ReadSpec.BESIDE_BUILD).values();
    for (Expected each : expected) {
      byte[] value = values.get(Collections.binarySearch(keys, each.entry));
      if (value != null && rowOf(each.entry, value).equals(each.row)) {
        data.writes().write(DataWrites.Kind.ROW, each.entry, null);
      } else if (each.included && index.state().isPublic()) {
        lost.add(each.row);
      }
    }
    expected.clear();
  }

  private void removeLost() {
    List<Key> found = new ArrayList<>();
    try (DataReads.Chunks chunks = data.reads().scan(ScanSpec.all(index.span()).asCheck())) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        for (KeyValue entry : chunk.pairs()) {
          Work.checkpoint();
          if (lost.contains(rowOf(entry.key(), requireNonNull(entry.value())))) {
            found.add(entry.key());
          }
        }
      }
    }
    found.forEach(key -> data.writes().write(DataWrites.Kind.ENTRY, key, null));
    lost.clear();
  }

  private Key rowOf(Key entry, byte[] value) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    index.decode(entry.bytes(), value, row);
    return table.primary().key(row);
  }
}
