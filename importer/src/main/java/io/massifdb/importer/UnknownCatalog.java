package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds what the source's catalog holds in places that the import does not know, so that a version
/// of PostgreSQL that is newer than this program loses no property in silence.
///
/// A column's default is taken to be NULL, or the value that most built-in objects have. In a
/// catalog without built-in objects it is false, zero or empty.
final class UnknownCatalog {
  private static final int FIRST_USER_OID = 16384;
  private static final int ROWS_NAMED = 5;
  private static final String ALL_COLUMNS = "*";

  /// Only a superuser may read `pg_authid`, and everybody this view of it.
  private static final String ROLES = "pg_roles";

  private static final String COLUMNS =
      """
      SELECT relname, attname, atttypid::regtype, has_column_privilege(c.oid, attnum, 'SELECT')
      FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
      WHERE relnamespace = 'pg_catalog'::regnamespace AND (relkind = 'r' OR relname = 'pg_roles')
      ORDER BY 1, attnum\
      """;

  private final Server source;
  private final Report report;

  private record Column(String name, String type, boolean readable) {}

  private UnknownCatalog(Server source, Report report) {
    this.source = source;
    this.report = report;
  }

  static void check(Server source, Report report) throws ImportException {
    Map<String, List<Column>> catalogs = new LinkedHashMap<>();
    for (List<String> row : source.rows(COLUMNS)) {
      catalogs
          .computeIfAbsent(row.get(0), _ -> new ArrayList<>())
          .add(new Column(row.get(1), row.get(2), row.get(3).equals("t")));
    }
    catalogs.remove(Globals.seesPasswords(source) ? ROLES : "pg_authid");
    Map<String, Set<String>> known = known();
    UnknownCatalog check = new UnknownCatalog(source, report);
    for (Map.Entry<String, List<Column>> catalog : catalogs.entrySet()) {
      Set<String> names = known.get(catalog.getKey());
      if (names == null) {
        check.unknownTable(catalog.getKey(), catalog.getValue());
      } else if (!names.contains(ALL_COLUMNS)) {
        for (Column column : catalog.getValue()) {
          if (!names.contains(column.name())) {
            check.unknownColumn(catalog.getKey(), catalog.getValue(), column);
          }
        }
      }
    }
  }

  private void unknownTable(String catalog, List<Column> columns) throws ImportException {
    String table = "pg_catalog." + Sql.name(catalog);
    boolean used =
        columns.stream().allMatch(Column::readable)
            ? source.holds(
                "EXISTS (SELECT FROM %s x WHERE %s)".formatted(table, isImported(catalog, columns)))
            : source.holds("pg_relation_size(%s) > 0".formatted(Sql.literal(table)));
    if (used) {
      report.block(
          "the source's catalog %s has rows, and the import does not know what they mean"
              .formatted(catalog));
    }
  }

  private void unknownColumn(String catalog, List<Column> columns, Column column)
      throws ImportException {
    String place = catalog + "." + column.name();
    if (!columns.stream().allMatch(Column::readable)) {
      report.block(
          "the import does not know the source's %s, and only a superuser can see whether it is used"
              .formatted(place));
      return;
    }
    for (List<String> row :
        source.rows(
            """
            WITH usual AS (SELECT mode() WITHIN GROUP (ORDER BY %1$s) AS value, count(*) AS built_in
              FROM %2$s x WHERE NOT (%3$s))
            SELECT %4$s, left(%1$s, 60), count(*) OVER () FROM %2$s x, usual
            WHERE %5$s AND %1$s IS NOT NULL AND CASE built_in
              WHEN 0 THEN %1$s NOT IN ('false', '0', '', '{}') ELSE %1$s IS DISTINCT FROM usual.value END
            ORDER BY 1 LIMIT %6$s\
            """
                .formatted(
                    "x." + Sql.name(column.name()) + "::text",
                    "pg_catalog." + Sql.name(catalog),
                    isOfUser(catalog, columns),
                    description(columns),
                    isImported(catalog, columns),
                    ROWS_NAMED))) {
      report.block(
          "%s has a property that the import does not know: %s is %s%s"
              .formatted(
                  row.get(0),
                  place,
                  Sql.literal(row.get(1)),
                  Long.parseLong(row.get(2)) > ROWS_NAMED ? " (one of " + row.get(2) + ")" : ""));
    }
  }

  /// An array of the oids that the row `x` holds.
  private static String oids(List<Column> columns) {
    return columns.stream()
        .filter(it -> it.type().matches("oid|reg[a-z]+"))
        .map(it -> "x." + Sql.name(it.name()) + "::oid")
        .collect(Collectors.joining(", ", "ARRAY[", "]::oid[]"));
  }

  /// The templates among the databases have the options that a user gave to `initdb`.
  private static String isOfUser(String catalog, List<Column> columns) {
    return catalog.equals("pg_database")
        ? "true"
        : "(cardinality(%1$s) = 0 OR (%2$s <= ANY (%1$s)) IS TRUE)"
            .formatted(oids(columns), FIRST_USER_OID);
  }

  /// Temporary objects and those of extensions are not copied either.
  private String isImported(String catalog, List<Column> columns) {
    if (catalog.equals("pg_database")) {
      return "datname = current_database()";
    }
    return """
    %s AND NOT EXISTS (SELECT FROM unnest(%s) o (id) WHERE id >= %s AND id IN (
      SELECT n.oid FROM pg_namespace n WHERE NOT (%s)
      UNION ALL SELECT oid FROM pg_class WHERE relpersistence = 't'
      UNION ALL SELECT objid FROM pg_depend WHERE deptype = 'e' AND classid = 'pg_class'::regclass
      UNION ALL (%s)))\
    """
        .formatted(
            isOfUser(catalog, columns),
            oids(columns),
            FIRST_USER_OID,
            source.scope().schemas(),
            source.scope().leftOutRelations());
  }

  /// An expression that names the object of the row `x` by its name, its table or its oids.
  private static String description(List<Column> columns) {
    List<String> parts = new ArrayList<>();
    columns.stream()
        .filter(it -> it.type().equals("name"))
        .findFirst()
        .ifPresent(it -> parts.add("quote_ident(x.%s)".formatted(Sql.name(it.name()))));
    columns.stream()
        .filter(it -> it.type().equals("oid") && it.name().endsWith("relid"))
        .findFirst()
        .ifPresent(it -> parts.add("nullif(x.%s, 0)::regclass".formatted(Sql.name(it.name()))));
    return parts.isEmpty()
        ? "'the object with the oids ' || " + oids(columns) + "::text"
        : "concat_ws(' of ', " + String.join(", ", parts) + ")";
  }

  private static Map<String, Set<String>> known() {
    Map<String, Set<String>> known = new HashMap<>();
    try (InputStream list = UnknownCatalog.class.getResourceAsStream("known-catalog.txt")) {
      new String(Objects.requireNonNull(list).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" ", -1)))
          .forEach(words -> known.put(words.getFirst(), Set.copyOf(words)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return known;
  }
}
