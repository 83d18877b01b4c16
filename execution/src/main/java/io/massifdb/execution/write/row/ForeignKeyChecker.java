package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.reference.KeyEvents.Kind;
import io.massifdb.execution.reference.ParentKeys;
import io.massifdb.execution.trigger.TriggerSession;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlException.Subject;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Datums;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Parents;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.planner.plan.ReferencedKey;
import io.massifdb.planner.plan.WriteDuties;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Enforces the foreign keys of a writing statement. The keys of all new rows are looked up in the
/// referenced index in one round trip. They are locked FOR KEY SHARE, and the commit validates that
/// they still exist.
public final class ForeignKeyChecker {
  private final TableLayout table;
  private final List<ReferenceCheck> checks;
  private final List<ReferencedKey> referenced;
  private final List<WriteDuties.DeferrableKey> keys;
  private final List<WriteDuties.PeriodReference> periods;
  private final ExecutionContext context;

  public ForeignKeyChecker(
      TableLayout table,
      List<ReferenceCheck> checks,
      List<ReferencedKey> referenced,
      WriteDuties duties,
      ExecutionContext context) {
    boolean off =
        !(checks.isEmpty() && referenced.isEmpty() && duties.periods().isEmpty())
            && context.references().session().isReplica();
    this.keys = duties.keys();
    this.periods = off ? List.of() : duties.periods();
    this.table = table;
    this.checks = off ? List.of() : checks;
    this.referenced = off ? List.of() : referenced;
    this.context = context;
  }

  public boolean hasChecks() {
    return !checks.isEmpty();
  }

  /// Records the referenced keys that a row loses. A key with a NULL cannot be referenced.
  public void removed(@Nullable Object[] before, @Nullable Object @Nullable [] after) {
    for (ReferencedKey key : referenced) {
      if (Each.any(key.columns(), ordinal -> before[ordinal] == null)) {
        continue;
      }
      if (after == null) {
        note(key.keyOid(), Kind.DELETED, key.columns(), before);
      } else if (!same(key.columns(), before, after)) {
        note(key.keyOid(), Kind.UPDATED, key.columns(), before, after);
      }
    }
  }

  /// Notes new values of deferrable keys and of references with a period, and the references that a
  /// part of a statement makes. `before` is null for an inserted row.
  public void written(@Nullable Object @Nullable [] before, @Nullable Object[] after) {
    for (WriteDuties.DeferrableKey key : keys) {
      if (key.covers(after)
          && (before == null || !key.covers(before) || !same(key.columns(), before, after))) {
        note(key.oid(), Kind.CLAIMED, key.columns(), after);
      }
    }
    for (WriteDuties.PeriodReference key : periods) {
      if (before == null || !same(key.columns(), before, after)) {
        notePeriod(key, after);
      }
    }
    if (!context.references().notesWritten()) {
      return;
    }
    for (ReferenceCheck check : checks) {
      List<Integer> columns = check.columns();
      if (columns.stream().allMatch(ordinal -> after[ordinal] != null)
          && (before == null || !same(columns, before, after))) {
        note(check.keyOid(), Kind.WRITTEN, columns, after);
      }
    }
  }

  private void notePeriod(WriteDuties.PeriodReference key, @Nullable Object[] row) {
    if (Each.all(key.columns(), ordinal -> row[ordinal] != null)) {
      note(key.keyOid(), Kind.MISSING, key.columns(), row);
    } else if (key.matchFull() && Each.any(key.columns(), ordinal -> row[ordinal] != null)) {
      note(key.keyOid(), Kind.PARTLY_NULL, key.columns(), row);
    }
  }

  private void note(long keyOid, Kind kind, List<Integer> columns, @Nullable Object[]... rows) {
    List<SqlType> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (@Nullable Object[] row : rows) {
      for (int ordinal : columns) {
        types.add(table.columns().get(ordinal).type());
        values.add(row[ordinal]);
      }
    }
    context.references().group(keyOid, kind, types, context.workspace()).add(values.toArray());
  }

  /// As in PostgreSQL, a key that goes from 1.0 to 1.00 has changed, so that a cascade copies it.
  private static boolean same(
      List<Integer> columns, @Nullable Object[] before, @Nullable Object[] after) {
    return Each.all(columns, i -> Datums.areIdentical(before[i], after[i]));
  }

