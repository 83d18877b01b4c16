package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.PostgresSignature;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Compares functions, operators and casts with the recorded lists of PostgreSQL 15 and 18, both as
/// the catalog of each version shows them and as statements resolve them. The differences must be
/// exactly those of `known-differences.txt`, and whatever is left out must give 0A000.
///
/// `-Dmassif.record=true` records the lists again, for the next run. `-Dmassif.corpus.accept=true`
/// removes the differences that are gone from the file, and appends new ones, which need a reason.
@Tag("slow")
final class SignaturesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final Path KNOWN = Path.of("src/test/resources/signatures/known-differences.txt");
  private static final String NO_REASON = "# (give a reason)";

  /// No statement can give or take a value of these: `internal`, triggers and handlers.
  private static final Set<Long> UNCALLABLE =
      Set.of(2281L, 2279L, 3838L, 2280L, 3115L, 325L, 269L, 3310L);

  private static final Set<String> ORDERED_SET =
      Set.of(
          "percentile_cont",
          "percentile_disc",
          "mode",
          "rank",
          "dense_rank",
          "percent_rank",
          "cume_dist");

  private final Set<String> differences = new TreeSet<>();
  private final List<String> failures = new ArrayList<>();

  @Test
  void signaturesDifferOnlyAsListed() throws SQLException, IOException {
    if (Boolean.getBoolean("massif.record")) {
      record();
      return;
    }
    Map<String, List<PostgresVersion>> versions = new HashMap<>();
    try (Connection connection = CLUSTER.connect(0)) {
      TestCluster.run(connection, "CREATE TYPE label AS ENUM ('a')", "CREATE TYPE pair AS (a int)");
      for (PostgresVersion version : PostgresVersion.values()) {
        TestCluster.run(connection, version.statement());
        compareFunctions(connection, version);
        compareOperators(connection);
        compareCasts(connection, version);
        differences.forEach(
            it -> versions.computeIfAbsent(it, _ -> new ArrayList<>()).add(version));
        differences.clear();
      }
    }
    versions.forEach((difference, where) ->
        differences.add(where.size() == 1 ? difference + " @" + where.getFirst() : difference));
    if (Boolean.getBoolean("massif.corpus.accept")) {
      accept();
    }
    List<String> known = Files.readAllLines(KNOWN);
    assertThat(failures).isEmpty();
    assertThat(known).doesNotContain(NO_REASON);
    assertThat(differences)
        .containsExactlyInAnyOrderElementsOf(known.stream().filter(it -> !isReason(it)).toList());
  }

  private static void record() throws SQLException, IOException {
    try (ThrowawayPostgres older = ThrowawayPostgres.start(15).orElseThrow();
        ThrowawayPostgres newer = ThrowawayPostgres.start(18).orElseThrow();
        Connection of15 = connect(older);
        Connection of18 = connect(newer)) {
      RecordedSignatures.record(of15, of18);
    }
  }

  private static Connection connect(ThrowawayPostgres postgres) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres", "massif", "");
  }

  private static boolean isReason(String line) {
    return line.isEmpty() || line.startsWith("# ");
  }

  private void accept() throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(KNOWN));
    lines.removeIf(it -> !isReason(it) && !differences.contains(it));
    List<String> added = differences.stream().filter(it -> !lines.contains(it)).toList();
    if (!added.isEmpty()) {
      lines.addAll(List.of("", NO_REASON));
      lines.addAll(added);
    }
    Files.write(KNOWN, lines);
  }

  // ---- functions

  private void compareFunctions(Connection connection, PostgresVersion version)
      throws SQLException {
    Map<String, List<String>> shown = new HashMap<>();
    for (String row :
        TestCluster.rows(
            connection,
            """
            SELECT proname, proargtypes::text, prorettype, provolatile, proisstrict, proretset,
              prokind, provariadic, pronargdefaults, coalesce(array_to_string(proargnames, ' '), ''),
              coalesce(proargdefaults::text, '')
            FROM pg_proc WHERE pronamespace = 'pg_catalog'::regnamespace
            """)) {
      List<String> fields = List.of(row.split("\\|", -1));
      shown.put(fields.get(0) + "(" + fields.get(1), fields);
    }
    for (PostgresSignature function : PostgresListing.functions(version)) {
      List<String> row = shown.remove(function.name() + "(" + joined(function.arguments()));
      if (!UNCALLABLE.contains(function.result())
          && function.arguments().stream().noneMatch(UNCALLABLE::contains)
          && function.types() != null) {
        String name = function.name() + names(function.arguments());
        String outcome = describe(connection, call(function), function.result());
        compare(name, row != null, outcome);
        if (row != null && !outcome.equals("0A000")) {
          compareRow(name, function, row);
        }
      }
    }
    shown.values().stream()
        .map(List::getFirst)
        .filter(name -> !name.startsWith("massif_") && !name.startsWith("_pg_"))
        .forEach(name -> differences.add(name + ": has a signature of its own"));
  }

  private void compare(String name, boolean shown, String outcome) {
    if (outcome.equals("0A000")) {
      differences.add(name + (shown ? ": only listed" : ": left out"));
    } else if (outcome.startsWith("returns ")) {
      differences.add(name + ": " + outcome);
    } else if (!outcome.isEmpty()) {
      failures.add(name + ": " + outcome);
    } else if (!shown) {
      failures.add(name + " works, but the catalog does not show it");
    }
  }

  private void compareRow(String name, PostgresSignature function, List<String> row) {
    List<String> columns =
        List.of(
            "prorettype",
            "provolatile",
            "proisstrict",
            "proretset",
            "prokind",
            "provariadic",
            "pronargdefaults",
            "proargnames",
            "proargdefaults");
    List<Object> expected =
        List.of(
            function.result(),
            function.volatility(),
            function.strict() ? "t" : "f",
            function.returnsSet() ? "t" : "f",
            function.kind(),
            function.variadic(),
            function.optional(),
            parameters(function, Parameter::name, " ").strip(),
            parameters(function, Parameter::defaultSql, ", "));
    for (int i = 0; i < columns.size(); i++) {
      if (!row.get(i + 2).strip().equals(expected.get(i).toString())) {
        differences.add(
            "%s: %s is %s, not %s"
                .formatted(name, columns.get(i), row.get(i + 2), expected.get(i)));
      }
    }
  }

  private static String parameters(
      PostgresSignature function, Function<Parameter, String> part, String separator) {
    return function.parameters().stream()
        .map(part)
        .filter(Objects::nonNull)
        .collect(Collectors.joining(separator));
  }

  /// A query that calls the function, without the arguments that have defaults.
  private static String call(PostgresSignature function) {
    List<SqlType> types = Objects.requireNonNull(function.types());
    List<String> values = new ArrayList<>();
    for (SqlType type : types.subList(0, types.size() - function.optional())) {
      values.add(
          function.name().contains("_populate_") && values.isEmpty() ? "NULL::pair" : value(type));
    }
    String name = "pg_catalog." + Quoting.identifier(function.name());
    if (function.name().matches("jsonb?_to_record(set)?")) {
      return "SELECT t FROM %s(%s) AS t (a int)".formatted(name, values.getFirst());
    }
    if (function.kind().equals("a") && ORDERED_SET.contains(function.name())) {
      String key = function.variadic() == 0 ? values.removeLast() : values.getLast();
      return "SELECT %s(%s) WITHIN GROUP (ORDER BY %s)"
          .formatted(name, String.join(", ", values), key);
    }
    return "SELECT %s(%s)%s"
        .formatted(
            name,
            values.isEmpty() && function.kind().equals("a") ? "*" : String.join(", ", values),
            function.kind().equals("w") ? " OVER ()" : "");
  }

  private static String value(SqlType type) {
    return switch (type.kind()) {
      case ANYENUM -> "NULL::label";
      case RECORD -> "NULL::pair";
      case UNKNOWN -> "NULL";
      default -> "NULL::" + Quoting.identifier(name(Polymorphism.sample(type).oid()));
    };
  }

  /// Returns an empty text if the query is valid and has the expected type.
  private static String describe(Connection connection, String query, long expected) {
    try (PreparedStatement statement = connection.prepareStatement(query.replace("?", "??"))) {
      String found = statement.getMetaData().getColumnTypeName(1);
      SqlType type = SqlType.fromOid((int) expected, -1);
      boolean same =
          type != null
              && (found.endsWith("label")
                  || query.contains("_populate_")
                  || found.equals(name(Polymorphism.sample(type).oid())));
      return same ? "" : "returns " + found;
    } catch (SQLException e) {
      return e.getSQLState().equals("0A000") ? "0A000" : query + ": " + e.getMessage();
    }
  }

  // ---- operators and casts

  private void compareOperators(Connection connection) throws SQLException {
    Set<String> shown =
        new HashSet<>(
            TestCluster.rows(
                connection,
                "SELECT oprname, oprleft, oprright, oprresult FROM pg_operator"
                    + " WHERE oprnamespace = 'pg_catalog'::regnamespace"));
    for (PostgresListing.Operator it : PostgresListing.operators()) {
      boolean isShown =
          shown.remove(it.name() + "|" + it.left() + "|" + it.right() + "|" + it.result());
      if (it.operands().stream().allMatch(SignaturesTest::isKnown)) {
        String query =
            "SELECT %s %s %s"
                .formatted(
                    it.left() == 0 ? "" : value(type(it.left())),
                    it.name(),
                    value(type(it.right())));
        compare(
            "operator " + it.name() + names(it.operands()),
            isShown,
            describe(connection, query, it.result()));
      }
    }
    for (String row : shown) {
      String[] fields = row.split("\\|(?=\\d)", -1);
      List<Long> operands = List.of(Long.valueOf(fields[1]), Long.valueOf(fields[2]));
      differences.add("operator " + fields[0] + names(operands) + ": not in PostgreSQL");
    }
  }

  private void compareCasts(Connection connection, PostgresVersion version)
      throws SQLException, IOException {
    Set<String> shown =
        new HashSet<>(
            TestCluster.rows(
                connection, "SELECT castsource, casttarget, castcontext FROM pg_cast"));
    Set<List<Long>> listed = new HashSet<>();
    List<String> lines = new ArrayList<>(Files.readAllLines(RecordedSignatures.CASTS));
    if (version.isAtLeast(PostgresVersion.V18)) {
      lines.addAll(Files.readAllLines(RecordedSignatures.CASTS_OF_18));
    }
    for (String line : lines) {
      String[] fields = line.split("\t", -1);
      if (isReason(line)
          || !isKnown(Long.parseLong(fields[0]))
          || !isKnown(Long.parseLong(fields[1]))) {
        continue;
      }
      SqlType from = type(Long.parseLong(fields[0]));
      SqlType to = type(Long.parseLong(fields[1]));
      List<Long> pair = List.of((long) from.oid(), (long) to.oid());
      listed.add(pair);
      String query = "SELECT " + value(from) + "::" + Quoting.identifier(name(to.oid()));
      compare(
          "cast" + names(pair),
          shown.remove(line.replace('\t', '|')),
          describe(connection, query, to.oid()));
      Casts.Context context = Casts.context(from, to);
      if (context != null && !context.name().regionMatches(true, 0, fields[2], 0, 1)) {
        differences.add("cast" + names(pair) + ": is " + context);
      }
    }
    shown.forEach(row -> differences.add("cast " + row + ": listed, but not in PostgreSQL"));
    for (TypeKind from : TypeKind.values()) {
      for (TypeKind to : TypeKind.values()) {
        List<Long> pair = List.of((long) from.oid(), (long) to.oid());
        if (pair.stream().allMatch(oid -> oid > 0 && oid < 8000)
            && !listed.contains(pair)
            && Casts.listed(SqlType.of(from), SqlType.of(to)) != null) {
          differences.add("cast" + names(pair) + ": not in PostgreSQL");
        }
      }
    }
  }

  private static boolean isKnown(long oid) {
    return SqlType.fromOid((int) oid, -1) != null;
  }

  private static SqlType type(long oid) {
    return Objects.requireNonNull(SqlType.fromOid((int) oid, -1));
  }

  /// `pg_type.typname`.
  private static String name(long oid) {
    SqlType type = type(oid);
    return type.isArray() ? "_" + name(type.elementType().oid()) : type.kind().catalogName();
  }

  private static String names(List<Long> oids) {
    return oids.stream()
        .filter(oid -> oid != 0)
        .map(SignaturesTest::name)
        .collect(Collectors.joining(",", "(", ")"));
  }

  private static String joined(List<Long> oids) {
    return oids.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }
}
