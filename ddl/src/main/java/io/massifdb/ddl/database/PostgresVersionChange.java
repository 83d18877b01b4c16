package io.massifdb.ddl.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.StoredResults;
import io.massifdb.ddl.definition.VersionMisfits;
import io.massifdb.ddl.publication.Publications;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import org.jspecify.annotations.Nullable;

/// Changes the version of PostgreSQL that the cluster reports.
public final class PostgresVersionChange {
  private static final String SETTING = PostgresVersion.SETTING.name();
  private static final String HINT = "Drop them, change the setting, and create them again.";

  private PostgresVersionChange() {}

  public static SchemaChange set(Ddl.SetPostgresVersion statement, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    PostgresVersion present = catalog.postgresVersion();
    PostgresVersion wanted = parse(statement.value());
    if (wanted == present) {
      return SchemaChange.of(catalog);
    }
    CatalogSnapshot moved = VersionMisfits.settled(catalog.relations(), catalog.at(wanted), HINT);
    Publications.requireGeneratedCopied(moved);
    SchemaChange change = SchemaChange.of(moved);
    for (String warning : StoredResults.check(moved.relations(), moved, HINT)) {
      change = change.with(new SchemaChange.Notice(SqlState.WARNING.code(), warning));
    }
    return change;
  }

  private static PostgresVersion parse(@Nullable String value) {
    try {
      return value == null ? PostgresVersion.DEFAULT : PostgresVersion.parse(value);
    } catch (IllegalArgumentException e) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for cluster setting \"%s\": %s".formatted(SETTING, e.getMessage()));
    }
  }
}
