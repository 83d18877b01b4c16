package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.AlterAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Changes of the key under which the rows of a table lie. The table begins anew under other keys,
 * as by TRUNCATE, and its rows are written again.
 */
final class KeyChange {
  private KeyChange() {}

  /**
   * The column keeps its id: no row of the old type is left that could be read by it.
   *
   * @param table the old one, with the definitions that the new one is to have
   */
  static SchemaChange type(
      TableDescriptor old,
      TableDescriptor table,
      ColumnDescriptor column,
      AlterAction.SetType set,
      DdlContext context) {
    Statement.Expression using = set.using();
    String value = using == null ? Names.quoted(column.name()) : using.sql();
    TableDescriptor changed =
        Truncation.emptied(table).withColumn(column.id(), it -> it.withType(set.type()));
    return SchemaChange.of(context.catalog().with(changed))
        .with(new SchemaChange.Rewrite(old, Map.of(column.id(), value)));
  }

  /** Without its primary key: the rows lie under a hidden number, as in a table made without. */
  static SchemaChange drop(TableDescriptor table, DdlContext context) {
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
    TableDescriptor changed = Truncation.emptied(table.withColumns(columns).withPrimary(key));
    return SchemaChange.of(context.catalog().with(changed))
        .with(new SchemaChange.Rewrite(table, Map.of()));
  }

  /** For DROP COLUMN: without the key, and with CASCADE without the foreign keys to it. */
  static SchemaChange dropWithColumn(TableDescriptor table, boolean cascade, DdlContext context) {
    SqlIdentifier name = new SqlIdentifier(table.primary().name(), SqlParserPos.ZERO);
    return ConstraintChanges.drop(
        table, new AlterAction.DropConstraint(name, false, cascade), context);
  }

  static boolean isKey(TableDescriptor table, AlterAction.DropConstraint drop) {
    return table.primary().name().equals(last(drop.constraint())) && !table.hasImplicitKey();
  }
}
