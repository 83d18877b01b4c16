package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Makes the statements of any version of `pg_dump` right for the target.
final class DumpCorrections {
  /// A dump holds only how `public` differs from that of a new database of its own version, and
  /// version 14 neither its owner nor the right of everybody to create objects there.
  private static final Pattern ABOUT_PUBLIC =
      Pattern.compile(
          "(?:(?:GRANT|REVOKE) [A-Z, ]+ ON|ALTER|COMMENT ON) SCHEMA public .*", Pattern.DOTALL);

  private static final String NAME = "(?:\"[^\"]*+\")++|[^\\s\".(]++";

  /// The groups are what precedes the word ALL and what follows it.
  private static final Pattern ALL_ON_TABLES =
      Pattern.compile(
          "((?:ALTER DEFAULT PRIVILEGES FOR ROLE (?:%1$s) (?:IN SCHEMA (?:%1$s) )?)?(?:GRANT|REVOKE) )ALL( +ON TABLES? .*)"
              .formatted(NAME),
          Pattern.DOTALL);

  private static final int MAINTAIN_SINCE = 17;

  private DumpCorrections() {}

  static List<String> apply(List<String> statements, Server source) throws ImportException {
    Set<String> extensions =
        source.scope().of(Scope.Kind.EXTENSION).stream()
            .map(Scope.Exclusion::name)
            .collect(Collectors.toSet());
    Set<List<String>> members = membersOfLeftOutExtensions(source);
    String all =
        "SELECT,INSERT,UPDATE,DELETE,TRUNCATE,REFERENCES,TRIGGER"
            + (source.majorVersion() >= MAINTAIN_SINCE ? ",MAINTAIN" : "");
    List<String> corrected = publicSchema(source);
    for (String statement : statements) {
      if (!ABOUT_PUBLIC.matcher(statement).matches()
          && (extensions.isEmpty() || !belongsTo(extensions, members, statement))) {
        corrected.add(withAllSpelledOut(statement, all));
      }
    }
    return corrected;
  }

  private static List<String> publicSchema(Server source) throws ImportException {
    List<List<String>> schema =
        source.rows(
            "SELECT pg_get_userbyid(nspowner), quote_nullable(obj_description(oid, 'pg_namespace'))"
                + " FROM pg_namespace WHERE nspname = 'public'");
    if (schema.isEmpty()) {
      return new ArrayList<>(List.of("DROP SCHEMA IF EXISTS public"));
    }
    String owner = schema.getFirst().get(0);
    List<String> statements =
        new ArrayList<>(
            List.of(
                "CREATE SCHEMA IF NOT EXISTS public",
                "ALTER SCHEMA public OWNER TO " + Sql.name(owner),
                "COMMENT ON SCHEMA public IS " + schema.getFirst().get(1),
                "REVOKE ALL ON SCHEMA public FROM PUBLIC, " + Sql.name(owner)));
    for (List<String> row :
        source.rows(
            """
            SELECT pg_get_userbyid(grantor), format('GRANT %s ON SCHEMA public TO %s%s', privilege_type,
              CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END,
              CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
            FROM pg_namespace, aclexplode(coalesce(nspacl, acldefault('n', nspowner))) WITH ORDINALITY
            WHERE nspname = 'public' ORDER BY grantor <> nspowner, ordinality\
            """)) {
      statements.addAll(
          row.get(0).equals(owner)
              ? List.of(row.get(1))
              : List.of(
                  "SET SESSION AUTHORIZATION " + Sql.name(row.get(0)),
                  row.get(1),
                  "RESET SESSION AUTHORIZATION"));
    }
    return statements;
  }

  /// The schemas and names of their objects, unless another object has the name too.
  private static Set<List<String>> membersOfLeftOutExtensions(Server source)
      throws ImportException {
    return Set.copyOf(
        source.rows(
            """
            SELECT nspname, name FROM (
              SELECT tableoid, oid, pronamespace, proname FROM pg_proc
              UNION ALL SELECT tableoid, oid, relnamespace, relname FROM pg_class
              UNION ALL SELECT tableoid, oid, typnamespace, typname FROM pg_type WHERE typrelid = 0
              ) o (catalog, id, home, name)
              JOIN pg_namespace n ON n.oid = home
              LEFT JOIN pg_depend ON classid = catalog AND objid = id AND deptype = 'e'
                AND refobjid IN (SELECT oid FROM pg_extension WHERE extname%s)
            GROUP BY 1, 2 HAVING bool_and(objid IS NOT NULL)\
            """
                .formatted(source.scope().isAmong(Scope.Kind.EXTENSION))));
  }

  /// `pg_dump` can leave out an extension only since version 17.
  private static boolean belongsTo(
      Set<String> extensions, Set<List<String>> members, String statement) {
    List<SqlToken> tokens = SqlToken.all(statement);
    for (String start : List.of("CREATE EXTENSION IF NOT EXISTS ", "COMMENT ON EXTENSION ")) {
      if (statement.startsWith(start)) {
        return extensions.contains(Sql.value(tokens.get(SqlToken.all(start).size())));
      }
    }
    if (statement.startsWith("GRANT ") || statement.startsWith("REVOKE ")) {
      for (int i = 1; i + 1 < tokens.size(); i++) {
        if (tokens.get(i).is(".")) {
          return members.contains(
              List.of(Sql.value(tokens.get(i - 1)), Sql.value(tokens.get(i + 1))));
        }
      }
    }
    return false;
  }

  /// ALL includes MAINTAIN at a source from version 17 on and at the target, so it is replaced by
  /// what it means at the source.
  private static String withAllSpelledOut(String statement, String all) {
    Matcher parts = ALL_ON_TABLES.matcher(statement);
    return parts.matches() ? parts.group(1) + all + parts.group(2) : statement;
  }
}
