package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Changes the key under which a table's rows are stored. The table gets new, empty indexes, as
/// with TRUNCATE, and its rows are rewritten into them.
public final class KeyChange {
  private KeyChange() {}

  /// Changes the type of a key column. The column keeps its id, since no row of the old type
  /// remains.
  ///
  /// @param table the old table, with the definitions that the new one is to have
  static SchemaChange type(
      TableDescriptor old,
      TableDescriptor table,
      ColumnDescriptor column,
      AlterAction.SetType set,
      DdlContext context) {
    Statement.Expression using = set.using();
    String value = using == null ? Names.quoted(column.name()) : using.sql();
    TableDescriptor changed =
        Truncation.renumbered(table).withColumn(column.id(), it -> it.withType(set.type()));
    return SchemaChange.of(context.catalog().with(changed))
        .with(new SchemaChange.Rewrite(old, Map.of(column.id(), value)));
  }

  /// Drops the primary key. The rows are then stored under a hidden row id, as in a table created
  /// without one.
  static SchemaChange drop(TableDescriptor table, DdlContext context) {
    return SchemaChange.of(context.catalog().with(Truncation.renumbered(numbered(table, context))));
  }

  private static TableDescriptor numbered(TableDescriptor table, DdlContext context) {
    int id = table.nextColumnId();
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(
        ColumnDescriptor.of(id, TableDefinition.implicitKeyName(columns), SqlType.INT8, false)
            .withHidden(true));
    IndexDescriptor key =
        new IndexDescriptor(
            table.primary().id(),
            context.newId().getAsLong(),
            TableDefinition.IMPLICIT_INDEX,
            true,
            List.of(IndexColumn.ascending(id)),
            List.of(),
            SchemaState.PUBLIC,
            true,
            null);
    return table.withColumns(columns).withPrimary(key);
  }

  /// Turns the primary keys of the rewritten tables into secondary indexes, which any action can
  /// alter or drop.
  public static SchemaChange asIndexes(SchemaChange change, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SchemaChange.Rewrite rewrite : change.rewrites()) {
      TableDescriptor table = context.catalog().table(rewrite.old().id()).orElseThrow();
      List<IndexDescriptor> indexes = new ArrayList<>(table.indexes());
      indexes.addFirst(table.primary().withId(table.nextIndexId()).asConstraint(true));
      catalog = catalog.with(Truncation.renumbered(numbered(table, context).withIndexes(indexes)));
    }
    return withRewrites(SchemaChange.of(catalog), context.catalog());
  }

  /// Adds the rewrites of the tables that have lost their primary key, including by a cascade.
  public static SchemaChange withRewrites(SchemaChange change, CatalogSnapshot before) {
    SchemaChange result = change;
    for (TableDescriptor old : dropped(before, change.catalog())) {
      result = result.with(new SchemaChange.Rewrite(old, Map.of()));
    }
    result
        .rewrites()
        .forEach(it -> before.table(it.old().id()).ifPresent(Truncation::requireMayMove));
    return result;
  }

  /// Guards a cascade that runs outside of a statement, where no rows can be rewritten.
  public static void requireNoneDropped(CatalogSnapshot before, CatalogSnapshot after) {
    if (!dropped(before, after).isEmpty()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a column of the primary key must be dropped by ALTER TABLE");
    }
  }

  /// Returns the old descriptors of the tables that lose their storage key.
  private static List<TableDescriptor> dropped(CatalogSnapshot before, CatalogSnapshot after) {
    return after.tablesChangedSince(before).stream()
        .filter(it -> !it.isView() && it.hasImplicitKey())
        .flatMap(it -> before.table(it.id()).stream())
        .filter(it -> !it.hasImplicitKey())
        .toList();
  }

  /// Drops the primary key for DROP COLUMN and, with CASCADE, the foreign keys that refer to it.
  public static SchemaChange dropWithColumn(
      TableDescriptor table, boolean cascade, DdlContext context) {
    SqlIdentifier name = new SqlIdentifier(table.primary().name(), SqlParserPos.ZERO);
    return ConstraintChanges.drop(
        table, new AlterAction.DropConstraint(name, false, cascade), context);
  }

  static boolean isKey(TableDescriptor table, AlterAction.DropConstraint drop) {
    return table.primary().name().equals(last(drop.constraint())) && !table.hasImplicitKey();
  }
}
