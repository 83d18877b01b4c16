package io.massifdb.shell.describe;

import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The lists of routines, operators, collations, partitioned tables and text search objects.
final class DefinitionLists {
  private static final Listing FUNCTIONS =
      new Listing(
          "List of functions",
          """
          o.proname AS "Name", pg_catalog.pg_get_function_result(o.oid) AS "Result data type",
          pg_catalog.pg_get_function_arguments(o.oid) AS "Argument data types",
          CASE o.prokind WHEN 'a' THEN 'agg' WHEN 'w' THEN 'window' WHEN 'p' THEN 'proc'
            ELSE 'func' END AS "Type"
          """,
          """
          CASE o.provolatile WHEN 'i' THEN 'immutable' WHEN 's' THEN 'stable'
            ELSE 'volatile' END AS "Volatility",
          pg_catalog.pg_get_userbyid(o.proowner) AS "Owner",
          CASE WHEN o.prosecdef THEN 'definer' ELSE 'invoker' END AS "Security",
          pg_catalog.array_to_string(o.proacl, E'\\n') AS "Access privileges",
          (SELECT l.lanname FROM pg_catalog.pg_language l WHERE l.oid = o.prolang) AS "Language",
          pg_catalog.obj_description(o.oid, 'pg_proc') AS "Description"
          """,
          new Source("pg_proc", "pro", "pg_function_is_visible", "true"),
          "1, 2, 4");

  private static final Listing AGGREGATES =
      new Listing(
          "List of aggregate functions",
          """
          o.proname AS "Name", pg_catalog.format_type(o.prorettype, NULL) AS "Result data type",
          pg_catalog.pg_get_function_arguments(o.oid) AS "Argument data types",
          pg_catalog.obj_description(o.oid, 'pg_proc') AS "Description"
          """,
          "",
          new Source("pg_proc", "pro", "pg_function_is_visible", "o.prokind = 'a'"),
          "1, 2, 4");

  private static final Listing OPERATORS =
      new Listing(
          "List of operators",
          """
          o.oprname AS "Name",
          CASE WHEN o.oprkind <> 'l' THEN pg_catalog.format_type(o.oprleft, NULL) END
            AS "Left arg type",
          pg_catalog.format_type(o.oprright, NULL) AS "Right arg type",
          pg_catalog.format_type(o.oprresult, NULL) AS "Result type"
          """,
          "o.oprcode AS \"Function\"",
          new Source("pg_operator", "opr", "pg_operator_is_visible", "true"),
          "1, 2, 3, 4");

  private static final Listing COLLATIONS =
      new Listing(
          "List of collations",
          """
          o.collname AS "Name",
          coalesce(pg_catalog.to_jsonb(o) ->> 'colliculocale', pg_catalog.to_jsonb(o) ->> 'colllocale')
            AS "ICU Locale",
          CASE o.collprovider WHEN 'd' THEN 'default' WHEN 'c' THEN 'libc'
            WHEN 'b' THEN 'builtin' ELSE 'icu' END AS "Provider",
          CASE WHEN o.collisdeterministic THEN 'yes' ELSE 'no' END AS "Deterministic?"
          """,
          "pg_catalog.pg_get_userbyid(o.collowner) AS \"Owner\"",
          new Source("pg_collation", "coll", "pg_collation_is_visible", "true"),
          "1, 2");

  private static final Listing PARTITIONED =
      new Listing(
          "List of partitioned relations",
          """
          o.relname AS "Name", pg_catalog.pg_get_userbyid(o.relowner) AS "Owner",
          CASE o.relkind WHEN 'p' THEN 'partitioned table' ELSE 'partitioned index' END AS "Type",
          (SELECT i.inhparent::pg_catalog.regclass FROM pg_catalog.pg_inherits i
            WHERE i.inhrelid = o.oid) AS "Parent name"
          """,
          "pg_catalog.obj_description(o.oid, 'pg_class') AS \"Description\"",
          new Source("pg_class", "rel", "pg_table_is_visible", "o.relkind IN ('p', 'I')"),
          "1, 2");

  private static final Listing CONFIGURATIONS =
      new Listing(
          "List of text search configurations",
          """
          o.cfgname AS "Name", pg_catalog.obj_description(o.oid, 'pg_ts_config') AS "Description"
          """,
          "pg_catalog.pg_get_userbyid(o.cfgowner) AS \"Owner\"",
          new Source("pg_ts_config", "cfg", "pg_ts_config_is_visible", "true"),
          "1, 2");

  private static final Map<String, Listing> BY_COMMAND =
      Map.of(
          "df", FUNCTIONS,
          "da", AGGREGATES,
          "do", OPERATORS,
          "dO", COLLATIONS,
          "dP", PARTITIONED,
          "dF", CONFIGURATIONS);

  /// `more` has the columns that `+` adds.
  private record Listing(String title, String columns, String more, Source source, String order) {}

  /// A catalog, here called `o`, whose columns begin with the prefix.
  private record Source(String table, String prefix, String visibility, String condition) {}

  private DefinitionLists() {}

  static boolean has(String command) {
    return BY_COMMAND.containsKey(command);
  }

  static void print(
      Catalog catalog, String command, @Nullable String pattern, boolean system, boolean plus)
      throws SQLException {
    Listing listing = Objects.requireNonNull(BY_COMMAND.get(command));
    Source source = listing.source();
    // As in psql: most configurations in use are built in.
    boolean withSystem = system || pattern != null || command.equals("dF");
    String sql =
        """
        SELECT n.nspname AS "Schema", %s%s FROM pg_catalog.%s o
        LEFT JOIN pg_catalog.pg_namespace n ON n.oid = o.%snamespace WHERE %s%s%s ORDER BY %s
        """
            .formatted(
                listing.columns(),
                plus && !listing.more().isEmpty() ? ", " + listing.more() : "",
                source.table(),
                source.prefix(),
                source.condition(),
                withSystem ? "" : DescribeCommands.NOT_SYSTEM,
                NamePattern.parse(pattern)
                    .conditions(
                        "n.nspname",
                        "o." + source.prefix() + "name",
                        DescribeCommands.visible(source.visibility(), "o.oid")),
                listing.order());
    catalog.print(catalog.query(sql).titled(listing.title()));
  }
}