  /// Looks up the keys that the new rows refer to. Call it after the statement's last write.
  public void check(Batch rows) {
    for (ReferenceCheck check : checks) {
      if (rows.size() > 0 && !defersParents(check) && !refers(check, rows, _ -> false)) {
        context.partitions().awaitParent(check);
      }
      check(check, rows, _ -> false);
    }
  }

  /// Like `check`, for updated rows. An unchanged reference is not looked up: if the statement
  /// changed the referenced key, the foreign key's action decides.
  ///
  /// @param pairs each new table row followed by its old one, which is all NULL for an inserted row
  public void checkChanged(Batch pairs) {
    for (ReferenceCheck check : checks) {
      check(check, pairs, unchanged(check, pairs));
    }
  }

  private IntPredicate unchanged(ReferenceCheck check, Batch pairs) {
    int width = table.columns().size();
    return row ->
        Each.all(
            check.columns(), i -> Objects.deepEquals(pairs.get(row, i), pairs.get(row, width + i)));
  }

  /// Lets [#check] share one round trip with the writer's checks of unique keys.
  public void readAhead(Batch rows, RowWriter writer) {
    readAhead(rows, writer, _ -> _ -> false);
  }

  /// Like `readAhead`, for [#checkChanged].
  public void readAheadChanged(Batch pairs, RowWriter writer) {
    readAhead(pairs, writer, check -> unchanged(check, pairs));
  }

  private void readAhead(
      Batch rows, RowWriter writer, Function<ReferenceCheck, IntPredicate> unchanged) {
    DataWrites.Buffer buffer = context.data().writes().buffer();
    if (checks.isEmpty() || buffer == null) {
      return;
    }
    List<Key> parents = new ArrayList<>();
    try {
      for (ReferenceCheck check : checks) {
        if (!defersParents(check)) {
          ReferenceCheck present = locked(check, rows, unchanged.apply(check), /* waits= */ false);
          Map<Key, Integer> wanted =
              ParentKeys.of(present, rows, unchanged.apply(check), context.evaluation());
          Parents own = ParentKeys.parents(present, rows, wanted, context.evaluation());
          if (!own.locksRows(context.data().reads().isReadCommitted())) {
            parents.addAll(own.keys());
          }
        }
      }
    } catch (SqlException _) {
      return; // The check itself will fail or wait later, after any errors that must come first.
    }
    if (!parents.isEmpty()) {
      buffer.readAhead(writer.pendingKeys(), parents);
    }
  }

  /// The referenced table, and each of its partitions, is locked when a key is looked up in it.
  private ReferenceCheck locked(
      ReferenceCheck check, Batch rows, IntPredicate unchanged, boolean waits) {
    return refers(check, rows, unchanged) && !defersParents(check)
        ? context
            .partitions()
            .lockParent(
                table,
                check,
                it -> ParentKeys.partitions(it, rows, unchanged, context.evaluation()).keySet(),
                waits)
        : check;
  }

  private static boolean refers(ReferenceCheck check, Batch rows, IntPredicate unchanged) {
    for (int i = 0; i < rows.size(); i++) {
      if (ParentKeys.nulls(check, rows, i) == 0 && !unchanged.test(i)) {
        return true;
      }
    }
    return false;
  }

  private void check(ReferenceCheck planned, Batch rows, IntPredicate unchanged) {
    ReferenceCheck check = locked(planned, rows, unchanged, /* waits= */ true);
    keepPartitions(check, rows, unchanged);
    for (int i = 0; check.matchFull() && i < rows.size(); i++) {
      int nulls = ParentKeys.nulls(check, rows, i);
      if (nulls > 0 && nulls < check.columns().size() && !unchanged.test(i)) {
        if (!isCheckedLater(check)) {
          throw mixed(check);
        }
        note(check.keyOid(), Kind.PARTLY_NULL, check.columns(), rows.datums(i));
      }
    }
    Map<Key, Integer> wanted =
        ParentKeys.of(
            check, rows, unchanged, context.evaluation(), row -> missing(check, rows, row));
    if (defersParents(check)) {
      wanted.values().forEach(row -> missing(check, rows, row));
    } else if (!wanted.isEmpty()) {
      List<Integer> firstRows = List.copyOf(wanted.values());
      Parents parents = ParentKeys.parents(check, rows, wanted, context.evaluation());
      context.data().writes().requirePresent(parents, i -> missing(check, rows, firstRows.get(i)));
      keepUnlocked(check, parents.keys(), rows, firstRows);
    }
  }

