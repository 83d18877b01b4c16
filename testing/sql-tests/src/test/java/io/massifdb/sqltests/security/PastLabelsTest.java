package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Today's policies over the past, after enum labels and fields have passed their names on. No row
/// changes, so the present says what a role may see.
@Tag("slow")
class PastLabelsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String OBJECTS =
      """
      CREATE ROLE reader IN ROLE pg_read_history;
      CREATE TYPE level AS ENUM ('open', 'internal', 'secret');
      CREATE DOMAIN grade AS level; CREATE TYPE levels AS RANGE (subtype = level);
      CREATE TYPE pair AS (a int, b int);
      CREATE TABLE seed (id int, l level, ls level[], g grade, p pair);
      INSERT INTO seed VALUES (1, 'open', '{open}', 'open', '(1,2)'),
        (2, 'internal', '{internal}', 'internal', '(2,1)'), (3, 'secret', '{}', 'secret', NULL);
      CREATE FUNCTION is_open(l level) RETURNS bool LANGUAGE plpgsql AS $$BEGIN RETURN l = 'open'; END$$;
      CREATE FUNCTION may_see(n int) RETURNS bool LANGUAGE sql AS $$SELECT l = 'open' FROM seed WHERE id = n$$;
      CREATE FUNCTION one() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
      CREATE VIEW open_ids AS SELECT id FROM seed WHERE l::text = 'open';
      GRANT SELECT ON seed, open_ids TO reader\
      """;

  /// These compare labels by identity.
  private static final List<String> EXACT =
      List.of(
          "l = 'open'",
          "l <> 'internal'",
          "l IN ('open', 'secret')",
          "l = ANY ('{open}')",
          "ls && ARRAY['open'::level]",
          "'open' = ANY (ls)",
          "g::level < 'internal'",
          "l <@ '[open,internal)'::levels",
          "CASE l WHEN 'open' THEN true END",
          "coalesce(l, 'secret') = 'open'",
          "id IN (SELECT id FROM seed WHERE l = 'open')",
          "id = one()");

  /// These see the names.
  private static final List<String> BY_NAME =
      List.of(
          "l::text = 'open'",
          "g::text = 'open'",
          "ls::text = '{open}'",
          "l || '' = 'open'",
          "concat(l) = 'open'",
          "l = lower('OPEN')::level",
          "to_jsonb(doc) ->> 'l' = 'open'",
          "to_jsonb(doc.*) ->> 'l' = 'open'",
          "ROW(doc.*)::text LIKE '%open%'",
          "EXISTS (SELECT FROM seed s WHERE s.id = doc.id AND s::text LIKE '%open%')",
          "l IN (SELECT x FROM json_to_record('{\"x\": \"open\"}') AS r (x level))",
          "is_open(l)",
          "may_see(id)",
          "id IN (TABLE open_ids)",
          "(p).a = 1");

  @Test
  void aPolicyNeverShowsMoreOfThePastThanOfThePresent() throws SQLException {
    try (Connection admin = CLUSTER.connect(0);
        Connection user = CLUSTER.connect(0)) {
      run(admin, OBJECTS);
      List<String> conditions = new ArrayList<>(EXACT);
      conditions.addAll(BY_NAME);
      for (int i = 0; i < conditions.size(); i++) {
        run(admin, guarded("t" + i, conditions.get(i)));
      }
      run(admin, guarded("newer", "false"));
      String then = moment(admin);
      run(
          admin,
          "ALTER TYPE level RENAME VALUE 'open' TO 'x'",
          "ALTER TYPE level RENAME VALUE 'internal' TO 'open'",
          "ALTER TYPE level RENAME VALUE 'x' TO 'internal'",
          "ALTER TYPE level RENAME VALUE 'secret' TO 'top'",
          "ALTER TYPE level ADD VALUE 'secret'",
          "ALTER POLICY p ON newer USING (l = 'secret')",
          "ALTER TYPE pair RENAME ATTRIBUTE a TO x",
          "ALTER TYPE pair RENAME ATTRIBUTE b TO a",
          "ALTER TYPE pair RENAME ATTRIBUTE x TO b",
          "CREATE DATABASE copy TEMPLATE massif" + then);
      run(user, "SET ROLE reader");
      SoftAssertions softly = new SoftAssertions();
      try (Connection clone = CLUSTER.connect(0, "massif", "copy")) {
        run(clone, "SET ROLE reader");
        for (int i = 0; i < conditions.size(); i++) {
          String query = "SELECT id FROM t" + i;
          boolean exact = i < EXACT.size();
          String today = outcome(user, query);
          softly
              .assertThat(
                  List.of(
                      outcome(user, query + then),
                      outcome(user, "(" + query + then + ")"),
                      outcome(clone, query)))
              .as(conditions.get(i))
              .isEqualTo(exact ? List.of(today, today, today) : List.of("42501", "42501", "[]"));
          softly.assertThat(today).as(conditions.get(i)).matches("\\[\\d.*");
        }
        softly.assertThat(outcome(user, "TABLE newer" + then)).isEqualTo("42501");
        softly.assertThat(outcome(clone, "TABLE newer")).isEqualTo("[]");
      }
      softly.assertAll();
    }
  }

  @Test
  void aRestoredPolicyKeepsItsLabels() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE undone", "CREATE ROLE viewer");
    }
    try (Connection admin = CLUSTER.connect(0, "massif", "undone")) {
      run(
          admin,
          "CREATE TYPE level AS ENUM ('open', 'internal')",
          "CREATE TABLE t (id int, l level); INSERT INTO t VALUES (1, 'open'), (2, 'internal')",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (l = 'open')",
          "GRANT SELECT ON t TO viewer");
      String then = moment(admin);
      run(
          admin,
          "ALTER TYPE level RENAME VALUE 'open' TO 'x'",
          "RESTORE TABLE t" + then + " WITH new_table_name = 'beside'",
          "DROP TABLE t",
          "ALTER TYPE level RENAME VALUE 'x' TO 'y'",
          "ALTER TYPE level RENAME VALUE 'internal' TO 'x'",
          "RESTORE TABLE t" + then,
          "SET ROLE viewer");
      assertThat(rows(admin, "TABLE t UNION ALL TABLE beside")).containsExactly("1|y", "1|y");
    }
  }

  @Test
  void aNameThatWasPassedOnOpensNothing() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(
          first,
          "CREATE DATABASE reused",
          "CREATE ROLE ann",
          "CREATE ROLE bob IN ROLE pg_read_history");
    }
    try (Connection admin = CLUSTER.connect(0, "massif", "reused")) {
      run(
          admin,
          "CREATE TYPE up AS ENUM ('a', 'b'); CREATE TYPE down AS ENUM ('b', 'a')",
          "CREATE FUNCTION low(v text) RETURNS bool LANGUAGE sql AS $$SELECT v::up < 'b'$$");
      List<String> conditions = List.of("who = current_user", "low(v)", "v = 'a'");
      for (int i = 0; i < conditions.size(); i++) {
        run(
            admin,
            """
            CREATE TABLE t%d AS SELECT 'ann' who, 'a' v; GRANT SELECT ON t%1$d TO PUBLIC;
            ALTER TABLE t%1$d ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t%1$d USING (%s)\
            """
                .formatted(i, conditions.get(i)));
      }
      String then = moment(admin);
      run(
          admin,
          "ALTER ROLE ann RENAME TO anne; UPDATE t0 SET who = 'anne'; ALTER ROLE bob RENAME TO ann",
          "ALTER TYPE up RENAME TO former; ALTER TYPE down RENAME TO up",
          "SET ROLE ann");
      assertThat(List.of("t0", "t1", "t2"))
          .map(it -> outcome(admin, "TABLE " + it) + outcome(admin, "TABLE " + it + then))
          .containsExactly("[]42501", "[]42501", "[ann|a][ann|a]");
    }
  }

  /// The table is called `doc` while its policy is written.
  private static String guarded(String table, String condition) {
    return """
    CREATE TABLE doc AS TABLE seed; ALTER TABLE doc ENABLE ROW LEVEL SECURITY;
    CREATE POLICY p ON doc USING (%s); GRANT SELECT ON doc TO reader;
    ALTER TABLE doc RENAME TO %s\
    """
        .formatted(condition, table);
  }

  private static String moment(Connection connection) throws SQLException {
    return " AS OF SYSTEM TIME '"
        + rows(connection, "SELECT massif_cluster_time()").getFirst()
        + "'";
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
