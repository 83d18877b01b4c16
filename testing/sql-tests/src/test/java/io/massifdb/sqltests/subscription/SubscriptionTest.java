package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One database of a cluster subscribes to another, over the network.
@Timeout(180)
class SubscriptionTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static SubscriptionPair pair(String name) throws SQLException {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE " + name + "_source", "CREATE DATABASE " + name);
    }
    return new SubscriptionPair(
        name,
        "postgresql://massif:hunter2@127.0.0.1:%d/%s_source"
            .formatted(CLUSTER.running().sqlPort(0), name),
        CLUSTER.connect(0, "massif", name + "_source"),
        CLUSTER.connect(0, "massif", name));
  }

  private static SQLException failure(Connection connection, String sql) {
    SQLException error = catchThrowableOfType(SQLException.class, () -> run(connection, sql));
    assertThat((Throwable) error).as(sql).isNotNull();
    return error;
  }

  @Test
  void changesOfAParentLeaveItsHeirsAlone() throws Exception {
    try (SubscriptionPair pair = pair("heirs")) {
      pair.both(
          "CREATE TABLE elder (id int PRIMARY KEY, v int)",
          "CREATE TABLE heir (w int, PRIMARY KEY (id)) INHERITS (elder)");
      run(
          pair.source(),
          "INSERT INTO elder VALUES (1, 1), (2, 2)",
          "INSERT INTO heir VALUES (1, 10, 0), (2, 20, 0)");
      pair.subscribe("FOR TABLE elder", "");
      pair.assertSame("elder", "heir");
      run(
          pair.source(),
          "UPDATE elder SET v = v + 1",
          "UPDATE ONLY elder SET v = 0",
          "DELETE FROM ONLY elder WHERE id = 2");
      pair.assertSame("elder", "heir");
      run(pair.source(), "TRUNCATE ONLY elder");
      pair.assertSame("elder", "heir");
      assertThat(rows(pair.target(), "TABLE elder")).containsExactly("1|11", "2|21");
    }
  }

  @Test
  void copiesAndThenFollows() throws Exception {
    try (SubscriptionPair pair = pair("follows")) {
      pair.both(
          "CREATE TABLE parent (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, u int UNIQUE, pad"
              + " text, twice int GENERATED ALWAYS AS (u * 2) STORED)",
          "CREATE TABLE child (a int REFERENCES parent, b text, v numeric, PRIMARY KEY (a, b))",
          "CREATE TABLE heap (n numeric, j json)",
          "ALTER TABLE heap REPLICA IDENTITY FULL");
      run(
          pair.source(),
          "INSERT INTO parent (u, pad) SELECT g, repeat('x', 600) FROM generate_series(1, 600) g",
          "INSERT INTO child SELECT g, E'tab\\t\\\\', g FROM generate_series(1, 50) g",
          "INSERT INTO heap VALUES (1.0, '{}'), (1.00, '{}'), (1.00, '{}'), (NULL, NULL), (2,"
              + " NULL)");
      // A standby refuses the writes of its clients, but not those of its subscription.
      run(pair.target(), "ALTER DATABASE follows SET default_transaction_read_only = on");
      pair.subscribe("FOR ALL TABLES", "");
      pair.assertSame("parent", "child", "heap");
      run(
          pair.source(),
          "UPDATE parent SET u = u + 1 WHERE id > 590",
          "UPDATE parent SET id = DEFAULT WHERE id = 600",
          "BEGIN; UPDATE child SET v = v + 1; UPDATE child SET v = v * 2; DELETE FROM child WHERE a"
              + " < 9; INSERT INTO child VALUES (1, E'tab\\t\\\\', 0); COMMIT",
          "DELETE FROM heap WHERE n::text = '1.00' OR n IS NULL",
          "UPDATE heap SET j = '[]' WHERE n = 2");
      pair.assertSame("parent", "child", "heap");
      run(
          pair.source(),
          "BEGIN; TRUNCATE parent, child; INSERT INTO parent (u) VALUES (1); COMMIT");
      pair.assertSame("parent", "child");
      assertThat(
              rows(
                  pair.target(),
                  "SELECT apply_error_count, sync_error_count FROM pg_stat_subscription_stats"))
          .containsExactly("0|0");
    }
  }

  @Test
  @Tag("slow")
  void aConsumerOfTheSubscribersTablesSeesEachChangeInOrder() throws Exception {
    try (SubscriptionPair pair = pair("cascades")) {
      pair.both("CREATE TABLE t (id int PRIMARY KEY, v int)", "CREATE TABLE u (id int)");
      pair.subscribe("FOR ALL TABLES", "");
      run(
          pair.target(),
          "CREATE PUBLICATION onward FOR ALL TABLES",
          "SELECT pg_create_logical_replication_slot('onward', 'pgoutput')");
      run(
          pair.source(),
          "BEGIN; INSERT INTO t VALUES (1, 0), (2, 0); UPDATE t SET v = 1 WHERE id = 1; INSERT INTO"
              + " u VALUES (1); UPDATE t SET v = 2 WHERE id = 1; DELETE FROM t WHERE id = 2;"
              + " COMMIT");
      pair.assertSame("t", "u");
      assertThat(
              rows(
                  pair.target(),
                  "SELECT chr(get_byte(data, 0)) FROM pg_logical_slot_get_binary_changes('onward',"
                      + " NULL, NULL, 'proto_version', '1', 'publication_names', 'onward')"))
          .filteredOn(it -> !it.equals("R"))
          .containsExactly("B", "I", "I", "U", "I", "U", "D", "C");
      run(pair.target(), "SELECT pg_drop_replication_slot('onward')");
    }
  }

  @Test
  @Tag("long")
  @Tag("streams")
  void appliedChangesRevokeTheMirrorsForLocalReads() throws Exception {
    try (SubscriptionPair pair = pair("copied")) {
      pair.both("CREATE TABLE item (id int PRIMARY KEY, v int) WITH (local_reads = true)");
      run(pair.source(), "INSERT INTO item SELECT g, g FROM generate_series(1, 1500) g");
      awaitLocalRead(pair.target());
      pair.subscribe("FOR ALL TABLES", "");
      pair.assertSame("item");
      for (String change :
          List.of(
              "UPDATE item SET v = 0 WHERE id = 1",
              "BEGIN; TRUNCATE item; INSERT INTO item VALUES (7, 7); COMMIT")) {
        awaitLocalRead(pair.target());
        run(pair.source(), change);
        pair.assertSame("item");
      }
    }
  }

  private static void awaitLocalRead(Connection session) throws Exception {
    Metrics metrics =
        Objects.requireNonNull(CLUSTER.running().nodes().getFirst().node()).services().metrics();
    String hits = "massif_local_read_hits_total";
    double before = metrics.values(hits).sum(hits);
    await("a read is served from the node's mirror", Duration.ofMinutes(3))
        .until(() -> {
          var _ = rows(session, "TABLE item");
          return metrics.values(hits).sum(hits) != before;
        });
  }

  @Test
  void aTruncationOfLeavesPassesTheForeignKeyOfTheirTable() throws Exception {
    try (SubscriptionPair pair = pair("leaves")) {
      pair.both(
          "CREATE TABLE parent (id int PRIMARY KEY)",
          "CREATE TABLE child (id int PRIMARY KEY REFERENCES parent) PARTITION BY LIST (id)",
          "CREATE TABLE one PARTITION OF child FOR VALUES IN (1)",
          "CREATE TABLE rest PARTITION OF child DEFAULT PARTITION BY LIST (id)",
          "CREATE TABLE rest_all PARTITION OF rest DEFAULT",
          "CREATE TABLE no_leaves (id int REFERENCES child) PARTITION BY LIST (id)");
      run(pair.source(), "INSERT INTO parent VALUES (1), (2)", "INSERT INTO child TABLE parent");
      run(
          pair.target(),
          "CREATE TABLE fired (what text)",
          "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
              + " INSERT INTO public.fired VALUES (TG_NAME); RETURN NULL; END $$",
          "CREATE TRIGGER ordinary AFTER TRUNCATE ON child EXECUTE FUNCTION note()",
          "CREATE TRIGGER replicated AFTER TRUNCATE ON child EXECUTE FUNCTION note()",
          "ALTER TABLE child ENABLE REPLICA TRIGGER replicated");
      pair.subscribe("FOR ALL TABLES", "");
      pair.assertSame("parent", "child");
      run(
          pair.source(),
          "TRUNCATE parent CASCADE",
          "INSERT INTO parent VALUES (3)",
          "INSERT INTO child TABLE parent");
      pair.assertSame("parent", "child");
      assertThat(rows(pair.target(), "TABLE fired")).containsExactly("replicated");

      // The rows of a partition that only the subscriber has must stay.
      run(
          pair.target(),
          "CREATE TABLE own PARTITION OF child FOR VALUES IN (9)",
          "INSERT INTO parent VALUES (9)",
          "INSERT INTO child VALUES (9)");
      run(pair.source(), "TRUNCATE parent CASCADE");
      pair.await(
          pair.target(), "SELECT 1 FROM pg_stat_subscription_stats WHERE apply_error_count > 0");
      assertThat(rows(pair.target(), "TABLE child")).containsExactlyInAnyOrder("3", "9");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"40001", "40P01"})
  void transactionsThatAreRolledBackTogetherAreAppliedOneByOne(String state) throws Exception {
    try (SubscriptionPair pair = pair("apart" + state.toLowerCase(Locale.ROOT))) {
      pair.both("CREATE TABLE t (id int PRIMARY KEY)");
      run(
          pair.target(),
          "CREATE SEQUENCE failures",
          "CREATE TABLE writers (xid bigint)",
          """
          CREATE FUNCTION one_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            IF EXISTS (SELECT FROM public.writers WHERE xid = txid_current()) THEN
              PERFORM nextval('public.failures');
              RAISE SQLSTATE '%s';
            END IF;
            INSERT INTO public.writers VALUES (txid_current());
            RETURN NULL;
          END $$\
          """
              .formatted(state),
          "CREATE TRIGGER one_row AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION one_row()",
          "ALTER TABLE t ENABLE ALWAYS TRIGGER one_row");
      pair.subscribe("FOR TABLE t", "");
      pair.alter("DISABLE");
      for (int id = 0; id < 20; id++) {
        run(pair.source(), "INSERT INTO t VALUES (" + id + ")");
      }
      pair.alter("ENABLE");
      pair.assertSame("t");
      assertThat(rows(pair.target(), "SELECT is_called FROM failures")).containsExactly("t");
    }
  }

  @Test
  void aConflictStopsAtItsTransactionWhichAloneIsSkipped() throws Exception {
    try (SubscriptionPair pair = pair("conflicts")) {
      pair.both("CREATE TABLE t (id int PRIMARY KEY, v int)");
      pair.subscribe("FOR TABLE t", "");
      pair.alter("DISABLE");
      run(pair.target(), "INSERT INTO t VALUES (3, -1)");
      run(
          pair.source(),
          "INSERT INTO t VALUES (1, 0)",
          "INSERT INTO t VALUES (2, 0), (3, 0)",
          "INSERT INTO t VALUES (4, 0)");
      pair.alter("ENABLE");
      String lsn = pair.awaitError("23505", "last_error_lsn");
      assertThat(pair.awaitError("23505", "last_error"))
          .contains("\"public.t\"", "Key (id)=(3)", "SKIP (lsn = '" + lsn + "')");
      assertThat(rows(pair.target(), "SELECT id FROM t ORDER BY 1")).containsExactly("1", "3");
      pair.alter("SKIP (lsn = '" + lsn + "')");
      pair.catchUp();
      assertThat(rows(pair.target(), "TABLE t ORDER BY 1")).containsExactly("1|0", "3|-1", "4|0");
      assertThat(rows(pair.target(), "SELECT subskiplsn FROM pg_subscription"))
          .containsExactly("0/0");

      pair.alter("SET (disable_on_error)");
      run(pair.source(), "UPDATE t SET v = 1 WHERE id = 2");
      assertThat(pair.awaitError("P0002", "last_error")).contains("Key (id)=(2)");
      pair.await(pair.target(), "SELECT 1 FROM pg_subscription WHERE NOT subenabled");
      run(pair.target(), "INSERT INTO t VALUES (2, 0)", "DELETE FROM t WHERE id = 4");
      run(pair.source(), "DELETE FROM t WHERE id > 2");
      pair.alter("ENABLE");
      pair.assertSame("t");
      pair.await(
          pair.target(),
          "SELECT 1 FROM pg_stat_subscription WHERE last_error IS NULL AND missing_deletes = 1");
    }
  }

  @Test
  @Tag("slow")
  void theCodeOfATableRunsAsItsOwner() throws Exception {
    try (SubscriptionPair pair = pair("owners")) {
      run(pair.source(), "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1)");
      run(
          pair.target(),
          "CREATE ROLE tenant",
          "GRANT CREATE ON SCHEMA public TO tenant",
          "SET ROLE tenant",
          "CREATE TABLE t (writer text DEFAULT current_user, id int PRIMARY KEY)",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
          "CREATE TABLE calls (what text)",
          "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO"
              + " public.calls VALUES (concat_ws(' ', TG_NAME, TG_OP, current_user)); RETURN NULL;"
              + " END $$",
          "CREATE TRIGGER ordinary AFTER INSERT OR UPDATE ON t FOR EACH ROW EXECUTE FUNCTION"
              + " note()",
          "CREATE TRIGGER replica AFTER INSERT OR UPDATE ON t FOR EACH ROW EXECUTE FUNCTION note()",
          "CREATE TRIGGER whole AFTER UPDATE OR TRUNCATE ON t EXECUTE FUNCTION note()",
          "ALTER TABLE t ENABLE REPLICA TRIGGER replica, ENABLE ALWAYS TRIGGER whole",
          "RESET ROLE");
      pair.subscribe("FOR TABLE t", "");
      run(pair.source(), "INSERT INTO t VALUES (2)", "UPDATE t SET id = 3 WHERE id = 2");
      pair.catchUp();
      assertThat(rows(pair.target(), "TABLE t ORDER BY id"))
          .containsExactly("tenant|1", "tenant|3");
      run(pair.source(), "TRUNCATE t");
      pair.catchUp();
      assertThat(rows(pair.target(), "TABLE calls ORDER BY 1"))
          .containsExactly(
              "replica INSERT tenant",
              "replica INSERT tenant",
              "replica UPDATE tenant",
              "whole TRUNCATE tenant");
    }
  }

  @Test
  @Tag("slow")
  void theJobAndDdlKeepTheSubscriptionConsistent() throws Exception {
    try (SubscriptionPair pair = pair("jobs");
        Connection admin = CLUSTER.connect(0)) {
      pair.both("CREATE TABLE t (id int PRIMARY KEY)");
      pair.subscribe("FOR ALL TABLES", "");
      String job =
          rows(admin, "SHOW JOBS").stream()
              .filter(it -> it.contains("\"jobs\""))
              .findFirst()
              .orElseThrow()
              .split("\\|")[0];
      run(admin, "PAUSE JOB " + job);
      run(pair.source(), "INSERT INTO t VALUES (1)");
      pair.await(pair.target(), "SELECT 1 FROM pg_stat_subscription WHERE pid IS NULL");
      assertThat(rows(pair.target(), "TABLE t")).isEmpty();
      run(admin, "RESUME JOB " + job);
      pair.assertSame("t");
      run(admin, "CANCEL JOB " + job);
      pair.await(pair.target(), "SELECT 1 FROM pg_subscription WHERE NOT subenabled");

      run(admin, "CREATE ROLE keeper SUPERUSER");
      pair.alter("OWNER TO keeper");
      assertThat(failure(admin, "DROP ROLE keeper").getSQLState()).isEqualTo("2BP01");
      assertThat(failure(admin, "DROP DATABASE jobs WITH (FORCE)").getMessage())
          .contains("subscription");
      run(pair.target(), "REASSIGN OWNED BY keeper TO massif", "DROP ROLE keeper");

      // A copy of the database must not read the same slot.
      run(admin, "CREATE DATABASE jobs_copy TEMPLATE jobs");
      assertThat(rows(admin, "SELECT subname FROM pg_subscription")).containsExactly("jobs");

      run(pair.target(), "DROP TABLE t", "CREATE TABLE t (id int PRIMARY KEY)");
      run(pair.source(), "INSERT INTO t VALUES (2)");
      pair.alter("ENABLE");
      assertThat(pair.awaitError("55000", "last_error")).contains("was replaced");
      pair.alter("REFRESH PUBLICATION");
      pair.awaitCopies();
      pair.assertSame("t");
    }
  }

  @Test
  void thePasswordIsShownNowhere() throws Exception {
    try (SubscriptionPair pair = pair("secrets")) {
      pair.subscribe("", "");
      for (String sql :
          List.of(
              "CREATE SUBSCRIPTION x 'password=hunter2' PUBLICATION p",
              "CREATE SUBSCRIPTION x CONNECTION 'password=a hunter2' PUBLICATION p",
              "CREATE SUBSCRIPTION x CONNECTION 'password=a hunter2=b' PUBLICATION p",
              "CREATE SUBSCRIPTION x CONNECTION 'postgres://u:hunter2/x@h/d' PUBLICATION p",
              "CREATE SUBSCRIPTION x CONNECTION \"postgres://u:hunter2@h/d\" PUBLICATION p",
              "ALTER SUBSCRIPTION secrets SET CONNECTION 'password=hunter2'",
              "DO $$ BEGIN ALTER SUBSCRIPTION nothing CONNECTION 'password=hunter2'; END $$")) {
        assertThat(failure(pair.target(), sql).getMessage()).doesNotContain("hunter2");
      }
      pair.alter("CONNECTION '" + pair.conninfo() + "'");
      for (String query :
          List.of(
              "TABLE pg_stat_activity",
              "TABLE pg_stat_statements",
              "TABLE pg_subscription",
              "SHOW JOBS")) {
        assertThat(rows(pair.source(), query).toString())
            .contains("secrets")
            .doesNotContain("hunter2");
      }
    }
  }
}
