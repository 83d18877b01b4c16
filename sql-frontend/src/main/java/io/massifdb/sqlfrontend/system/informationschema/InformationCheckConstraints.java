package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

/// `information_schema.check_constraints`: CHECK and NOT NULL, in the standard's form.
public final class InformationCheckConstraints extends ListedTable {
  public InformationCheckConstraints() {
    super(SystemSchemas.INFORMATION_SCHEMA, "check_constraints");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : database.tables()) {
      for (CheckConstraint check : table.checks()) {
        add(rows, database, table, check.name(), "((" + check.expressionSql() + "))");
      }
      for (ColumnDescriptor column : table.visibleColumns()) {
        if (!column.nullable()) {
          add(
              rows,
              database,
              table,
              InformationTableConstraints.notNullName(table, column),
              Quoting.identifier(column.name()) + " IS NOT NULL");
        }
      }
    }
  }

  private static void add(
      RowSet rows, DatabaseView database, TableDescriptor table, String name, String clause) {
    rows.add()
        .set("constraint_catalog", database.name())
        .set("constraint_schema", database.schemaName(table.schemaId()))
        .set("constraint_name", name)
        .set("check_clause", clause);
  }
}
