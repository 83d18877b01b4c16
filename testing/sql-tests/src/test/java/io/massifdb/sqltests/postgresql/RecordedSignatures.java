package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Writes the lists of PostgreSQL's functions, operators and casts from running servers.
final class RecordedSignatures {
  static final Path CASTS = Path.of("src/test/resources/signatures/postgres-casts.txt");

  static final Path CASTS_OF_18 = CASTS.resolveSibling("postgres-18-casts.txt");

  private static final Path LISTING =
      Path.of("../../expression/src/main/resources/io/massifdb/expression/registry");

  private static final String FUNCTIONS =
      """
      SELECT rtrim(format(E'%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s',
        oid, proname, proargtypes, prorettype, provolatile, proisstrict, proretset, prokind,
        nullif(provariadic, 0),
        (SELECT string_agg(DISTINCT name, ' ' ORDER BY name)
         FROM pg_proc s LEFT JOIN pg_operator o ON o.oprcode = s.oid,
           LATERAL (VALUES (o.oprname::text), (s.proname)) AS synonyms (name)
         WHERE s.proargtypes = p.proargtypes AND s.prorettype = p.prorettype
           AND name <> p.proname AND s.prokind = 'f'
           AND (s.oid = p.oid OR s.prosrc = p.prosrc AND s.prolang = 12)),
        array_to_string(proargnames, ' '), array_to_string(proargmodes, ' '),
        array_to_string(proallargtypes, ' '), pg_get_expr(proargdefaults, 0)), E'\\t')
      FROM pg_proc p WHERE oid < 10000 ORDER BY oid
      """;
  private static final String OPERATORS =
      """
      SELECT concat_ws(E'\\t', oid, oprname, oprleft, oprright, oprresult, oprcom, oprnegate,
        oprcanhash, oprcanmerge, oprcode::oid)
      FROM pg_operator ORDER BY oid
      """;
  private static final String CAST_PAIRS =
      "SELECT concat_ws(E'\\t', castsource, casttarget, castcontext) FROM pg_cast ORDER BY oid";

  private RecordedSignatures() {}

  static void record(Connection of15, Connection of18) throws SQLException, IOException {
    List<String> functions = TestCluster.rows(of15, FUNCTIONS);
    write(
        LISTING.resolve("postgres-functions.txt"),
        "Functions of PostgreSQL 15: oid, name, argument types, result, volatility, strict, set,"
            + " kind, variadic type, operators and functions with the same code, parameter names,"
            + " modes and types, defaults.",
        functions);
    write(
        LISTING.resolve("postgres-18-functions.txt"),
        "The rows of postgres-functions.txt that PostgreSQL 18 adds or changes. An oid alone stands"
            + " for a row that it lacks.",
        changes(functions, TestCluster.rows(of18, FUNCTIONS)));

    List<String> operators = TestCluster.rows(of15, OPERATORS);
    assertThat(TestCluster.rows(of18, OPERATORS)).isEqualTo(operators);
    write(
        LISTING.resolve("postgres-operators.txt"),
        "Operators of PostgreSQL 15: oid, name, left, right, result, commutator, negator, can hash,"
            + " can merge, function.",
        operators);

    List<String> casts = TestCluster.rows(of15, CAST_PAIRS);
    List<String> laterCasts = TestCluster.rows(of18, CAST_PAIRS);
    assertThat(laterCasts).containsAll(casts);
    write(CASTS, "Casts of PostgreSQL 15: source, target, context.", casts);
    write(CASTS_OF_18, "The casts that PostgreSQL 18 adds.", without(laterCasts, casts));
  }

  private static List<String> changes(List<String> before, List<String> after) {
    List<String> changes = new ArrayList<>(without(after, before));
    changes.addAll(without(oids(before), oids(after)));
    return changes;
  }

  private static List<String> oids(List<String> lines) {
    return Each.map(lines, it -> it.substring(0, it.indexOf('\t')));
  }

  private static List<String> without(List<String> lines, List<String> others) {
    Set<String> known = Set.copyOf(others);
    return Each.filter(lines, it -> !known.contains(it));
  }

  private static void write(Path file, String heading, List<String> rows) throws IOException {
    List<String> lines = new ArrayList<>(rows);
    lines.addFirst("# " + heading);
    Files.write(file, lines);
  }
}
