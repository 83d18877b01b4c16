package io.massifdb.sqlfrontend.system;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A computed table of `pg_catalog` or `information_schema`. Implementations are thread-safe.
public interface SystemTable {
  /// `pg_catalog` or `information_schema`.
  String schema();

  String name();

  /// The oid that PostgreSQL 15 gives this relation (below 16384; unique among system tables).
  int oid();

  List<SystemColumn> columns();

  /// All rows for the database of the context. Values stand in the order of the columns, as Java
  /// objects of the class that module `expression` prescribes for each type; null is SQL's NULL.
  List<List<@Nullable Object>> rows(SystemContext context);

  /// The same for a caller that reads only these columns; the others hold anything. The caller must
  /// not change the rows.
  default List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    return rows(context);
  }

  /// The same for a caller that needs only the rows with these values in one of the [#keys].
  default List<List<@Nullable Object>> rows(
      SystemContext context, List<Integer> ordinals, SystemKey key, KeyValues values) {
    return rows(context, ordinals);
  }

  /// The access paths. Of two that promise equally few rows, the planner takes the first.
  default List<SystemKey> keys() {
    return List.of();
  }

  /// A guess at the number of rows in a database with so many tables, views, sequences, types and
  /// routines.
  default double expectedRows(int objects) {
    return 100;
  }

  /// A guess at the number of rows that have one value of a key.
  default double expectedRows(int objects, SystemKey key) {
    return expectedRows(objects);
  }

  /// Whether a name without schema means a user's relation on the search path rather than this one.
  /// So it is for those that releases add to `pg_catalog`, which must not hide existing tables.
  default boolean yields() {
    return false;
  }

  /// Whether PostgreSQL shows it as a view rather than a table.
  default boolean isView() {
    return false;
  }
}
