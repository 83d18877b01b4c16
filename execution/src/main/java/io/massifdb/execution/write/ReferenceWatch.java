package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.write.KeyEvents.Kind;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlException.Subject;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.text.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.planner.plan.ReferencedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The foreign keys of a statement that writes. The keys of new rows are looked up in the
/// referenced index in one round trip for all of them; that they are still there is validated at
/// commit, so no lock is taken.
final class ReferenceWatch {
  private final TableLayout table;
  private final List<ReferenceCheck> checks;
  private final List<ReferencedKey> referenced;
  private final ExecutionContext context;

  ReferenceWatch(
      TableLayout table,
      List<ReferenceCheck> checks,
      List<ReferencedKey> referenced,
      ExecutionContext context) {
    this.table = table;
    this.checks = checks;
    this.referenced = referenced;
    this.context = context;
  }

  boolean hasChecks() {
    return !checks.isEmpty();
  }

  /// Notes what goes; keys with a NULL are nobody's reference.
  void removed(@Nullable Object[] before, @Nullable Object @Nullable [] after) {
    for (ReferencedKey key : referenced) {
      if (key.columns().stream().anyMatch(ordinal -> before[ordinal] == null)) {
        continue;
      }
      if (after == null) {
        note(key.keyOid(), Kind.DELETED, key.columns(), before);
      } else if (!same(key.columns(), before, after)) {
        note(key.keyOid(), Kind.UPDATED, key.columns(), before, after);
      }
    }
  }

  /// Notes the references that a part of a statement makes. `before` is null for an inserted row.
  void written(@Nullable Object @Nullable [] before, @Nullable Object[] after) {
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

  /// Adds an event with the values that each of the table rows has in the columns.
  private void note(long keyOid, Kind kind, List<Integer> columns, @Nullable Object[]... rows) {
    List<SqlType> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (@Nullable Object[] row : rows) {
      for (int ordinal : columns) {
        types.add(table.columns().get(ordinal).type());
        values.add(row[ordinal]);
      }
    }
    context.references().group(keyOid, kind, types, context).add(values.toArray());
  }

  private static boolean same(
      List<Integer> columns, @Nullable Object[] before, @Nullable Object[] after) {
    return columns.stream().allMatch(i -> Objects.deepEquals(before[i], after[i]));
  }

  /// Looks for the keys that the new rows refer to. After the statement's last write.
  void check(Batch rows) {
    for (ReferenceCheck check : checks) {
      check(check, rows, _ -> false);
    }
  }

  /// The same for updated rows. A reference that stays as it was is not looked up: if the statement
  /// changed the key that it refers to, the action of the foreign key decides.
  ///
  /// @param pairs each new table row followed by its old one, which is all NULL for an inserted row
  void checkChanged(Batch pairs) {
    int width = table.columns().size();
    for (ReferenceCheck check : checks) {
      check(
          check,
          pairs,
          row ->
              check.columns().stream()
                  .allMatch(i -> Objects.deepEquals(pairs.get(row, i), pairs.get(row, width + i))));
    }
  }

  private void check(ReferenceCheck check, Batch rows, IntPredicate unchanged) {
    Vector[] values = new Expressions(check.values()).evaluate(rows, context.evaluation());
    Map<Key, Integer> wanted = new TreeMap<>();
    for (int i = 0; i < rows.size(); i++) {
      if (unchanged.test(i)) {
        continue;
      }
      int nulls = 0;
      for (int ordinal : check.columns()) {
        nulls += rows.column(ordinal).isNull(rows.row(i)) ? 1 : 0;
      }
      if (check.matchFull() && nulls > 0 && nulls < check.columns().size()) {
        throw mixed(check);
      }
      if (nulls == 0) {
        List<@Nullable Object> key = new ArrayList<>();
        for (Vector value : values) {
          key.add(value.get(rows.row(i)));
        }
        wanted.putIfAbsent(check.parent().keyOf(key), i);
      }
    }
    if (wanted.isEmpty()) {
      return;
    }
    List<Key> keys = List.copyOf(wanted.keySet());
    List<Boolean> found = context.data().arePresent(keys);
    for (int i = 0; i < keys.size(); i++) {
      if (!found.get(i)) {
        missing(check, rows, Objects.requireNonNull(wanted.get(keys.get(i))));
      }
    }
  }

  private void missing(ReferenceCheck check, Batch rows, int row) {
    if (check.deferrable() || context.references().checksAtEnd(check.parent().tableId())) {
      note(check.keyOid(), Kind.MISSING, check.columns(), new RowWrites(rows).row(row));
      return;
    }
    List<Object> values = new ArrayList<>();
    for (int ordinal : check.columns()) {
      values.add(Objects.requireNonNull(rows.get(row, ordinal)));
    }
    throw violation(table, check, values, context.evaluation());
  }

  static SqlException violation(
      TableLayout table, ReferenceCheck check, List<Object> values, EvaluationContext evaluation) {
    List<String> names = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      TableColumn column = table.columns().get(check.columns().get(i));
      names.add(column.name());
      texts.add(text(values.get(i), column.type(), evaluation));
    }
    return new SqlException(
            SqlState.FOREIGN_KEY_VIOLATION,
            "insert or update on table \"%s\" violates foreign key constraint \"%s\""
                .formatted(table.name(), check.name()))
        .withDetail(
            "Key (%s)=(%s) is not present in table \"%s\"."
                .formatted(String.join(", ", names), String.join(", ", texts), check.parentName()))
        .withSubject(new Subject(table.schemaName(), table.name(), null, check.name()));
  }

  private static String text(Object value, SqlType type, EvaluationContext evaluation) {
    return TextFormat.format(value, type, evaluation);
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
