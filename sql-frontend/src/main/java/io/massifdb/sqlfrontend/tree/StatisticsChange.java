package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP STATISTICS.
public sealed interface StatisticsChange {

  default String tag() {
    return switch (this) {
      case Create _ -> "CREATE STATISTICS";
      case Rename _, SetTarget _ -> "ALTER STATISTICS";
      case Drop _ -> "DROP STATISTICS";
    };
  }

  /// @param name null if the system chooses it
  /// @param kinds empty for all
  record Create(
      @Nullable SqlIdentifier name,
      boolean ifNotExists,
      List<SqlIdentifier> kinds,
      List<SqlIdentifier> columns,
      SqlIdentifier table)
      implements StatisticsChange {}

  record Rename(SqlIdentifier name, String newName) implements StatisticsChange {}

  record SetTarget(SqlIdentifier name, boolean ifExists, String target)
      implements StatisticsChange {}

  record Drop(List<SqlIdentifier> names, boolean ifExists) implements StatisticsChange {}
}
