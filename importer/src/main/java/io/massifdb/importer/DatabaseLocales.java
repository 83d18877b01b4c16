package io.massifdb.importer;

import java.util.List;

/// Carries the order of the source's text to the target.
final class DatabaseLocales {
  static final String OF_CODE_POINTS = "'^(C|POSIX|C\\.utf-?8|PG_UNICODE_FAST)$'";

  /// Gives the options of CREATE DATABASE, and whether they order by code point. The columns of
  /// locales have other names in other versions of PostgreSQL.
  private static final String OPTIONS =
      """
      SELECT CASE WHEN provider = 'i' THEN format('LOCALE_PROVIDER icu ICU_LOCALE %%L', locale)
          WHEN locale !~* %1$s THEN format('LC_COLLATE %%L', locale)
          WHEN locale = 'PG_UNICODE_FAST' THEN format('LOCALE_PROVIDER builtin LOCALE %%L', locale)
          WHEN CASE provider WHEN 'b' THEN locale ELSE datctype END IN ('C', 'POSIX')
            THEN 'LOCALE ''C'''
          ELSE 'LOCALE ''C.UTF-8''' END,
        provider IS DISTINCT FROM 'i' AND locale ~* %1$s
      FROM (SELECT d ->> 'datlocprovider' AS provider, datctype::text,
          coalesce(d ->> 'datlocale', d ->> 'daticulocale', d ->> 'datcollate') AS locale
        FROM pg_database x, to_jsonb(x) d WHERE datname = current_database()) own\
      """
          .formatted(OF_CODE_POINTS);

  private record Declared(String options, boolean byCodePoints) {}

  private DatabaseLocales() {}

  private static Declared of(Server server) throws ImportException {
    List<String> row = server.rows(OPTIONS).getFirst();
    return new Declared(row.get(0), row.get(1).equals("t"));
  }

  /// Returns the statement that creates a database with the source's order.
  static String create(String database, Server source) throws ImportException {
    return "CREATE DATABASE " + Sql.name(database) + " " + of(source).options();
  }

  /// A database that exists keeps its order. Another locale may be a deliberate substitute for one
  /// that ICU does not know by its name.
  static void check(Servers servers, Report report) throws ImportException {
    if (!servers.targetExists()) {
      return;
    }
    Declared wanted = of(servers.source());
    Declared present = of(servers.target());
    String finding =
        "the source has %s, and the target's database %s has %s"
            .formatted(wanted.options(), Sql.name(servers.target().database()), present.options());
    if (wanted.byCodePoints() != present.byCodePoints()) {
      report.block(
          finding + ", so text would sort differently; drop it, or name a new one with -d");
    } else if (!wanted.equals(present)) {
      report.warn(finding);
    }
  }
}
