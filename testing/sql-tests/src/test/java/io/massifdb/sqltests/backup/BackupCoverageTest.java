package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A restore brings everything back, or says what the backup lacks.
@Timeout(60)
class BackupCoverageTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final SimulatedDestinations STORAGE = new SimulatedDestinations();
  private static final AtomicInteger NUMBERS = new AtomicInteger();
  private static final String PARTITIONED =
      "CREATE TABLE p (id int PRIMARY KEY, v int) PARTITION BY RANGE (id); CREATE TABLE p1"
          + " PARTITION OF p FOR VALUES FROM (0) TO (10); INSERT INTO p VALUES (1), (2)";

  private final String database = "d" + NUMBERS.incrementAndGet();
  private final String uri = "covering://" + database;
  private final String latest = " FROM LATEST IN '" + uri + "'";
  private NodeDestinations.Mount mount;
  private Connection session;

  @BeforeEach
  void connect() throws SQLException {
    mount = NodeDestinations.mount("covering", STORAGE);
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE " + database);
    }
    session = CLUSTER.connect(0, "massif", database);
  }

  @AfterEach
  void close() throws SQLException {
    mount.close();
    session.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyMomentHasThePartitionsOfItsTime(boolean ofDatabase) throws SQLException {
    String backup =
        "BACKUP "
            + (ofDatabase ? "DATABASE " + database : "TABLE p, other")
            + " INTO %s '"
            + uri
            + "'";
    String query = "SELECT tableoid::regclass, * FROM p ORDER BY id";
    run(
        session,
        PARTITIONED,
        "CREATE TABLE other (); CREATE TABLE old (LIKE p); INSERT INTO old VALUES (21), (22)",
        backup.formatted(""));
    Map<String, List<String>> states = new LinkedHashMap<>();
    for (String change :
        List.of(
            "CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20); INSERT INTO p VALUES"
                + " (11)",
            "DROP TABLE p2; ALTER TABLE p ATTACH PARTITION old FOR VALUES FROM (20) TO (30)",
            "ALTER TABLE p DETACH PARTITION p1",
            "BACKUP",
            "DELETE FROM p1 WHERE id = 1; CREATE INDEX ON p (v)",
            "BACKUP",
            "ALTER TABLE p ATTACH PARTITION p1 FOR VALUES FROM (0) TO (10)",
            "CREATE TABLE sub PARTITION OF p DEFAULT PARTITION BY LIST (id); CREATE TABLE leaf"
                + " PARTITION OF sub DEFAULT; INSERT INTO p VALUES (99, 9)",
            "ALTER TABLE p ALTER v TYPE text",
            "TRUNCATE p; INSERT INTO p VALUES (3), (98)")) {
      if (change.equals("BACKUP")) {
        run(session, backup.formatted("LATEST IN"));
      } else {
        run(session, change);
        states.put(asOfNow(), rows(session, query));
      }
    }
    run(session, "DROP TABLE p", backup.replace("p, other", "other").formatted("LATEST IN"));

    for (Map.Entry<String, List<String>> state : states.entrySet()) {
      assertThat(warnings("RESTORE TABLE p" + latest + state.getKey())).isEmpty();
      assertThat(rows(session, query)).isEqualTo(state.getValue());
      assertThat(rows(session, "CHECK TABLE p")).isEmpty();
      run(session, "DROP TABLE p");
    }
  }

  @Test
  void aBackupWithoutAPartitionIsRefusedAndTheNextOneIsWhole() throws SQLException {
    run(session, PARTITIONED, "BACKUP TABLE p INTO '" + uri + "'");
    String before = asOfNow();
    run(session, "CREATE TABLE p2 PARTITION OF p DEFAULT; INSERT INTO p VALUES (11)");
    String after = asOfNow();
    continueWithTheSameTables();
    run(session, "BACKUP TABLE p INTO LATEST IN '" + uri + "'", "DROP TABLE p");

    String gap = "lacks the rows of \"public.p2\"";
    assertThatThrownBy(() -> run(session, "RESTORE TABLE p" + latest + after))
        .hasMessageContaining(gap)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55000"));
    assertThat(warnings("SHOW BACKUP" + latest)).singleElement().asString().contains(gap);
    run(
        session,
        "RESTORE TABLE p1" + latest + after,
        "DROP TABLE p1",
        "RESTORE TABLE p" + latest + before);
    assertThat(rows(session, "SELECT id FROM p ORDER BY id")).containsExactly("1", "2");
    run(session, "DROP TABLE p", "RESTORE TABLE p" + latest);
    assertThat(rows(session, "SELECT id FROM p ORDER BY id")).containsExactly("1", "2", "11");
  }

  /// Makes the incremental backup that a schedule of format 6 made.
  private void continueWithTheSameTables() throws SQLException {
    run(session, "BACKUP TABLE p INTO LATEST IN '" + uri + "'");
    BackupCollection collection = new BackupCollection(STORAGE.open(uri));
    BackupChain chain = collection.load(collection.resolve(null), Seal.NONE);
    Manifest full = chain.manifests().getFirst();
    Manifest last = chain.last();
    STORAGE.open(uri).deleteFolder(last.folder());
    collection.publish(
        new Manifest(
            last.chain(),
            last.name(),
            last.parent(),
            last.clusterId(),
            last.clusterFormat(),
            last.start(),
            last.end(),
            true,
            full.scope(),
            last.catalog(),
            last.systemEntries(),
            full.spans(),
            List.of(),
            List.of()),
        Seal.NONE,
        new SeededRandom(1));
  }

  @Test
  void aStarNamesTheTablesThatTheBackupLacks() throws SQLException {
    run(
        session,
        "CREATE TABLE a ()",
        "BACKUP TABLE public.* INTO '" + uri + "'",
        "CREATE TABLE b ()");
    String both = asOfNow();
    run(
        session,
        "DROP TABLE b",
        "BACKUP TABLE public.* INTO LATEST IN '" + uri + "'",
        "DROP TABLE a");
    assertThat(warnings("RESTORE TABLE public.*" + latest + both))
        .singleElement()
        .asString()
        .contains("\"public.b\"");
  }

  @Test
  void sequencesThatWereSetBackAfterTheMomentLieBeyondTheirRows() throws SQLException {
    run(
        session,
        """
        CREATE SEQUENCE down INCREMENT -10; CREATE SEQUENCE typed; CREATE SEQUENCE called;
        CREATE SEQUENCE label;
        CREATE DOMAIN number AS numeric DEFAULT nextval('typed');
        CREATE FUNCTION next_no() RETURNS bigint RETURN nextval('called');
        CREATE TABLE t (a serial PRIMARY KEY, b int GENERATED ALWAYS AS IDENTITY,
          c int DEFAULT nextval('down'), d number, e int DEFAULT next_no(),
          f text DEFAULT 'no ' || nextval('label')) PARTITION BY LIST (a);
        CREATE TABLE t1 (LIKE t); ALTER TABLE t ATTACH PARTITION t1 DEFAULT\
        """,
        "INSERT INTO t DEFAULT VALUES; INSERT INTO t DEFAULT VALUES");
    String moment = asOfNow();
    run(
        session,
        "TRUNCATE t RESTART IDENTITY; ALTER SEQUENCE down RESTART",
        "SELECT setval('typed', 1), setval('called', 1), setval('label', 1)",
        "BACKUP TABLE t INTO '" + uri + "'" + moment,
        "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    assertThat(warnings("RESTORE TABLE t, down, typed, called, label" + latest))
        .singleElement()
        .asString()
        .endsWith(": \"public.label\"");
    assertThat(rows(session, "INSERT INTO t DEFAULT VALUES RETURNING a, b, c, d, e"))
        .containsExactly("3|3|-21|3|3");
  }

  @Test
  void anOwnedSequencePassesExplicitValuesInItsOwnSteps() throws SQLException {
    run(
        session,
        "CREATE TABLE t (id int GENERATED BY DEFAULT AS IDENTITY (START 3 INCREMENT 10) PRIMARY"
            + " KEY)",
        "INSERT INTO t VALUES (DEFAULT), (57), (2147483647)",
        "BACKUP TABLE t INTO '" + uri + "'",
        "DROP TABLE t",
        "RESTORE TABLE t" + latest);
    assertThat(rows(session, "INSERT INTO t DEFAULT VALUES RETURNING id")).containsExactly("63");
  }

  @Test
  void foreignKeysOfOtherTablesComeBackOrAreNamed() throws SQLException {
    run(
        session,
        PARTITIONED,
        "CREATE TABLE kind (v int PRIMARY KEY); ALTER TABLE p ADD FOREIGN KEY (v) REFERENCES kind",
        "CREATE TABLE child (id int REFERENCES p ON DELETE CASCADE)",
        "BACKUP DATABASE " + database + " INTO '" + uri + "'",
        "DROP TABLE p, kind CASCADE");
    assertThat(warnings("RESTORE TABLE p, kind" + latest))
        .singleElement()
        .asString()
        .contains("child_id_fkey", "ON DELETE CASCADE");
    run(session, "DROP TABLE p, kind, child");
    assertThat(warnings("RESTORE TABLE p1" + latest).toString())
        .contains("p_v_fkey", "child_id_fkey");
    run(session, "DROP TABLE p1");
    assertThat(warnings("RESTORE TABLE p, kind, child" + latest)).isEmpty();
    assertThatThrownBy(() -> run(session, "INSERT INTO child VALUES (7)"))
        .hasMessageContaining("child_id_fkey");
  }

  private String asOfNow() throws SQLException {
    return " AS OF SYSTEM TIME '" + rows(session, "SELECT massif_cluster_time()").getFirst() + "'";
  }

  @Test
  void oidsThatCannotFollowTheirObjectsAreNamed() throws SQLException {
    run(
        session,
        "CREATE TABLE watched (follows regclass, stays regclass)",
        "CREATE INDEX ON watched ((stays::oid::int8 + 1))");
    run(session, "BACKUP DATABASE " + database + " INTO '" + uri + "'", "DROP TABLE watched");
    assertThat(warnings("RESTORE TABLE watched" + latest))
        .singleElement()
        .asString()
        .contains("\"stays\"");
  }

  @Test
  void rowsStayWithinBoundsThatNameObjects() throws SQLException {
    run(
        session,
        "CREATE TABLE a (); CREATE TABLE b ()",
        "CREATE TABLE log (origin regclass) PARTITION BY LIST (origin)",
        "CREATE TABLE log_a PARTITION OF log FOR VALUES IN ('a')",
        "CREATE TABLE log_b PARTITION OF log FOR VALUES IN ('b')",
        "CREATE TABLE spans (origin regclass) PARTITION BY RANGE (origin)",
        "CREATE TABLE low PARTITION OF spans FOR VALUES FROM ('a') TO ('b')",
        "INSERT INTO log VALUES ('a'), ('b'); INSERT INTO spans VALUES ('a')",
        "BACKUP DATABASE " + database + " INTO '" + uri + "'");
    List<String> oids = rows(session, "SELECT origin::oid FROM spans");
    run(session, "DROP TABLE a, log, spans");

    assertThat(warnings("RESTORE TABLE a, log, spans" + latest))
        .singleElement()
        .asString()
        .contains("\"spans\"");
    run(session, "INSERT INTO log VALUES ('a')");
    assertThat(rows(session, "SELECT tableoid::regclass || ' ' || origin FROM log ORDER BY 1"))
        .containsExactly("log_a a", "log_a a", "log_b b");
    assertThat(rows(session, "SELECT origin::oid FROM low")).isEqualTo(oids);

    String before = asOfNow();
    run(session, "DROP TABLE log_b", "RESTORE TABLE log_b" + before);
    assertThat(rows(session, "SELECT origin FROM log WHERE origin = 'b'::regclass"))
        .containsExactly("b");
  }

  private List<String> warnings(String sql) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        found.add(it.getMessage());
      }
    }
    return found;
  }
}
