package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.FormatFeature;

/// Says when the name of a NOT NULL constraint counts, for tables and domains alike.
public final class NotNullNaming {
  private NotNullNaming() {}

  /// Whether the constraint's name is reserved for it. If not, it gives way to any other use, as it
  /// does in PostgreSQL 15.
  public static boolean ownsName(NotNullConstraint constraint, DdlContext context) {
    return constraint.standalone()
        || context.catalog().postgresVersion().isAtLeast(PostgresVersion.V18);
  }

  /// The previous release accepts names in the definitions of columns, but cannot store them.
  public static boolean storesNames(DdlContext context) {
    return context.values().isActive(FormatFeature.POSTGRESQL_18);
  }

  /// Says that a name was not stored, because the upgrade is not finalized.
  public static SchemaChange.Notice notKept(String name) {
    return new SchemaChange.Notice(
        "00000",
        "the name \"" + name + "\" of a not-null constraint is not kept",
        "Such names are kept once the upgrade is finalized.");
  }
}
