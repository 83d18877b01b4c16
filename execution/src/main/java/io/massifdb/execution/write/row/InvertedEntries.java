package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Maintains a table's inverted indexes and checks new values against exclusion constraints. An
/// update writes only the entries that differ.
final class InvertedEntries {
  private final TableLayout table;
  private final DataAccess data;
  private final List<IndexLayout> indexes;
  private final List<ExclusionCheck> exclusions = new ArrayList<>();

  InvertedEntries(TableLayout table, DataAccess data, EvaluationContext context) {
    this.table = table;
    this.data = data;
    this.indexes = Each.filter(table.secondaries(), index -> index.inverted() != null);
    for (IndexLayout index : indexes) {
      if (index.excludes()
          && index.state().isWritten()
          && !Objects.requireNonNull(index.inverted()).deferrable()) {
        exclusions.add(new ExclusionCheck(table, index, data, context));
      }
    }
  }

  /// The exclusion constraints that are not deferrable.
  List<ExclusionCheck> exclusions() {
    return exclusions;
  }

  /// @param newRow null when the row is deleted
  void remove(@Nullable Object[] oldRow, @Nullable Object @Nullable [] newRow) {
    for (IndexLayout index : indexes) {
      only(index, oldRow, index.state().isWritten() ? newRow : null)
          .forEach(key -> write(index, key, null));
    }
  }

  /// @param oldRow null when the row is new
  void add(@Nullable Object @Nullable [] oldRow, @Nullable Object[] newRow) {
    for (IndexLayout index : indexes) {
      if (index.state().isWritten()) {
        ExclusionCheck.requirePeriod(table, index, newRow);
        byte[] value = index.value(newRow);
        only(index, newRow, oldRow).forEach(key -> write(index, key, value));
      }
    }
    for (ExclusionCheck exclusion : exclusions) {
      if (oldRow == null || !isSame(exclusion.index(), oldRow, newRow)) {
        exclusion.note(newRow);
      }
    }
  }

  private void write(IndexLayout index, Key key, byte @Nullable [] value) {
    WaitingEntries waiting = index.excludes() ? null : WaitingEntries.of(data);
    if (waiting == null) {
      data.writes().write(DataWrites.Kind.ENTRY, key, value);
    } else {
      waiting.write(key, value);
    }
  }

  /// Call this once the added rows can be read.
  void check() {
    exclusions.forEach(ExclusionCheck::claimAndCheckNoted);
  }

  /// The keys that one version of a row has and the other lacks.
  private Set<Key> only(
      IndexLayout index, @Nullable Object[] row, @Nullable Object @Nullable [] other) {
    if (other != null && isSame(index, row, other)) {
      return Set.of();
    }
    Set<Key> keys = new TreeSet<>(table.keys(index, row));
    if (other != null) {
      table.keys(index, other).forEach(keys::remove);
    }
    return Collections.unmodifiableSet(keys);
  }

  private boolean isSame(IndexLayout index, @Nullable Object[] one, @Nullable Object[] other) {
    return index.includes(one) == index.includes(other)
        && Objects.requireNonNull(index.inverted()).agree(one, other)
        && table.primary().key(one).equals(table.primary().key(other));
  }
}
