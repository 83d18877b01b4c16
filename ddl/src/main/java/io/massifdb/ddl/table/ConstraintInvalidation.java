package io.massifdb.ddl.table;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.ConstraintView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Marks foreign keys and checks NOT VALID, for `UPDATE pg_constraint SET convalidated = false`.
public final class ConstraintInvalidation {
  private ConstraintInvalidation() {}

  /// @param oids of rows of `pg_constraint`
  public static SchemaChange invalidate(List<Long> oids, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    Map<Long, ConstraintView> constraints = new HashMap<>();
    for (TableDescriptor table : catalog.tables(context.databaseId())) {
      ConstraintView.withInherited(table, catalog).forEach(it -> constraints.put(it.oid(), it));
    }
    for (long oid : oids) {
      ConstraintView constraint = constraints.get(oid);
      if (constraint == null) {
        throw unsupported();
      }
      // Only the partitioned table stores a foreign key that its partitions inherit.
      while (constraint instanceof ConstraintView.Reference it && it.parentOid() != 0) {
        constraint = Objects.requireNonNull(constraints.get(it.parentOid()));
      }
      if (constraint.isValidated()) {
        TableDescriptor table = catalog.table(constraint.table().id()).orElseThrow();
        catalog =
            catalog.with(marked(table, constraint).withVersion(constraint.table().version() + 1));
      }
    }
    return SchemaChange.of(catalog);
  }

  private static TableDescriptor marked(TableDescriptor table, ConstraintView constraint) {
    return switch (constraint) {
      case ConstraintView.Reference key ->
          table.withForeignKeys(
              Each.map(
                  table.foreignKeys(), it -> it.oid() == key.oid() ? it.withValidated(false) : it));
      case ConstraintView.Check check ->
          table.withChecks(
              Each.map(
                  table.checks(),
                  it -> it.name().equals(check.name()) ? it.withValidated(false) : it));
      case ConstraintView.KeyConstraint _, ConstraintView.NotNull _ -> throw unsupported();
    };
  }

  private static SqlException unsupported() {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "only the foreign keys and checks of tables can be marked NOT VALID in pg_constraint");
  }
}
