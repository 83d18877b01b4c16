package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares `pg_catalog` and `information_schema` with those of PostgreSQL, at each version that a
/// cluster can report. Each test fails unless the differences are exactly those that a file in
/// `resources/catalog` lists with a reason.
@Tag("slow")
@ParameterizedClass
@EnumSource(PostgresVersion.class)
class CatalogComparisonTest {
  private static final Path FOLDER = Path.of("src/test/resources/catalog");
  private static final List<String> ROLES = List.of("massif", "deputy", "clerk", "stranger");
  private static final Pattern USERS_SCHEMA = Pattern.compile("[(,](shop|vault|public)[,)]");
  private static final Pattern ROUTINE_ID = Pattern.compile("_(\\d{5,})\\b");

  private static @Nullable ThrowawayPostgres server;
  private static Connection postgres;
  private static EmbeddedCluster cluster;
  private static Connection massif;

  private final PostgresVersion version;

  CatalogComparisonTest(PostgresVersion version) {
    this.version = version;
  }

  @BeforeParameterizedClassInvocation
  static void createSchema(PostgresVersion version) throws IOException, SQLException {
    server = ThrowawayPostgres.start(version.major()).orElse(null);
    assumeTrue(server != null, "SKIPPED: needs PostgreSQL " + version);
    postgres =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + server.port() + "/massif", "massif", "");
    // PostgreSQL otherwise takes seconds for each read of element_types.
    run(postgres, "SET enable_nestloop = off", "SET jit = off");
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    massif = connect("massif");
    run(massif, version.statement());
    for (Connection connection : List.of(postgres, massif)) {
      run(connection, statements("schema.sql").toArray(String[]::new));
    }
  }

  private static Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/" + database, "massif", "");
  }

  @AfterParameterizedClassInvocation
  static void stop() throws SQLException {
    if (server != null) {
      try (ThrowawayPostgres _ = server;
          EmbeddedCluster _ = cluster;
          Connection _ = postgres) {
        massif.close();
      }
    }
  }

  @Test
  void relationsColumnsAndTypesAreThoseOfPostgres() throws IOException, SQLException {
    Map<String, String> theirs = shape(postgres);
    Map<String, String> ours = shape(massif);
    Set<String> names = new TreeSet<>(theirs.keySet());
    names.addAll(ours.keySet());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String relation = name.replaceFirst("^\\w+ (\\w+\\.\\w+).*", "relation $1");
      // A relation that one side lacks counts once, and not again for its columns and its type.
      boolean implied =
          !name.equals(relation) && theirs.containsKey(relation) != ours.containsKey(relation);
      if (!ours.containsKey(name)) {
        requireNotSupported(name);
      }
      String expected = theirs.getOrDefault(name, "absent");
      String found = ours.getOrDefault(name, "absent");
      if (!implied && !expected.equals(found)) {
        differences.add(
            name
                + ": "
                + (found.equals("absent")
                    ? "left out"
                    : expected.equals("absent") ? "added" : found + " for " + expected));
      }
    }
    assertThat(theirs).hasSizeGreaterThan(2000);
    assertThat(differences).containsExactlyInAnyOrderElementsOf(known("shape"));
  }

  private static Map<String, String> shape(Connection connection) throws IOException, SQLException {
    Map<String, String> shape = new TreeMap<>();
    for (String row : rows(connection, statements("shape.sql").getFirst())) {
      String[] fields = row.split("\\|", 2);
      shape.put(fields[0], fields[1]);
    }
    return shape;
  }

  private static void requireNotSupported(String missing) {
    String[] words = missing.split(" ", 2);
    List<String> uses =
        switch (words[0]) {
          case "relation" -> List.of("TABLE %s", "SELECT '%s'::regclass");
          case "type" ->
              List.of("SELECT NULL::%s", "SELECT '%s'::regtype", "CREATE TABLE t (a %s[])");
          default -> List.of();
        };
    for (String use : uses) {
      for (String name : List.of(words[1], words[1].replace("pg_catalog.", ""))) {
        assertThatExceptionOfType(SQLException.class)
            .describedAs(use, name)
            .isThrownBy(() -> run(massif, use.formatted(name)))
            .matches(it -> "0A000".equals(it.getSQLState()), "has the SQLSTATE 0A000");
      }
    }
  }

  @Test
  void eachRoleSeesTheRowsThatPostgresShowsIt() throws IOException, SQLException {
    Set<String> seen = new TreeSet<>();
    List<String> differences = new ArrayList<>();
    for (String role : ROLES) {
      List<String> theirs = contents(postgres, role);
      List<String> ours = contents(massif, role);
      assertThat(theirs).hasSizeGreaterThan(100);
      List<String> lines = new ArrayList<>();
      for (String row : theirs) {
        if (!ours.remove(row)) {
          lines.add("- " + row);
        }
      }
      ours.forEach(row -> lines.add("+ " + row));
      lines.stream().filter(seen::add).forEach(line -> differences.add(role + " " + line));
    }
    assertThat(differences).containsExactlyInAnyOrderElementsOf(known("contents"));
  }

  /// The rows about the objects of `schema.sql`, without oids.
  private static List<String> contents(Connection connection, String role)
      throws IOException, SQLException {
    // MassifDB lists only the routines that users wrote: not those of extensions and range types.
    List<String> builtIn =
        rows(
            connection,
            "SELECT oid FROM pg_proc WHERE pronamespace = 'public'::regnamespace OR proname LIKE"
                + " 'span%'");
    // The views about foreign data and transforms are empty, so one role is enough for them.
    List<String> views =
        rows(
            postgres,
            """
            SELECT relname, bool_or(attname LIKE '%schema') FROM pg_class c JOIN pg_attribute ON attrelid = c.oid
            WHERE relnamespace = 'information_schema'::regnamespace AND relkind = 'v'
              AND ('ROLE' = 'massif' OR relname !~ 'foreign|mapping|options|transforms') GROUP BY 1
            """
                .replace("ROLE", role));
    List<String> found = new ArrayList<>();
    run(connection, "SET ROLE " + role);
    try {
      for (String view : views) {
        String name = view.substring(0, view.indexOf('|'));
        rows(connection, "SELECT v::text FROM information_schema." + name + " v").stream()
            .filter(row -> view.endsWith("|f") || USERS_SCHEMA.matcher(row).find())
            .filter(row ->
                ROUTINE_ID.matcher(row).results().noneMatch(id -> builtIn.contains(id.group(1))))
            .map(row ->
                ROUTINE_ID
                    .matcher(row.replaceAll("\\d+_\\d+_(\\d+_not_null)", "$1"))
                    .replaceAll(""))
            .forEach(row -> found.add(name + row.replace('\n', ' ')));
      }
      for (String query : statements("contents.sql")) {
        String name = query.replaceFirst("(?s).* FROM (pg_\\w+).*", "$1");
        rows(connection, query).forEach(row -> found.add(name + row));
      }
    } finally {
      run(connection, "RESET ROLE");
    }
    return found;
  }

  @Test
  void everyOidFindsItsRow() throws IOException, SQLException {
    String keys =
        """
        SELECT fktable, array_to_string(fkcols, ','), pktable, array_to_string(pkcols, ','), is_array, is_opt
        FROM pg_get_catalog_foreign_keys() WHERE 'pg_statistic' NOT IN (fktable::text, pktable::text)
        """;
    List<String> references = rows(postgres, keys);
    assertThat(rows(massif, keys)).hasSizeGreaterThan(200).containsExactlyElementsOf(references);
    List<String> broken = new ArrayList<>();
    Map<String, Boolean> filled = new TreeMap<>();
    for (String reference : references) {
      String[] fields = reference.split("\\|", -1);
      if (!filled.containsKey(fields[0])) {
        filled.put(fields[0], !rows(massif, "SELECT FROM " + fields[0] + " LIMIT 1").isEmpty());
      }
      if (filled.get(fields[0]) && !rows(massif, dangling(fields)).isEmpty()) {
        broken.add(fields[0] + "(" + fields[1] + ")");
      }
    }
    assertThat(broken).containsExactlyInAnyOrderElementsOf(known("references"));
  }

  /// The query for the values that refer to no row.
  private static String dangling(String[] reference) {
    String[] from = reference[1].split(",", -1);
    String[] to = reference[3].split(",", -1);
    int last = from.length - 1;
    from[last] = reference[4].equals("t") ? "unnest(" + from[last] + ")" : from[last];
    String values =
        IntStream.rangeClosed(0, last)
            .mapToObj(i -> from[i] + " AS c" + i)
            .collect(Collectors.joining(", "));
    String given =
        IntStream.rangeClosed(0, last)
            .mapToObj(i -> "c" + i + (reference[5].equals("t") ? " <> 0" : " IS NOT NULL"))
            .collect(Collectors.joining(" AND "));
    String equal =
        IntStream.rangeClosed(0, last)
            .mapToObj(i -> "p." + to[i] + " = c" + i)
            .collect(Collectors.joining(" AND "));
    return "SELECT * FROM (SELECT %s FROM %s) f WHERE %s AND NOT EXISTS (SELECT FROM %s p WHERE %s)"
        .formatted(values, reference[0], given, reference[2], equal);
  }

  @Test
  void temporaryTablesOfOtherSessionsAreHidden() throws SQLException {
    String query =
        """
        SELECT pg_is_other_temp_schema(relnamespace),
          (SELECT count(*) FROM information_schema.tables WHERE table_name = relname),
          (SELECT count(*) FROM information_schema.columns WHERE table_name = relname),
          (SELECT count(*) FROM information_schema.key_column_usage WHERE table_name = relname)
        FROM pg_class WHERE relname = 'scratch'
        """;
    run(massif, "CREATE DATABASE sessions");
    try (Connection own = connect("sessions");
        Connection other = connect("sessions")) {
      run(own, "CREATE TEMPORARY TABLE scratch (a int PRIMARY KEY)");
      assertThat(rows(own, query)).containsExactly("f|1|1|1");
      assertThat(rows(other, query)).containsExactly("t|0|0|0");
    }
  }

  private static List<String> statements(String file) throws IOException {
    return List.of(Files.readString(FOLDER.resolve(file)).split(";\n"));
  }

  /// Each paragraph of the file is a reason, as a comment, and the differences that it explains. A
  /// line that begins with `15: ` or `18: ` holds at that version only.
  private List<String> known(String kind) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String paragraph :
        Files.readString(FOLDER.resolve(kind + "-differences.txt")).split("\n\n", -1)) {
      assertThat(paragraph).startsWith("# ");
      paragraph
          .lines()
          .filter(it -> !it.startsWith("# "))
          .map(it -> it.replaceFirst("^" + version + ": ", ""))
          .filter(it -> !it.matches("\\d+: .*"))
          .forEach(lines::add);
    }
    return lines;
  }
}
