package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A stream has each change once and in order while rows move between tenant groups, and nothing of
/// the moves.
@Timeout(30)
@Tag("slow")
class GroupedStreamTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String RESET = "ALTER TABLE t RESET (tenant_group)";

  private Connection session;

  @BeforeEach
  void create() throws SQLException {
    session = CLUSTER.connect(0);
    run(
        session,
        """
        CREATE TABLE t (tenant int, id int, PRIMARY KEY (tenant, id))
          PARTITION BY LIST (tenant) WITH (tenant_group = 'a');
        CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1); INSERT INTO t VALUES (1, 0);
        CREATE TABLE t2 (LIKE t INCLUDING ALL); INSERT INTO t2 VALUES (2, 0)\
        """);
    // The first statements of a process load the planner, which takes seconds on a busy machine.
    run(session, "SET statement_timeout = '5s'");
  }

  @AfterEach
  void clear() throws SQLException {
    run(
        session,
        "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots",
        "DROP PUBLICATION p",
        "DROP TABLE IF EXISTS t, t1, t2");
    session.close();
  }

  @Test
  void oneTransactionWritesInSeveralGroups() throws SQLException {
    publish("FOR TABLE t WITH (publish_via_partition_root)");
    run(session, set("b"), set("a"));
    run(session, "BEGIN", insert(1), set("b"), insert(2), RESET, insert(3));
    run(session, "SAVEPOINT s", set("c"), insert(9), "ROLLBACK TO s");
    run(session, set("a"), "DELETE FROM t WHERE id = 2", "COMMIT", insert(4));
    run(session, "BEGIN", set("b"), insert(5), "DROP TABLE t", "COMMIT");

    assertThat(changes())
        .containsExactly(
            "I t N[1, 1]",
            "I t N[1, 2]",
            "I t N[1, 3]",
            "D t K[1, 2]",
            "I t N[1, 4]",
            "I t N[1, 5]");
  }

  @Test
  void aTableThatAttachPublishesSendsOnlyLaterChanges() throws SQLException {
    publish("FOR TABLE t WITH (publish_via_partition_root)");
    attachBetweenWrites();
    assertThat(changes()).containsExactly("I t N[2, 2]", "U t K[2, 0] N[2, 3]");
  }

  @Test
  void aPublishedTableSendsItsChangesOnBothSidesOfAttach() throws SQLException {
    publish("FOR ALL TABLES");
    attachBetweenWrites();
    assertThat(changes()).containsExactly("I t2 N[2, 1]", "I t2 N[2, 2]", "U t2 K[2, 0] N[2, 3]");
  }

  @Test
  void restoredPartitionsAreSentFromTheirGroups() throws SQLException {
    publish("FOR ALL TABLES");
    String before = rows(session, "SELECT massif_cluster_time()").getFirst();
    run(session, "DROP TABLE t1", set("b"), "RESTORE TABLE t1 AS OF SYSTEM TIME '" + before + "'");
    run(session, insert(1));

    assertThat(changes()).containsExactly("T0 t1", "I t1 N[1, 0]", "I t1 N[1, 1]");
  }

  private void attachBetweenWrites() throws SQLException {
    run(
        session,
        "BEGIN",
        "INSERT INTO t2 VALUES (2, 1)",
        "ALTER TABLE t ATTACH PARTITION t2 FOR VALUES IN (2)",
        "INSERT INTO t VALUES (2, 2)",
        "COMMIT",
        "UPDATE t SET id = 3 WHERE tenant = 2 AND id = 0");
  }

  private static String set(String group) {
    return "ALTER TABLE t SET (tenant_group = '" + group + "')";
  }

  private static String insert(int id) {
    return "INSERT INTO t VALUES (1, " + id + ")";
  }

  private void publish(String what) throws SQLException {
    run(
        session,
        "CREATE PUBLICATION p " + what,
        "SELECT pg_create_logical_replication_slot('s', 'pgoutput')");
  }

  private List<String> changes() throws SQLException {
    return PgOutputText.take(session, "s", "p", false).stream()
        .filter(it -> "IUDT".indexOf(it.charAt(0)) >= 0)
        .toList();
  }
}
