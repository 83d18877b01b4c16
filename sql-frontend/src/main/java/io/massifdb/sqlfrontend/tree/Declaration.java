package io.massifdb.sqlfrontend.tree;

import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// An action of ALTER that changes only what the system tables show.
public sealed interface Declaration {

  /// SET or RESET of storage parameters.
  record Parameters(Map<String, String> options, boolean reset) implements Declaration {}

  /// SET UNLOGGED or SET LOGGED.
  record Persistence(boolean unlogged) implements Declaration {}

  /// @param index null for SET WITHOUT CLUSTER
  record ClusterOn(@Nullable String index) implements Declaration {}

  /// ALTER COLUMN.
  ///
  /// @param column its name; in an index also its number
  record OfColumn(SqlIdentifier column, ColumnOption option) implements Declaration {}

  /// What follows SET or RESET in ALTER COLUMN.
  sealed interface ColumnOption {}

  record Storage(String kind) implements ColumnOption {}

  record Compression(String method) implements ColumnOption {}

  record Statistics(String target) implements ColumnOption {}

  record Options(Map<String, String> options, boolean reset) implements ColumnOption {}
}
