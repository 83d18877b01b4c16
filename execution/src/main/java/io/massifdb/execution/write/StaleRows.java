package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Guards the old rows of an UPDATE or DELETE against the statements of triggers and functions. If
/// one of those has changed a row since it was read, writing it would undo that change and leave
/// its index entries behind.
final class StaleRows {
  private static final SqlState TRIGGERED_DATA_CHANGE_VIOLATION = new SqlState("27000");

  private final TableLayout table;
  private final ExecutionContext context;

  StaleRows(TableLayout table, ExecutionContext context) {
    this.table = table;
    this.context = context;
  }

  private boolean mayBeStale() {
    return context.references().wasWrittenMeanwhile(table.tableId());
  }

  /// @param rows each starts with the old table row
  /// @param verb `updated` or `deleted`
  void requireNone(Batch rows, String verb) {
    if (!mayBeStale()) {
      return;
    }
    for (int from = 0; from < rows.size(); from += Batch.CAPACITY) {
      List<@Nullable Object[]> old = new ArrayList<>();
      for (int i = from; i < Math.min(rows.size(), from + Batch.CAPACITY); i++) {
        old.add(rows.datums(i, 0, table.columns().size()));
      }
      requireNone(old, verb);
    }
  }

  void requireNone(List<@Nullable Object[]> rows, String verb) {
    if (!mayBeStale()) {
      return;
    }
    List<Key> keys = rows.stream().map(table.primary()::key).toList();
    List<byte @Nullable []> values =
        context.data().reads().read(keys, Specs.check(Locking.TO_WRITE)).values();
    for (int i = 0; i < keys.size(); i++) {
      byte[] value = values.get(i);
      if (value == null || !isSame(rows.get(i), keys.get(i), value)) {
        throw modified(verb);
      }
    }
  }

  /// A row that the statement has changed already is skipped. But if another transaction updated it
  /// first, PostgreSQL follows it to its newest version, and refuses one that a function wrote.
  void requireSkippable(@Nullable Object[] row, ChangedRows changed, String verb) {
    if (!context.data().reads().isReadCommitted() || !mayBeStale()) {
      return;
    }
    Key key = table.primary().key(row);
    byte[] value =
        context
            .data()
            .reads()
            .read(List.of(key), Specs.check(Locking.TO_WRITE))
            .values()
            .getFirst();
    if (value == null || isSame(row, key, value)) {
      return;
    }
    @Nullable Object[] newest = new @Nullable Object[row.length];
    table.primary().decode(key.bytes(), value, newest);
    if (!changed.containsVersion(table, newest)) {
      byte[] seen = context.data().reads().read(List.of(key), ReadSpec.PLAIN).value();
      if (seen == null || !isSame(row, key, seen)) {
        throw modified(verb);
      }
    }
  }

  private static SqlException modified(String verb) {
    return new SqlException(
            TRIGGERED_DATA_CHANGE_VIOLATION,
            "tuple to be "
                + verb
                + " was already modified by an operation triggered by the current command")
        .withHint(
            "Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes"
                + " to other rows.");
  }

  private boolean isSame(@Nullable Object[] old, Key key, byte[] value) {
    @Nullable Object[] present = new @Nullable Object[old.length];
    table.primary().decode(key.bytes(), value, present);
    for (int i = 0; i < old.length; i++) {
      // A hidden column is the key, is dropped, or follows from the others.
      if (table.columns().get(i).hidden()) {
        present[i] = old[i];
      }
    }
    return Arrays.equals(table.primary().value(present), table.primary().value(old));
  }
}
