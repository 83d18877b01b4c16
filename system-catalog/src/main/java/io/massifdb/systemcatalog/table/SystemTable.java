package io.massifdb.systemcatalog.table;

import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A computed table of `pg_catalog` or `information_schema`. Implementations are thread-safe.
public interface SystemTable {

  /// Has the columns of all versions, by which the rows are laid out. A query sees those of its
  /// own.
  SystemRelation relation();

  default String name() {
    return relation().name();
  }

  default List<SystemColumn> columns() {
    return relation().columns();
  }

  /// Fails with 42501 unless the current user may read the table. A statement asks when it starts,
  /// so it fails even if it would read no row. The methods that return rows do not ask again.
  default void requireReader(Supplier<SystemContext> context) {}

  /// All rows for the database of the context. Values stand in the order of the columns, as Java
  /// objects of the class that module `expression` prescribes for each type; null is SQL's NULL.
  List<List<@Nullable Object>> rows(SystemContext context);

  /// Returns all rows, with only these columns guaranteed to be filled. The caller must not change
  /// the rows.
  default List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    return rows(context);
  }

  /// Also lets the table skip rows whose value in one of its [#keys] is not among `values`.
  default List<List<@Nullable Object>> rows(
      SystemContext context, List<Integer> ordinals, SystemKey key, KeyValues values) {
    return rows(context, ordinals);
  }

  /// The access paths. Of two that promise equally few rows, the planner takes the first.
  default List<SystemKey> keys() {
    return List.of();
  }

  /// Estimates the row count for a database with this number of tables, views, sequences, types and
  /// routines.
  default double expectedRows(int objects) {
    return 100;
  }

  /// Estimates the number of rows per value of the key.
  default double expectedRows(int objects, SystemKey key) {
    return expectedRows(objects);
  }
}
