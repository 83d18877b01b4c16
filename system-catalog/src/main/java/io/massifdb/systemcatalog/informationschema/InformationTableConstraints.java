package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `information_schema.table_constraints`: constraints, NOT NULL among them, in the standard's
/// form.
public final class InformationTableConstraints extends CatalogTable {
  public InformationTableConstraints() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "table_constraints",
        3,
        SystemKey.parentName("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : rows.wantedTables(database)) {
      for (ConstraintView constraint : ConstraintView.standardOf(table, database.catalog())) {
        add(rows, database, table, constraint.name(), type(constraint), constraint.timing())
            .set("enforced", StandardView.yesOrNo(constraint.isEnforced()))
            .set("nulls_distinct", nullsDistinct(constraint));
      }
      for (ColumnDescriptor column : unlistedNotNulls(table, database)) {
        add(
            rows,
            database,
            table,
            notNullName(table, column),
            "CHECK",
            ForeignKey.Timing.NOT_DEFERRABLE);
      }
    }
  }

  /// The columns whose NOT NULL has no row in `pg_constraint`.
  static List<ColumnDescriptor> unlistedNotNulls(TableDescriptor table, DatabaseView database) {
    return database.postgresVersion().listsLaterConstraints()
        ? List.of()
        : Each.filter(table.visibleColumns(), it -> !it.nullable());
  }

  /// The name that the standard's views give one of the [#unlistedNotNulls].
  static String notNullName(TableDescriptor table, ColumnDescriptor column) {
    return table.schemaId()
        + "_"
        + table.id()
        + "_"
        + table.columnNumber(column.id())
        + "_not_null";
  }

  private static RowSet.Row add(
      RowSet rows,
      DatabaseView database,
      TableDescriptor table,
      String name,
      String type,
      ForeignKey.Timing timing) {
    String schema = database.schemaName(table.schemaId());
    return rows.add(Audience.writers(table))
        .set("constraint_catalog", database.name())
        .set("constraint_schema", schema)
        .set("constraint_name", name)
        .set("table_catalog", database.name())
        .set("table_schema", schema)
        .set("table_name", table.name())
        .set("constraint_type", type)
        .set("is_deferrable", timing.isDeferrable() ? "YES" : "NO")
        .set("initially_deferred", timing == ForeignKey.Timing.INITIALLY_DEFERRED ? "YES" : "NO")
        .set("enforced", "YES");
  }

  private static @Nullable String nullsDistinct(ConstraintView constraint) {
    return constraint instanceof ConstraintView.KeyConstraint key && !key.key().isPrimary()
        ? StandardView.yesOrNo(!key.key().index().nullsNotDistinct())
        : null;
  }

  private static String type(ConstraintView constraint) {
    return switch (constraint) {
      case ConstraintView.KeyConstraint key -> key.key().isPrimary() ? "PRIMARY KEY" : "UNIQUE";
      case ConstraintView.Check _, ConstraintView.NotNull _ -> "CHECK";
      case ConstraintView.Reference _ -> "FOREIGN KEY";
    };
  }
}
