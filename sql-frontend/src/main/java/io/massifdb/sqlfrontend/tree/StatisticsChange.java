package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP STATISTICS.
public sealed interface StatisticsChange {

  default String tag() {
    return switch (this) {
      case Create _ -> "CREATE STATISTICS";
      case Rename _, SetTarget _, Reassign _ -> "ALTER STATISTICS";
      case Drop _ -> "DROP STATISTICS";
    };
  }

  /// @param name null if the system chooses it
  /// @param kinds empty for all
  record Create(
      @Nullable SqlIdentifier name,
      boolean ifNotExists,
      List<SqlIdentifier> kinds,
      List<Expr> keys,
      SqlIdentifier table)
      implements StatisticsChange {}

  record Rename(SqlIdentifier name, String newName) implements StatisticsChange {}

  record SetTarget(SqlIdentifier name, boolean ifExists, String target)
      implements StatisticsChange {}

  /// OWNER TO or SET SCHEMA. The object keeps the owner and the schema of its table.
  record Reassign(SqlIdentifier name) implements StatisticsChange {}

  record Drop(List<SqlIdentifier> names, boolean ifExists) implements StatisticsChange {}
}
