package io.massifdb.ddl.table;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Runs after DDL, so that no statement has to mind the names of NOT NULL constraints itself. A
/// default name is stored once a change would derive another one, as a rename of the table does.
public final class NotNullUpkeep {
  private NotNullUpkeep() {}

  /// @param context the context before the change
  public static SchemaChange settle(SchemaChange given, DdlContext context) {
    SchemaChange change = given;
    for (TableDescriptor table : given.catalog().tablesChangedSince(context.catalog())) {
      Set<String> seen = new HashSet<>();
      for (ColumnDescriptor column : table.visibleColumns()) {
        NotNullConstraint constraint = column.notNull();
        if (constraint == null || !constraint.isNamed()) {
          continue;
        }
        if (table.hasConstraint(constraint.name()) || !seen.add(constraint.name())) {
          throw ConstraintChanges.duplicate(table, constraint.name());
        }
      }
      TableDescriptor old = context.catalog().table(table.id()).orElse(null);
      TableDescriptor settled = old == null ? table : withDefaultNamesKept(old, table, seen);
      if (!settled.equals(table)) {
        change = change.then(SchemaChange.of(change.catalog().with(settled)));
      }
    }
    return change;
  }

  /// @param stored the names that the table's NOT NULL constraints have stored
  private static TableDescriptor withDefaultNamesKept(
      TableDescriptor old, TableDescriptor table, Set<String> stored) {
    Map<Integer, String> oldNames = NotNullNames.of(old);
    TableDescriptor result = table;
    for (Map.Entry<Integer, String> each : NotNullNames.of(table).entrySet()) {
      String name = oldNames.get(each.getKey());
      if (name == null || name.equals(each.getValue())) {
        continue;
      }
      ColumnDescriptor column = table.column(each.getKey());
      NotNullConstraint constraint = requireNonNull(column.notNull());
      if (constraint.isNamed() || requireNonNull(old.column(column.id()).notNull()).isNamed()) {
        continue;
      }
      if (table.hasConstraint(name) || stored.contains(name)) {
        throw ConstraintChanges.duplicate(table, name);
      }
      result = named(result, column, name);
    }
    return result;
  }

  private static TableDescriptor named(
      TableDescriptor table, ColumnDescriptor column, String name) {
    return table.withColumn(column.id(), it -> it.withNotNull(old -> old.withName(name)));
  }
}
