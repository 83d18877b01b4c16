package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;

/// Removes a table's dropped column from the stored values of its row type. Their fields are
/// positional, so each column of that type is rewritten in the same transaction.
///
/// @param conversions the statements to run after the change, in which [TableRowTypes] gives the
///   columns the type `record`
public record DroppedFields(List<String> conversions) {
  /// @param context the context before the statement
  public static DroppedFields of(CatalogSnapshot after, DdlContext context) {
    CatalogSnapshot before = context.catalog();
    List<String> statements = new ArrayList<>();
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(table);
      if (!hasLostColumn(old, table)) {
        continue;
      }
      for (TableDescriptor user : after.usersOfRowType(table.id())) {
        for (ColumnDescriptor column : user.visibleColumns()) {
          // An inherited column is converted with that of the parent.
          if (user.isPartition()
              || !InheritanceTree.columnSources(after, user, column.name()).isEmpty()
              || !column.type().rowTypeTables().contains(table.id())) {
            continue;
          }
          boolean convertible =
              column.type().catalogOid() == table.id()
                  && mayRetype(user, column, context.with(after));
          // A column that kept the field would have the type record, which no dump restores.
          if (hasRetypedColumn(old, table) || !convertible) {
            throw refusal(user, column, table);
          }
          statements.add(conversion(user, column, old, table, after));
        }
      }
    }
    return new DroppedFields(statements);
  }

  /// A retyped column is replaced by another of the same name, and does not count as lost.
  private static boolean hasLostColumn(TableDescriptor old, TableDescriptor table) {
    List<ColumnDescriptor> now = table.visibleColumns();
    return Each.any(
        old.visibleColumns(),
        was -> !Each.any(now, it -> it.id() == was.id() || it.name().equals(was.name())));
  }

  private static boolean hasRetypedColumn(TableDescriptor old, TableDescriptor table) {
    return Each.any(
        table.visibleColumns(),
        it ->
            old.column(it.name())
                .filter(was -> was.id() != it.id() || !TableRowTypes.isSame(was.type(), it.type()))
                .isPresent());
  }

  /// A column with a default is not converted, because the default would still list the old fields.
  private static boolean mayRetype(
      TableDescriptor user, ColumnDescriptor column, DdlContext context) {
    return !user.isMaterializedView()
        && column.defaultSql() == null
        && context.rights().ownsRelation(user)
        && Dependents.ofColumn(user, column.id(), context.catalog()).isEmpty()
        && Dependents.triggersOf(user, column.id()).isEmpty();
  }

  private static SqlException refusal(
      TableDescriptor user, ColumnDescriptor column, TableDescriptor table) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot alter table \"%s\" because column \"%s.%s\" uses its row type"
            .formatted(table.name(), user.name(), column.name()),
        null,
        "Drop that column or change its type first.");
  }

  private static String conversion(
      TableDescriptor user,
      ColumnDescriptor column,
      TableDescriptor old,
      TableDescriptor table,
      CatalogSnapshot catalog) {
    String name = Names.quoted(column.name());
    String type = Names.qualified(table, catalog);
    List<String> fields =
        Each.map(
            table.visibleColumns(),
            it ->
                old.findColumn(it.id())
                    .map(was -> "(" + name + ")." + Names.quoted(was.name()))
                    .orElse("NULL"));
    // IS NULL would also hold for a row of NULLs.
    String value =
        "CASE WHEN pg_catalog.num_nulls(%s) = 0 THEN ROW(%s)::%s END"
            .formatted(name, String.join(", ", fields), type);
    return "ALTER TABLE %s ALTER %s TYPE %s USING %s"
        .formatted(Names.qualified(user, catalog), name, type, value);
  }
}
