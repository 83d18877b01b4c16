package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Rights for a table AS OF SYSTEM TIME in a statement that writes, for the lists of versions, and
/// for clones and tables that come back from the history.
@Tag("slow")
class PastRightsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final List<String> ROLES = List.of("ann", "bob");

  /// `%1$s` stands for a role.
  private static final List<String> CHANGES =
      List.of(
          "GRANT SELECT ON t TO %1$s",
          "GRANT SELECT ON t, v TO %1$s",
          "GRANT SELECT (id, who) ON t TO %1$s",
          "REVOKE ALL ON t FROM %1$s",
          "REVOKE ALL ON v FROM %1$s",
          "GRANT readers TO %1$s",
          "REVOKE readers FROM %1$s",
          "ALTER TABLE t OWNER TO %1$s",
          "ALTER TABLE t OWNER TO massif",
          "ALTER VIEW v OWNER TO %1$s",
          "ALTER VIEW v SET (security_invoker)",
          "ALTER VIEW v RESET (security_invoker)",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
          "ALTER TABLE t DISABLE ROW LEVEL SECURITY",
          "ALTER POLICY own ON t USING (who = current_user)",
          "ALTER POLICY own ON t USING (id > 1)",
          "ALTER ROLE %1$s BYPASSRLS",
          "ALTER ROLE %1$s NOBYPASSRLS",
          "REVOKE USAGE ON SCHEMA s FROM %1$s",
          "GRANT USAGE ON SCHEMA s TO ann, bob",
          "GRANT USAGE ON SCHEMA s TO ann, bob");

  /// `@` stands for the clause.
  private static final List<String> QUERIES =
      List.of(
          "SELECT t::text FROM s.t @",
          "SELECT who FROM s.t @ WHERE id < 3",
          "SELECT count(*)::text FROM s.t @",
          "SELECT pin FROM s.t @ WHERE false",
          "SELECT who FROM s.t @ WHERE pin = 'two'",
          "SELECT pin FROM s.v @");

  /// A subscription writes past all privileges and policies, so no grant may lead to one.
  private static final List<String> FOR_SUPERUSERS =
      List.of(
          "CREATE SUBSCRIPTION n CONNECTION 'dbname=d' PUBLICATION p WITH (connect = false,"
              + " slot_name = NONE)",
          "SELECT subconninfo FROM pg_subscription",
          "(SELECT subconninfo FROM pg_subscription AS OF SYSTEM TIME '-1ms')");

  /// No row changes, so a query of the present says what each role may see of the past.
  @Test
  void generatedRightsApplyAsTheyDoToday() throws SQLException {
    try (Connection admin = CLUSTER.connect(0);
        Connection user = CLUSTER.connect(0)) {
      createObjects(admin);
      Random random = new Random(Long.getLong("massif.fuzz.seed", 1));
      List<String> moments = new ArrayList<>();
      List<String> script = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      for (int step = 0; step < 40; step++) {
        moments.add(moment(admin));
        script.add(pick(CHANGES, random).formatted(pick(ROLES, random)));
        run(admin, script.getLast());
        run(user, "SET ROLE " + pick(ROLES, random));
        for (String query : QUERIES) {
          String past = "INSERT INTO sink " + query.replace("@", pick(moments, random));
          String today = outcome(user, query.replace("@", ""));
          assertThat(outcome(user, past + " RETURNING *"))
              .as("%s: %s", script, past)
              .isEqualTo(today);
          seen.add(today);
        }
        for (String sql : FOR_SUPERUSERS) {
          assertThat(outcome(user, sql)).as("%s: %s", script, sql).isEqualTo("42501");
        }
        String versions = "SELECT new_row->>'%s' FROM massif_row_versions('s.t', 2)";
        String who = outcome(user, "SELECT who FROM s.t WHERE id = 2");
        String pin = outcome(user, "SELECT pin FROM s.t WHERE id = 2");
        assertThat(outcome(user, versions.formatted("who"))).as("%s", script).isEqualTo(who);
        assertThat(outcome(user, versions.formatted("pin")))
            .as("%s", script)
            .isEqualTo(pin.equals("42501") ? who.replace("bob", "null") : pin);
      }
      assertThat(seen).contains("42501", "[3]", "[1]");
    }
  }

  /// Each round changes rights after the moment. What is then copied or brought back as of that
  /// moment shows each role what the original shows it today.
  @Test
  void generatedRightsApplyToClonesAndRestoredTables() throws SQLException {
    try (Connection admin = CLUSTER.connect(0);
        Connection user = CLUSTER.connect(0)) {
      createObjects(admin);
      run(admin, "GRANT CREATE ON SCHEMA s TO ann, bob");
      Random random = new Random(Long.getLong("massif.fuzz.seed", 1));
      List<String> script = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      Set<Boolean> permissions = new HashSet<>();
      for (int round = 0; round < 8; round++) {
        String then = moment(admin);
        for (int step = 0; step < 4; step++) {
          script.add(pick(CHANGES, random).formatted(pick(ROLES, random)));
          run(admin, script.getLast());
        }
        String role = pick(ROLES, random);
        if (round % 2 == 1) {
          script.add("ALTER TABLE t OWNER TO " + role);
          run(admin, script.getLast());
        }
        List<String> today = shown(user, "s.t");
        seen.addAll(today);

        run(admin, "CREATE DATABASE copy TEMPLATE massif" + then);
        try (Connection clone = CLUSTER.connect(0, "massif", "copy")) {
          assertThat(shown(clone, "s.t")).as("clone after %s", script).isEqualTo(today);
        }
        run(admin, "DROP DATABASE copy WITH (FORCE)");

        run(admin, "RESTORE TABLE t" + then + " WITH new_table_name = 'beside'");
        assertThat(shown(user, "s.beside")).as("copy after %s", script).isEqualTo(today);

        String mayRestore =
            "SELECT FROM pg_tables WHERE tablename = 't' AND tableowner = current_user"
                + " AND has_schema_privilege('s', 'usage')";
        run(user, "SET ROLE " + role);
        boolean allowed = !rows(user, mayRestore).isEmpty();
        permissions.add(allowed);
        run(admin, "DROP TABLE t, beside CASCADE");
        assertThat(outcome(user, "RESTORE TABLE s.t" + then))
            .as("%s restores after %s", role, script)
            .contains(allowed ? "succeeded" : "42501");
        run(admin, (allowed ? "RESTORE TABLE v" : "RESTORE TABLE t, v") + then);
        assertThat(shown(user, "s.t")).as("undrop after %s", script).isEqualTo(today);
      }
      assertThat(seen).contains("42501", "[3]", "[1]");
      assertThat(permissions).containsOnly(true, false);
    }
  }

  /// The outcome of each query for each role, with `table` in the place of `s.t`.
  private static List<String> shown(Connection user, String table) throws SQLException {
    List<String> outcomes = new ArrayList<>();
    for (String role : ROLES) {
      run(user, "SET ROLE " + role);
      for (String query : QUERIES) {
        outcomes.add(outcome(user, query.replace("s.t @", table + " t").replace("@", "")));
      }
    }
    return outcomes;
  }

  private static void createObjects(Connection admin) throws SQLException {
    run(
        admin,
        "DROP SCHEMA IF EXISTS s CASCADE; DROP TABLE IF EXISTS sink",
        "DROP ROLE IF EXISTS ann, bob, readers",
        "CREATE ROLE ann; CREATE ROLE bob; CREATE ROLE readers; GRANT pg_read_history TO ann, bob",
        "CREATE SCHEMA s; SET search_path = s; GRANT USAGE ON SCHEMA s TO ann, bob",
        "CREATE TABLE t (id int PRIMARY KEY, who text, pin text)",
        "INSERT INTO t VALUES (1, 'ann', 'one'), (2, 'bob', 'two'), (3, 'eve', 'three')",
        "CREATE VIEW v AS TABLE t; CREATE POLICY own ON t USING (who = current_user)",
        "GRANT SELECT ON t TO readers",
        "CREATE TABLE public.sink (line text); GRANT ALL ON public.sink TO PUBLIC");
  }

  @Test
  void whatChangedSinceFollowsTheRulesOfWholeTransactions() throws SQLException {
    try (Connection admin = CLUSTER.connect(0);
        Connection user = CLUSTER.connect(0)) {
      run(
          admin,
          "CREATE ROLE eve IN ROLE pg_read_history",
          "CREATE TABLE gone AS SELECT 1; CREATE TABLE members AS SELECT 'eve' who",
          "CREATE TABLE guarded (id int PRIMARY KEY); INSERT INTO guarded VALUES (1)",
          "ALTER TABLE guarded ENABLE ROW LEVEL SECURITY",
          "CREATE POLICY member ON guarded USING (current_user IN (SELECT who FROM members))",
          "CREATE TABLE notes (id int PRIMARY KEY, who text, body text)",
          "ALTER TABLE notes ENABLE ROW LEVEL SECURITY",
          "CREATE FUNCTION me() RETURNS text STABLE LANGUAGE plpgsql AS 'BEGIN RETURN current_user;"
              + " END'",
          "CREATE POLICY own ON notes USING (who = me())",
          "INSERT INTO notes VALUES (1, 'eve', 'mine'), (2, 'ann', 'hers')",
          "GRANT ALL ON gone, members, guarded, notes TO eve");
      String then = moment(admin);
      String gone = rows(admin, "SELECT 'gone'::regclass::oid").getFirst();
      run(
          admin,
          "DROP TABLE gone; DELETE FROM members",
          "UPDATE notes SET who = 'ann', body = 'secret'",
          "DELETE FROM notes",
          "CREATE FUNCTION rescue() RETURNS int8 SECURITY DEFINER LANGUAGE plpgsql"
              + " AS $$BEGIN RETURN (SELECT count(*) FROM gone"
              + then
              + "); END$$",
          "CREATE FUNCTION fetch_all() RETURNS int SECURITY DEFINER LANGUAGE plpgsql AS $$DECLARE"
              + " c refcursor := 'c'; n int; BEGIN MOVE ALL FROM c; GET DIAGNOSTICS n = ROW_COUNT;"
              + " RETURN n; END$$");
      run(user, "SET ROLE eve");
      assertThat(outcome(user, "(TABLE gone" + then + ")")).isEqualTo("42501");
      assertThat(outcome(user, "(TABLE guarded" + then + ")")).isEqualTo("42501");
      assertThat(outcome(user, "SELECT massif_row_versions('guarded', 1)")).isEqualTo("[]");
      assertThat(outcome(user, "SELECT massif_table_changes(" + gone + ")")).isEqualTo("42501");
      assertThat(outcome(user, "SELECT rescue()")).isEqualTo("[1]");
      assertThat(
              rows(
                  user,
                  "SELECT operation, old_row->>'body', new_row->>'body' FROM"
                      + " massif_row_versions('notes', 1)"))
          .containsExactly("DELETE|mine|null", "INSERT|null|mine");
      assertThat(outcome(user, "SELECT massif_row_versions('notes', 2)")).isEqualTo("[]");
      assertThat(outcome(user, "SELECT massif_table_changes('notes')")).isEqualTo("42501");
      run(user, "DO $$BEGIN INSERT INTO notes TABLE notes" + then + "; END$$");
      assertThat(rows(admin, "SELECT body FROM notes")).containsExactly("mine");
      run(
          admin,
          "CREATE FUNCTION newer() RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN true; END'",
          "CREATE POLICY newer ON notes AS RESTRICTIVE USING (newer())");
      assertThat(outcome(user, "(TABLE notes" + then + ")")).isEqualTo("42501");
      assertThat(outcome(user, "TABLE notes" + then)).isEqualTo("42501");
      run(admin, "DROP POLICY newer ON notes");
      run(user, "BEGIN", "DECLARE c CURSOR FOR (TABLE notes" + then + ")");
      assertThat(rows(user, "SELECT fetch_all()")).containsExactly("1");
    }
  }

  private static String pick(List<String> options, Random random) {
    return options.get(random.nextInt(options.size()));
  }

  private static String moment(Connection connection) throws SQLException {
    String now = rows(connection, "SELECT massif_cluster_time()").getFirst();
    return " AS OF SYSTEM TIME '" + now + "'";
  }

  /// The sorted rows, or the SQLSTATE.
  private static String outcome(Connection connection, String sql) {
    try {
      return rows(connection, sql).stream().sorted().toList().toString();
    } catch (SQLException e) {
      return String.valueOf(e.getSQLState());
    }
  }
}
