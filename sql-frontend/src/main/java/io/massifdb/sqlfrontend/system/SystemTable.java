package io.massifdb.sqlfrontend.system;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A computed table of `pg_catalog` or `information_schema`. Implementations are stateless.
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

  /// The same for a caller that reads only these columns; others that are dear may be left NULL.
  default List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    return rows(context);
  }

  /// The column with the oid of the relation that a row is about, if [#rowsOf] can use it.
  default @Nullable String relationColumn() {
    return null;
  }

  /// The same for a caller that needs only the rows with this oid in the [#relationColumn]. Tools
  /// ask so for each table in turn.
  default List<List<@Nullable Object>> rowsOf(
      long relation, SystemContext context, List<Integer> ordinals) {
    return rows(context, ordinals);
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
