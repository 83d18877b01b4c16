package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.LinkedHashSet;
import java.util.Set;

/// `information_schema.check_constraints`: CHECK and NOT NULL, in the standard's form.
public final class InformationCheckConstraints extends ListedTable {
  public InformationCheckConstraints() {
    super(SystemSchemas.INFORMATION_SCHEMA, "check_constraints");
  }

  /// The rows of one name and clause are merged, as those of a table and its partitions are.
  private record Check(long schemaId, String name, String clause) {}

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    Set<Check> checks = new LinkedHashSet<>();
    for (DomainConstraint check :
        DomainConstraint.of(Each.filter(database.types(), rights::ownsRelation), database)) {
      checks.add(
          new Check(
              check.type().schemaId(), check.check().name(), clause(check.condition(), database)));
    }
    for (DomainNotNull notNull :
        DomainNotNull.of(Each.filter(database.types(), rights::ownsRelation), database)) {
      checks.add(new Check(notNull.type().schemaId(), notNull.name(), "VALUE IS NOT NULL"));
    }
    for (TableDescriptor table : Each.filter(database.tables(), rights::ownsRelation)) {
      for (ConstraintView constraint : ConstraintView.of(table, database.catalog())) {
        if (constraint instanceof ConstraintView.Check check) {
          boolean marked =
              !check.isValidated() && database.postgresVersion().showsWholeCheckClause();
          checks.add(
              new Check(
                  table.schemaId(),
                  check.name(),
                  clause(check.condition(), database) + (marked ? " NOT VALID" : "")));
        } else if (constraint instanceof ConstraintView.NotNull notNull) {
          checks.add(
              new Check(
                  table.schemaId(), notNull.name(), notNull.column().name() + " IS NOT NULL"));
        }
      }
      for (ColumnDescriptor column :
          InformationTableConstraints.unlistedNotNulls(table, database)) {
        String name = InformationTableConstraints.notNullName(table, column);
        checks.add(new Check(table.schemaId(), name, column.name() + " IS NOT NULL"));
      }
    }
    for (Check check : checks) {
      StandardView.name(
              rows.add(),
              "constraint",
              database.schemaName(check.schemaId()),
              check.name(),
              database)
          .set("check_clause", check.clause());
    }
  }

  private static String clause(Definition condition, DatabaseView database) {
    String text = new ObjectDefinitions(database).expression(condition, false);
    return database.postgresVersion().showsWholeCheckClause() ? "(" + text + ")" : text;
  }
}
