package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;

/// Takes a dropped column of a table out of the stored values of its row type. They know their
/// fields by place, so each column of that type is written anew in the same transaction.
public final class DroppedFields {
  private DroppedFields() {}

  /// The statements to run after the change, in which [TableRowTypes] makes the columns `record`.
  public static List<String> conversions(CatalogSnapshot before, CatalogSnapshot after) {
    List<String> statements = new ArrayList<>();
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(table);
      if (!hasLostColumn(old, table)) {
        continue;
      }
      for (TableDescriptor user : after.usersOfRowType(table.id())) {
        for (ColumnDescriptor column : user.visibleColumns()) {
          // A partition is converted with its parent.
          if (!user.isPartition() && column.type().rowTypeTables().contains(table.id())) {
            requireConvertible(user, column, old, table);
            statements.add(conversion(user, column, old, table, after));
          }
        }
      }
    }
    return statements;
  }

  /// A column whose values are converted is replaced by another of its name.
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

  private static void requireConvertible(
      TableDescriptor user, ColumnDescriptor column, TableDescriptor old, TableDescriptor table) {
    if (hasRetypedColumn(old, table)
        || user.isMaterializedView()
        || column.type().catalogOid() != table.id()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot alter table \"%s\" because column \"%s.%s\" uses its row type"
              .formatted(table.name(), user.name(), column.name()),
          null,
          "Drop that column or change its type first.");
    }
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
