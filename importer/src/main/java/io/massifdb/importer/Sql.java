package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/// Puts users' text into SQL.
public final class Sql {
  /// The condition that the schema `n` belongs to the application.
  static final String USER_SCHEMA = "n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'";

  /// The relations `c` of the application, as the end of a query that may add conditions.
  static final String USER_RELATIONS =
      " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE "
          + USER_SCHEMA
          + " AND NOT EXISTS (SELECT FROM pg_depend e WHERE e.classid = 'pg_class'::regclass"
          + " AND e.objid = c.oid AND e.deptype = 'e')";

  private static final int ITEMS_OF_A_STATEMENT = 200;

  private static final Pattern CAPITAL = Pattern.compile("[A-Z]+");

  private Sql() {}

  static String name(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /// The name that a token stands for. PostgreSQL folds only ASCII letters.
  static String value(SqlToken name) {
    return name.text().startsWith("\"")
        ? name.value()
        : CAPITAL.matcher(name.text()).replaceAll(it -> it.group().toLowerCase(Locale.ROOT));
  }

  /// Every session of the import has `standard_conforming_strings` on.
  public static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /// Cuts a list into parts that are small enough for one statement.
  public static <T> List<List<T>> batches(List<T> items) {
    return items.stream().gather(Gatherers.windowFixed(ITEMS_OF_A_STATEMENT)).toList();
  }
}