  /// A parent that a local copy has shown is not locked, so the commit looks for it again.
  private void keepUnlocked(
      ReferenceCheck check, List<Key> parents, Batch rows, List<Integer> firstRows) {
    TriggerSession session = context.references().session();
    if (session.failIfGone(parents, parentGone(table.schemaName(), table.name(), check))) {
      List<SqlType> types =
          check.columns().stream().map(it -> table.columns().get(it).type()).toList();
      for (int row : firstRows) {
        @Nullable Object[] all = rows.datums(row);
        @Nullable Object[] values = new @Nullable Object[types.size()];
        Arrays.<@Nullable Object>setAll(values, i -> all[check.columns().get(i)]);
        session.noteUnlocked(check.keyOid(), types, values, context.workspace());
      }
    }
  }

  /// Returns the error for a parent that was removed after the check had found it. It shows no
  /// values, so that the transaction need not keep the rows.
  public static Supplier<SqlException> parentGone(
      String schema, String child, ReferenceCheck check) {
    return () ->
        new SqlException(
                SqlState.FOREIGN_KEY_VIOLATION,
                "insert or update on table \"%s\" violates foreign key constraint \"%s\""
                    .formatted(child, check.name()))
            .withDetail(
                "A concurrent transaction has removed the key from table \"%s\"."
                    .formatted(check.parentName()))
            .withSubject(new Subject(schema, child, null, check.name()));
  }

  /// Makes new references and DETACH CONCURRENTLY exclude each other, partition by partition. Fails
  /// with 23503 for a row that refers into a partition which has left since the plan was made.
  private void keepPartitions(ReferenceCheck check, Batch rows, IntPredicate unchanged) {
    ParentKeys.partitions(check, rows, unchanged, context.evaluation())
        .forEach((leaf, row) -> {
          if (!context.partitions().keepAttached(leaf, check.parent().tableId())) {
            throw violation(check, rows, row);
          }
        });
  }

  private boolean defersParents(ReferenceCheck check) {
    return context.references().session().defersParents(check.keyOid(), check.timing());
  }

  private boolean isCheckedLater(ReferenceCheck check) {
    return check.timing().isDeferrable()
        || context.references().checksAtEnd(check.parent().tableId());
  }

  private void missing(ReferenceCheck check, Batch rows, int row) {
    if (isCheckedLater(check)) {
      note(check.keyOid(), Kind.MISSING, check.columns(), rows.datums(row));
      return;
    }
    throw violation(check, rows, row);
  }

  private SqlException violation(ReferenceCheck check, Batch rows, int row) {
    List<String> names = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (int ordinal : check.columns()) {
      TableColumn column = table.columns().get(ordinal);
      names.add(column.name());
      Object value = Objects.requireNonNull(rows.get(row, ordinal));
      texts.add(TextFormat.format(value, column.type(), context.evaluation()));
    }
    return new SqlException(
            SqlState.FOREIGN_KEY_VIOLATION,
            "insert or update on table \"%s\" violates foreign key constraint \"%s\""
                .formatted(table.name(), check.name()))
        .withDetail(
            "Key (%s)=(%s) is not present in table \"%s\"."
                .formatted(String.join(", ", names), String.join(", ", texts), check.parentName()))
        .showing(
            ShownValues.ofAbsentKey(
                table.tableId(), table.shown(check.columns()).columnIds(), check.parentName()))
        .withSubject(new Subject(table.schemaName(), table.name(), null, check.name()));
  }

  private SqlException mixed(ReferenceCheck check) {
    return new SqlException(
            SqlState.FOREIGN_KEY_VIOLATION,
            "insert or update on table \"%s\" violates foreign key constraint \"%s\""
                .formatted(table.name(), check.name()))
        .withDetail("MATCH FULL does not allow mixing of null and nonnull key values.")
        .withSubject(new Subject(table.schemaName(), table.name(), null, check.name()));
  }
}
