package io.massifdb.sqltests.postgresql;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Writes the lists of PostgreSQL's functions, operators and casts from a running server.
final class RecordedSignatures {
  static final Path CASTS = Path.of("src/test/resources/signatures/postgres-casts.txt");

  private static final Path LISTING =
      Path.of("../../expression/src/main/resources/io/massifdb/expression/registry");

  private RecordedSignatures() {}

  static void record(Connection postgres) throws SQLException, IOException {
    write(
        LISTING.resolve("postgres-functions.txt"),
        "Functions of PostgreSQL 15: oid, name, argument types, result, volatility, strict, set,"
            + " kind, variadic type, operators and functions with the same code, parameter names,"
            + " modes and types, defaults.",
        postgres,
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
        """);
    write(
        LISTING.resolve("postgres-operators.txt"),
        "Operators of PostgreSQL 15: oid, name, left, right, result, commutator, negator, can hash,"
            + " can merge, function.",
        postgres,
        """
        SELECT concat_ws(E'\\t', oid, oprname, oprleft, oprright, oprresult, oprcom, oprnegate,
          oprcanhash, oprcanmerge, oprcode::oid)
        FROM pg_operator ORDER BY oid
        """);
    write(
        CASTS,
        "Casts of PostgreSQL 15: source, target, context.",
        postgres,
        "SELECT concat_ws(E'\\t', castsource, casttarget, castcontext) FROM pg_cast ORDER BY oid");
  }

  private static void write(Path file, String heading, Connection postgres, String query)
      throws SQLException, IOException {
    List<String> lines = new ArrayList<>(TestCluster.rows(postgres, query));
    lines.addFirst("# " + heading);
    Files.write(file, lines);
  }
}
