package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a mistake took either comes back with RESTORE TABLE, or a warning names it.
@Tag("slow")
class RestoreReportTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private static final String DEPENDENTS =
      """
      CREATE TABLE t (id serial PRIMARY KEY);
      CREATE VIEW v AS TABLE t; CREATE MATERIALIZED VIEW over AS TABLE v;
      CREATE FUNCTION size() RETURNS int8 IMMUTABLE RETURN (SELECT count(*) FROM t);
      CREATE FUNCTION noop() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE DOMAIN small AS int CONSTRAINT below CHECK (VALUE < size());
      CREATE TABLE other (n int DEFAULT nextval('t_id_seq'), whole t, CONSTRAINT c CHECK (n > size()));
      CREATE INDEX by_size ON other ((n + size())); CREATE INDEX by_whole ON other (whole);
      CREATE STATISTICS pair ON n, whole FROM other; CREATE VIEW wholes AS SELECT whole FROM other;
      CREATE CONSTRAINT TRIGGER g AFTER INSERT ON other FROM t FOR EACH ROW EXECUTE FUNCTION noop();
      CREATE POLICY p ON other AS RESTRICTIVE USING (n IN (TABLE t)) WITH CHECK (n IN (TABLE v));
      CREATE VIEW unrelated AS SELECT n FROM other; CREATE VIEW replaced AS SELECT id FROM t;
      CREATE PUBLICATION pub FOR TABLE t\
      """;

  private static final String PARTITIONED =
      """
      CREATE TABLE p (k int NOT NULL, v int, w int NOT NULL CONSTRAINT old CHECK (w < 9)) PARTITION BY LIST (k);
      CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1) PARTITION BY LIST (k);
      CREATE TABLE leaf PARTITION OF p1 DEFAULT; CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);
      CREATE FUNCTION noop() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      INSERT INTO p VALUES (1, 5, 1), (2, 6, 1)\
      """;

  private final String database = "report" + NUMBERS.incrementAndGet();
  private Connection session;

  @BeforeEach
  void connect() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE " + database);
    }
    session = CLUSTER.connect(0, "massif", database);
  }

  @AfterEach
  void close() throws SQLException {
    session.close();
  }

  @Test
  void eachDependentIsNamedOnce(@TempDir Path backups) throws SQLException {
    run(session, DEPENDENTS, "BACKUP DATABASE " + database + " INTO '" + backups + "'");
    String then = moment();
    assertThat(warnings("RESTORE TABLE t" + then + " WITH new_table_name = 'beside'"))
        .containsExactly("publication \"pub\" does not list the restored table \"beside\"");
    run(session, "CREATE OR REPLACE VIEW replaced AS SELECT 1 AS id; DROP PUBLICATION pub");
    for (String source : List.of(then, " FROM LATEST IN '" + backups + "'")) {
      run(session, "DROP TABLE t CASCADE", "DROP POLICY IF EXISTS p ON other");
      assertThat(warnings("RESTORE TABLE t" + source))
          .map(it ->
              it.replaceFirst(" (used|was changed|does not list|is back with) .*", "")
                  .replace("public.", ""))
          .containsExactlyInAnyOrder(
              "view \"v\"",
              "materialized view \"over\"",
              "view \"replaced\"",
              "view \"wholes\"",
              "function \"size\"",
              "constraint \"below\" of type \"small\"",
              "the default of column \"n\" of table \"other\"",
              "column \"whole\" of table \"other\"",
              "constraint \"c\" of table \"other\"",
              "index \"by_size\" of table \"other\"",
              "index \"by_whole\" of table \"other\"",
              "statistics object \"pair\" of table \"other\"",
              "trigger \"g\" of table \"other\"",
              "restrictive policy \"p\" of table \"other\"",
              "publication \"pub\"");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restrictivePoliciesOfOtherTablesComeBack(boolean fromBackup, @TempDir Path backups)
      throws SQLException {
    String reader = createPayments();
    run(
        session,
        "CREATE VIEW names AS TABLE blocked; CREATE TABLE notes AS TABLE pay",
        "ALTER TABLE notes ENABLE ROW LEVEL SECURITY; GRANT SELECT ON notes, names TO PUBLIC",
        "CREATE POLICY everybody ON notes USING (true)",
        "CREATE POLICY by_view ON notes AS RESTRICTIVE USING (who NOT IN (TABLE names))",
        "BACKUP DATABASE " + database + " INTO '" + backups + "'");
    String source = fromBackup ? " FROM LATEST IN '" + backups + "'" : moment();
    run(session, "DROP TABLE blocked CASCADE");
    if (fromBackup) {
      refused("0A000", "RESTORE TABLE blocked" + source + " WITH detached");
    }
    assertThat(warnings("RESTORE TABLE blocked" + source).toString())
        .contains(
            "\"public.pay\" is back as it was", "\"public.notes\" is back with the condition");
    assertThat(rows(session, "SELECT roles FROM pg_policies WHERE policyname = 'but_blocked'"))
        .containsExactly("{" + reader + "}");
    assertThat(seenBy(reader, session, "pay")).containsExactly("ann");
    assertThat(seenBy(reader, session, "notes")).isEmpty();
    run(session, "INSERT INTO blocked VALUES ('ann')");
    assertThat(seenBy(reader, session, "pay")).isEmpty();
    refused("2BP01", "DROP TABLE blocked");
  }

  @Test
  void aStrangerCannotRestoreATableWithoutThePolicyThatUsedIt() throws SQLException {
    String reader = createPayments();
    run(
        session,
        "GRANT CREATE ON SCHEMA public TO " + reader,
        "ALTER TABLE blocked OWNER TO " + reader);
    String then = moment();
    run(session, "SET ROLE " + reader, "DROP TABLE blocked CASCADE");
    assertThatThrownBy(() -> run(session, "RESTORE TABLE blocked" + then))
        .hasMessageContaining("but_blocked")
        .hasFieldOrPropertyWithValue("SQLState", "42501");
    run(session, "RESTORE TABLE blocked" + then + " WITH new_table_name = 'beside'", "RESET ROLE");
    run(session, "RESTORE TABLE blocked" + then);
    assertThat(seenBy(reader, session, "pay")).containsExactly("ann");
  }

  @Test
  void aRestoredTableKeepsThePolicyThatACascadeTookFirst() throws SQLException {
    String reader = createPayments();
    String then = moment();
    run(session, "DROP TABLE blocked CASCADE");
    run(session, "RESTORE DATABASE %1$s%2$s WITH new_db_name = '%1$s_2'".formatted(database, then));
    try (Connection copy = CLUSTER.connect(0, "massif", database + "_2")) {
      assertThat(seenBy(reader, copy, "pay")).containsExactly("ann");
    }
    run(session, "DROP TABLE pay");
    refused("42704", "RESTORE TABLE pay" + then);
    run(session, "RESTORE TABLE pay, blocked" + then);
    assertThat(seenBy(reader, session, "pay")).containsExactly("ann");
  }

  @Test
  void thePolicyOfAMissingRoleStillRestrictsItsMembers(@TempDir Path backups) throws SQLException {
    String group = createPayments();
    String member = group + "_member";
    run(
        session,
        "CREATE ROLE " + member + " IN ROLE " + group,
        "BACKUP DATABASE " + database + " INTO '" + backups + "'",
        "DROP TABLE pay",
        "DROP ROLE " + group);
    assertThat(warnings("RESTORE TABLE pay FROM LATEST IN '" + backups + "'").toString())
        .contains("now applies to PUBLIC");
    assertThat(seenBy(member, session, "pay")).containsExactly("ann");
  }

  /// Returns a role from which a restrictive policy hides one of the two rows of `pay`.
  private String createPayments() throws SQLException {
    String reader = database + "_reader";
    run(
        session,
        "CREATE ROLE " + reader,
        """
        CREATE TABLE blocked (who text); INSERT INTO blocked VALUES ('bob');
        CREATE TABLE pay (who text); INSERT INTO pay VALUES ('ann'), ('bob');
        ALTER TABLE pay ENABLE ROW LEVEL SECURITY; GRANT SELECT ON pay, blocked TO PUBLIC;
        CREATE POLICY everybody ON pay USING (true);
        CREATE POLICY but_blocked ON pay AS RESTRICTIVE TO %s
          USING (NOT EXISTS (SELECT FROM blocked b WHERE b.who = pay.who))
        """
            .formatted(reader));
    return reader;
  }

  private static List<String> seenBy(String role, Connection connection, String table)
      throws SQLException {
    run(connection, "SET ROLE " + role);
    List<String> seen = rows(connection, "TABLE " + table);
    run(connection, "RESET ROLE");
    return seen;
  }

  @Test
  void theRestOfADroppedSchemaIsNamed() throws SQLException {
    run(
        session,
        """
        CREATE SCHEMA s; CREATE TABLE s.t (); CREATE TYPE s.mood AS ENUM (); CREATE TABLE u (m s.mood);
        CREATE PUBLICATION pub FOR TABLES IN SCHEMA s;
        ALTER DEFAULT PRIVILEGES IN SCHEMA s GRANT SELECT ON TABLES TO PUBLIC\
        """);
    assertThat(undo("DROP SCHEMA s CASCADE", "s.*"))
        .hasSize(4)
        .asString()
        .contains("type \"s.mood\"", "column \"m\"", "publication \"pub\"", "default privileges");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TRUNCATE", "DROP TABLE"})
  void tablesThatBecamePartitionsLaterAreNamed(String mistake) throws SQLException {
    run(
        session,
        PARTITIONED,
        """
        CREATE TABLE late (LIKE p INCLUDING ALL); CREATE TABLE named (LIKE late INCLUDING ALL);
        CREATE TABLE branch (LIKE late INCLUDING ALL) PARTITION BY LIST (k);
        CREATE TABLE twig PARTITION OF branch DEFAULT; CREATE TABLE apart ();
        INSERT INTO late VALUES (3, 7, 1); INSERT INTO named VALUES (4, 8, 1);
        INSERT INTO branch VALUES (5, 9, 1)\
        """);
    String then = moment();
    run(
        session,
        "ALTER TABLE p ATTACH PARTITION late FOR VALUES IN (3)",
        "ALTER TABLE p ATTACH PARTITION named FOR VALUES IN (4)",
        "ALTER TABLE p ATTACH PARTITION branch FOR VALUES IN (5)",
        mistake + " p, apart");
    assertThat(warnings("RESTORE TABLE p, named" + then))
        .map(it -> it.replace("public.", ""))
        .containsExactlyInAnyOrder(
            "the rows of table \"late\" are not restored: it became a partition of table \"p\""
                + " later",
            "the rows of table \"twig\" are not restored: it became a partition of table \"p\""
                + " later");
    assertThat(warnings("RESTORE TABLE late, branch" + then)).isEmpty();
    assertThat(rows(session, "TABLE late UNION TABLE named UNION TABLE twig ORDER BY k"))
        .containsExactly("3|7|1", "4|8|1", "5|9|1");
  }

  @Test
  void keysToAnAncestorComeBackWithAPartition() throws SQLException {
    run(
        session,
        PARTITIONED,
        """
        ALTER TABLE p ADD PRIMARY KEY (k); ALTER TABLE p ADD CONSTRAINT self FOREIGN KEY (w) REFERENCES p;
        CREATE TABLE child (k int CONSTRAINT link REFERENCES p ON DELETE CASCADE) PARTITION BY LIST (k);
        CREATE TABLE child1 PARTITION OF child DEFAULT; COMMENT ON CONSTRAINT link ON child IS 'kept';
        CREATE TABLE loose (k int CONSTRAINT weak REFERENCES p); INSERT INTO child VALUES (1)\
        """);
    String keys =
        "SELECT conname, convalidated, obj_description(oid, 'pg_constraint') FROM pg_constraint"
            + " WHERE contype = 'f' AND conparentid = 0 ORDER BY 1";
    assertThat(undo("DROP TABLE leaf CASCADE; INSERT INTO loose VALUES (7)", "leaf"))
        .singleElement()
        .asString()
        .contains("\"weak\"", "NOT VALID");
    assertThat(rows(session, keys)).containsExactly("link|t|kept", "self|t|null", "weak|f|null");
    refused("23503", "INSERT INTO child VALUES (3)");
    assertThat(undo("DROP TABLE p1 CASCADE; INSERT INTO child VALUES (7)", "p"))
        .singleElement()
        .asString()
        .contains("\"link\"", "left out: rows of its table violate it");
  }

  @Test
  void tablesThatATruncationCascadedToAreNamed() throws SQLException {
    run(
        session,
        "CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY REFERENCES a)",
        "CREATE TABLE c (id int REFERENCES b)");
    assertThat(undo("TRUNCATE a CASCADE", "a"))
        .hasSize(2)
        .asString()
        .contains("rows of table \"public.b\"", "rows of table \"public.c\"");
    assertThat(undo("TRUNCATE a CASCADE", "a, b, c")).isEmpty();
  }

  @Test
  void aPartitionFollowsWhatItsParentGainedAndLost() throws SQLException {
    run(
        session,
        PARTITIONED,
        "CREATE TRIGGER early BEFORE INSERT ON p FOR EACH ROW EXECUTE FUNCTION noop()",
        "ALTER TABLE leaf DISABLE TRIGGER early",
        "CREATE TABLE kinds (v int PRIMARY KEY); INSERT INTO kinds VALUES (5), (6), (7)");
    String then = moment();
    run(session, "DROP TABLE p1", "ALTER TABLE p ADD CONSTRAINT strict CHECK (v > 5)");
    refused("23514", "RESTORE TABLE p1" + then);
    run(
        session,
        "ALTER TABLE p DROP CONSTRAINT strict, DROP CONSTRAINT old, ALTER w DROP NOT NULL",
        "ALTER TABLE p ADD CHECK (v > 0), ADD CONSTRAINT old CHECK (w < 99)",
        "CREATE SCHEMA s; CREATE FUNCTION s.ok(v text) RETURNS bool RETURN v <> 'it''s'",
        "ALTER TABLE p ADD CONSTRAINT \"an \"\"odd name\" CHECK (s.ok(v::text))",
        "ALTER TABLE p ADD CHECK (v <> 5) NOT VALID",
        "ALTER TABLE p ADD PRIMARY KEY (k, v), ADD FOREIGN KEY (v) REFERENCES kinds",
        "CREATE INDEX ON p ((v + 1)) WHERE w > 0; CREATE UNIQUE INDEX ON p (w, k)",
        "CREATE TRIGGER late AFTER INSERT ON p FOR EACH ROW EXECUTE FUNCTION noop()");
    assertThat(warnings("RESTORE TABLE p1" + then)).isEmpty();
    run(session, "INSERT INTO p VALUES (1, 6, NULL), (1, 7, 50)");
    assertThat(rows(session, "SELECT v FROM leaf ORDER BY v")).containsExactly("5", "6", "7");
    refused("23505", "INSERT INTO leaf VALUES (1, 6, 2)");
    refused("23514", "INSERT INTO leaf VALUES (1, -1, 2)");
    assertThat(rows(session, "CHECK TABLE p")).isEmpty();
    assertThat(
            rows(
                session,
                "SELECT tgname, tgenabled FROM pg_trigger WHERE tgrelid = 'leaf'::regclass AND NOT"
                    + " tgisinternal ORDER BY 1"))
        .containsExactly("early|D", "late|O");
  }

  @Test
  void restartedSequencesGoOnWhereTheyWere() throws SQLException {
    run(
        session,
        """
        CREATE TABLE t (a serial, b int GENERATED ALWAYS AS IDENTITY (INCREMENT -1), c text, d int);
        CREATE SEQUENCE label OWNED BY t.c; CREATE SEQUENCE shifted OWNED BY t.d;
        ALTER TABLE t ALTER c SET DEFAULT 'no ' || nextval('label'),
          ALTER d SET DEFAULT 1000 + nextval('shifted');
        INSERT INTO t DEFAULT VALUES; INSERT INTO t DEFAULT VALUES; DELETE FROM t WHERE a = 2\
        """);
    String next = "INSERT INTO t DEFAULT VALUES RETURNING *";
    assertThat(undo("TRUNCATE t RESTART IDENTITY", "t"))
        .hasSize(2)
        .asString()
        .contains("\"public.label\"", "\"public.shifted\"");
    assertThat(rows(session, next)).containsExactly("3|-3|no 3|1003");
    assertThat(undo("TRUNCATE t RESTART IDENTITY; " + next, "t").toString())
        .contains("\"public.t_a_seq\" was behind", "\"public.t_b_seq\" was behind");
    var _ =
        undo(
            "TRUNCATE t RESTART IDENTITY; INSERT INTO t (c) SELECT '' FROM generate_series(1, 9);"
                + " DROP TABLE t",
            "t");
    assertThat(rows(session, next).getFirst()).startsWith("10|-10|");
  }

  @Test
  void sequencesThatWereSetBackAreAdvancedOrNamed() throws SQLException {
    run(
        session,
        """
        CREATE SEQUENCE plain; CREATE SEQUENCE negated; CREATE SEQUENCE called; CREATE SEQUENCE fired;
        CREATE SEQUENCE untouched; CREATE SEQUENCE round MAXVALUE 9 CYCLE;
        CREATE FUNCTION ticket() RETURNS int LANGUAGE sql AS $$SELECT nextval('called')$$;
        CREATE TABLE t (a int UNIQUE DEFAULT nextval('plain'), b int DEFAULT -nextval('negated'),
          c int DEFAULT ticket(), d int, e text DEFAULT nextval('untouched'), f int DEFAULT nextval('round'));
        CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql
          AS $$BEGIN NEW.d := nextval('fired'); RETURN NEW; END$$;
        CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION fill();
        INSERT INTO t DEFAULT VALUES; INSERT INTO t DEFAULT VALUES\
        """);
    String setBack =
        "SELECT setval(oid, 1, false) FROM pg_class WHERE relkind = 'S' AND relname <> 'untouched'";
    for (String mistake : List.of("TRUNCATE t; ", "DROP TABLE t; ")) {
      assertThat(undo(mistake + setBack, "t"))
          .map(it -> it.replaceFirst(".*\"public\\.(\\w+)\".*", "$1"))
          .containsExactlyInAnyOrder("negated", "called", "fired", "round");
      assertThat(rows(session, "SELECT nextval('plain')")).containsExactly("3");
    }
    run(session, "ALTER SEQUENCE negated OWNED BY t.b");
    assertThat(undo("DROP TABLE t", "t").toString()).contains("moment: \"public.negated\"");
  }

  @Test
  void aPartitionAdvancesTheIdentityOfItsParent() throws SQLException {
    run(
        session,
        "CREATE TABLE p (id int GENERATED ALWAYS AS IDENTITY) PARTITION BY LIST (id)",
        "CREATE TABLE p1 PARTITION OF p DEFAULT; INSERT INTO p DEFAULT VALUES");
    assertThat(undo("DROP TABLE p1; TRUNCATE p RESTART IDENTITY", "p1")).isEmpty();
    assertThat(rows(session, "INSERT INTO p DEFAULT VALUES RETURNING id")).containsExactly("2");
    assertThat(undo("DROP TABLE p1; ALTER TABLE p ALTER id RESTART", "p1")).isEmpty();
    assertThat(rows(session, "INSERT INTO p DEFAULT VALUES RETURNING id")).containsExactly("3");
  }

  @Test
  void rowsThatAPublicationWithholdsAreNamed() throws SQLException {
    run(
        session,
        PARTITIONED,
        "CREATE PUBLICATION pub FOR TABLE p WITH (publish_via_partition_root)");
    assertThat(undo("TRUNCATE p2", "p2")).singleElement().asString().contains("\"pub\"", "\"p2\"");
  }

  /// Makes the mistake, restores the tables, and returns the warnings.
  private List<String> undo(String mistake, String tables) throws SQLException {
    String then = moment();
    run(session, mistake.split("; ", -1));
    return warnings("RESTORE TABLE " + tables + then);
  }

  private String moment() throws SQLException {
    return " AS OF SYSTEM TIME '" + rows(session, "SELECT massif_cluster_time()").getFirst() + "'";
  }

  private List<String> warnings(String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
      List<String> found = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        found.add(it.getMessage());
      }
      return found;
    }
  }

  private void refused(String state, String sql) {
    assertThatThrownBy(() -> run(session, sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }
}
