package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.text.Quoting;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.check_constraints`: CHECK and NOT NULL, in the standard's form.
public final class InformationCheckConstraints extends ListedTable {
  public InformationCheckConstraints() {
    super(SystemSchemas.INFORMATION_SCHEMA, "check_constraints");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (DomainConstraint check : DomainConstraint.of(database.types(), database)) {
      add(
          rows,
          database,
          check.type(),
          check.check().name(),
          "(" + database.text(check.condition()) + ")");
    }
    for (TableDescriptor table : database.tables()) {
      for (ConstraintView constraint : ConstraintView.of(table)) {
        if (constraint instanceof ConstraintView.Check check) {
          add(rows, database, table, check.name(), "(" + database.text(check.condition()) + ")");
        }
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
      RowSet rows, DatabaseView database, Relation owner, String name, String clause) {
    rows.add()
        .set("constraint_catalog", database.name())
        .set("constraint_schema", database.schemaName(owner.schemaId()))
        .set("constraint_name", name)
        .set("check_clause", clause);
  }
}
