package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Lets every role of a source try every kind of access to every object and role, and undoes it.
final class RoleAbilities {
  static final String DENIED = "denied";

  private static final String ROLES =
      "SELECT oid::regrole::text FROM pg_roles WHERE rolname !~ '^pg_' AND NOT rolsuper ORDER BY 1";

  /// Privileges that need a second object to be used are asked for by their functions.
  private static final String ATTEMPTS =
      """
      SET search_path = '';
      WITH schemas AS (SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema)'),
      relations AS (SELECT oid, relkind, (SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0
          AND attidentity = '' AND attgenerated = '' ORDER BY attname <> 'name', attnum LIMIT 1) AS one
        FROM pg_class c WHERE relnamespace IN (TABLE schemas) AND relispopulated)
      SELECT format(attempt, oid::regclass, one) FROM relations JOIN (VALUES
        ('rpvm', 'SELECT count(*) FROM (SELECT * FROM %1$s LIMIT 1000) s'),
        ('rpvm', 'SELECT count(*) FROM (SELECT %2$I FROM %1$s LIMIT 1000) s'),
        ('rp', 'INSERT INTO %1$s (%2$I) SELECT NULL WHERE false'),
        ('rp', 'UPDATE %1$s SET %2$I = DEFAULT WHERE false'),
        ('rp', 'DELETE FROM %1$s WHERE false'),
        ('rp', 'TRUNCATE %1$s CASCADE'),
        ('rp', 'LOCK %1$s IN EXCLUSIVE MODE'),
        ('r', 'REINDEX TABLE %1$s'),
        ('rp', 'COMMENT ON TABLE %1$s IS NULL'),
        ('rpvm', 'SELECT has_table_privilege(%1$L, ''REFERENCES'')::text || has_table_privilege(%1$L, ''TRIGGER'')'
          || ' || has_table_privilege(%1$L, ''SELECT WITH GRANT OPTION'')'),
        ('m', 'REFRESH MATERIALIZED VIEW %1$s'),
        ('S', 'SELECT nextval(%1$L) IS NULL'),
        ('S', 'SELECT last_value IS NULL FROM %1$s'),
        ('S', 'SELECT has_sequence_privilege(%1$L, ''UPDATE'')')) a (kinds, attempt) ON strpos(kinds, relkind::text) > 0
      UNION ALL SELECT format(attempt, oid::regnamespace) FROM schemas, (VALUES
        ('CREATE SEQUENCE %1$s.attempt'),
        ('COMMENT ON SCHEMA %1$s IS NULL'),
        ('SELECT has_schema_privilege(%1$L::regnamespace, ''USAGE'')::text'
          || ' || has_schema_privilege(%1$L::regnamespace, ''CREATE WITH GRANT OPTION'')')) a (attempt)
      UNION ALL SELECT format('SELECT has_function_privilege(%L, ''EXECUTE'')', oid::regprocedure) FROM pg_proc
        WHERE pronamespace IN (TABLE schemas) AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
      UNION ALL SELECT format(attempt, oid::regrole) FROM pg_roles, (VALUES
        ('SET LOCAL ROLE %s'), ('GRANT %s TO mover'), ('ALTER ROLE %s CONNECTION LIMIT 5')) a (attempt)
        WHERE rolname !~ '^pg_' AND rolname <> 'mover' OR rolname = 'pg_read_all_data' AND attempt !~ '^ALTER'
      UNION ALL VALUES ('CREATE ROLE attempt'), ('CREATE SCHEMA attempt'), ('CREATE TEMPORARY TABLE attempt ()'),
        ('SET LOCAL session_replication_role = replica'),
        ('SELECT has_database_privilege(current_database(), ''CONNECT'')')\
      """;

  private final String database;
  private final List<String> roles;
  private final List<String> attempts;
  private final boolean rolesGrantThemselves;

  RoleAbilities(ImportSource source, String database) throws SQLException {
    this.database = database;
    roles = list(source, ROLES);
    attempts = list(source, ATTEMPTS);
    rolesGrantThemselves = source.sql(database, "SHOW server_version_num").startsWith("14");
  }

  /// Names may hold line breaks, so the rows are read one by one.
  private List<String> list(ImportSource source, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection session = ImportSource.connect(source.port(), database);
        Statement statement = session.createStatement()) {
      if (!statement.execute(query)) {
        statement.getMoreResults();
      }
      ResultSet rows = statement.getResultSet();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /// Returns the outcome of each attempt at the server with this port.
  Map<String, String> at(int port) throws SQLException {
    Map<String, String> outcomes = new LinkedHashMap<>();
    for (String role : roles) {
      try (Connection session = ImportSource.connect(port, database);
          Statement statement = session.createStatement()) {
        statement.execute("SET search_path = ''; SET SESSION AUTHORIZATION " + role);
        for (String attempt : attempts) {
          // PostgreSQL 15 took this right away, as the manual of the import says.
          if (!(rolesGrantThemselves && attempt.equals("GRANT " + role + " TO mover"))) {
            outcomes.put(role + ": " + attempt, outcome(statement, attempt));
          }
        }
      }
    }
    return outcomes;
  }

  private static String outcome(Statement statement, String attempt) throws SQLException {
    statement.execute("BEGIN");
    try {
      if (!statement.execute(attempt)) {
        return "allowed";
      }
      ResultSet rows = statement.getResultSet();
      return rows.next() ? "allowed: " + rows.getString(1) : "allowed";
    } catch (SQLException e) {
      // PostgreSQL raises an internal error if the user does not inherit its admin option.
      return "42501".equals(e.getSQLState()) || e.toString().contains("no possible grantors")
          ? DENIED
          : "error " + e.getSQLState();
    } finally {
      statement.execute("ROLLBACK");
    }
  }

  /// Each as the attempt, the source's outcome, an arrow and the target's.
  static List<String> differences(Map<String, String> source, Map<String, String> target) {
    assertThat(source.values()).contains("allowed", DENIED);
    return source.entrySet().stream()
        .filter(it -> !it.getValue().equals(target.get(it.getKey())))
        .map(it -> it.getKey() + ": " + it.getValue() + " -> " + target.get(it.getKey()))
        .toList();
  }

  static String summary(Map<String, String> outcomes) {
    return "%s attempts, of which %s were allowed and %s denied"
        .formatted(
            outcomes.size(),
            outcomes.values().stream().filter(it -> it.startsWith("allowed")).count(),
            outcomes.values().stream().filter(DENIED::equals).count());
  }
}
