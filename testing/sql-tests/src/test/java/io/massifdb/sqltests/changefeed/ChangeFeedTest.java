package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.changefeed.FeedReading.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.changefeed.feed.ChangeFeed;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The ordered feed over the real engine and real SQL.
@Timeout(60)
class ChangeFeedTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private final SqlServices services = node(CLUSTER, 0).services();
  private final History history = services.history();

  /// Each transaction as its counts of inserts, updates and deletes.
  private final List<String> transactions = new ArrayList<>();

  private final List<Timestamp> commits = new ArrayList<>();
  private final int[] counts = new int[3];
  private int windows;
  private long spilled;

  private Timestamp now() {
    return services.transactions().now();
  }

  private void take(FeedEvent event) {
    switch (event) {
      case FeedEvent.Begin begin -> transactions.add(begin.triggered() ? "ddl " : "");
      case FeedEvent.Row(Change change) ->
          counts[change.before() == null ? 0 : change.value() == null ? 2 : 1]++;
      case FeedEvent.Commit(Timestamp commit) -> {
        transactions.add(
            transactions.removeLast() + "+%d ~%d -%d".formatted(counts[0], counts[1], counts[2]));
        commits.add(commit);
        Arrays.fill(counts, 0);
        spilled = Math.max(spilled, services.spill().usedBytes());
      }
      case FeedEvent.Resolved _ -> windows++;
    }
  }

  private List<String> read(String prefix, Timestamp after) throws InterruptedException {
    transactions.clear();
    commits.clear();
    try (ChangeFeed feed =
        node(CLUSTER, 0).streams().feeds().open(FeedReading.tables(history, prefix), after)) {
      FeedReading.readUpTo(feed, now(), this::take);
    }
    assertThat(commits).isSorted().doesNotHaveDuplicates();
    return List.copyOf(transactions);
  }

  @Test
  void everyWayInWhichRowsComeAndGoIsShown() throws Exception {
    Timestamp start = now();
    try (Connection c = CLUSTER.connect(0)) {
      run(
          c,
          "BEGIN; CREATE TABLE a1 (id INT PRIMARY KEY, v INT); INSERT INTO a1 VALUES (1, 0), (9,"
              + " 0); COMMIT",
          "ALTER TABLE a1 SPLIT AT VALUES (5)",
          "UPDATE a1 SET v = 1 WHERE id = 1",
          "UPDATE a1 SET v = 2",
          "BEGIN; UPDATE a1 SET v = 3; ROLLBACK",
          "BEGIN; INSERT INTO a1 VALUES (2, 0); DELETE FROM a1 WHERE id < 5; COMMIT",
          "CREATE TABLE a2 AS SELECT g, repeat('x', 100) FROM generate_series(1, 4000) g",
          "BEGIN; TRUNCATE a2; INSERT INTO a2 SELECT g, repeat('y', 100) FROM generate_series(1,"
              + " 3000) g; COMMIT",
          "DELETE FROM a2 WHERE g <= 10",
          "DROP TABLE a2");
    }
    List<String> all = read("a", start);
    assertThat(all)
        .containsExactly(
            "ddl +2 ~0 -0",
            "+0 ~1 -0",
            "+0 ~2 -0",
            "+0 ~0 -1",
            "ddl +4000 ~0 -0",
            "ddl +3000 ~0 -0",
            "+0 ~0 -10",
            "ddl +0 ~0 -0");
    List<Timestamp> positions = List.copyOf(commits);
    for (int i = 0; i < all.size(); i++) {
      assertThat(read("a", positions.get(i))).isEqualTo(all.subList(i + 1, all.size()));
    }
  }

  @Test
  void aBacklogComesInWindowsAndALargeTransactionFromDisk() throws Exception {
    List<String> expected = new ArrayList<>();
    Timestamp start;
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE TABLE b (id INT PRIMARY KEY, v INT)");
      start = now();
      run(c, "INSERT INTO b SELECT g, 0 FROM generate_series(1, 3000) g");
      expected.add("+3000 ~0 -0");
      for (int i = 1; i <= 40; i++) {
        run(c, "UPDATE b SET v = v + 1 WHERE id %% 40 = %d AND id <= %d".formatted(i % 40, 40 * i));
        expected.add("+0 ~%d -0".formatted(i));
      }
    }
    ClusterSettings settings = services.settings();
    settings.override(FeedServices.SORT_BYTES, 4_000L);
    settings.override(FeedServices.WINDOW_BYTES, 8_000L);
    settings.override(ChangeReader.PAGE_BYTES, 2_000L);
    try {
      assertThat(read("b", start)).isEqualTo(expected);
    } finally {
      List.of(FeedServices.SORT_BYTES, FeedServices.WINDOW_BYTES, ChangeReader.PAGE_BYTES)
          .forEach(setting -> settings.override(setting, setting.defaultValue()));
    }
    assertThat(windows).isGreaterThan(3);
    assertThat(spilled).isPositive();
    assertThat(services.spill().usedBytes()).isZero();
  }

  @Test
  void followingATableDoesNotScanItNorFailAnOpenTransaction() throws Exception {
    try (Connection c = CLUSTER.connect(0);
        Connection slow = CLUSTER.connect(0)) {
      run(
          c,
          "CREATE TABLE c (id INT PRIMARY KEY, v INT)",
          "INSERT INTO c SELECT g, 0 FROM generate_series(1, 2000) g");
      try (ChangeFeed feed =
          node(CLUSTER, 0).streams().feeds().open(FeedReading.tables(history, "c"), now())) {
        FeedReading.readUpTo(feed, now(), this::take);
        run(slow, "BEGIN", "UPDATE c SET v = 1 WHERE id > 1997");
        long before = FeedReading.keysVisited(CLUSTER);
        for (int i = 1; i <= 5; i++) {
          run(c, "UPDATE c SET v = 1 WHERE id = " + i);
          FeedReading.readUpTo(feed, now(), this::take);
        }
        run(slow, "COMMIT");
        FeedReading.readUpTo(feed, now(), this::take);
        assertThat(transactions).hasSize(6).startsWith("+0 ~1 -0").endsWith("+0 ~3 -0");
        assertThat(FeedReading.keysVisited(CLUSTER) - before).isEqualTo(8);
      }
    }
  }

  /// The feed asks its scope about all DDL of a window before it delivers any.
  @Test
  void aSlotSendsALoadThatFollowsARewriteInTheSameBacklog() throws Exception {
    try (Connection c = CLUSTER.connect(0)) {
      run(
          c,
          "CREATE TABLE d (id INT PRIMARY KEY, v TEXT)",
          "CREATE PUBLICATION d FOR TABLE d",
          "SELECT pg_create_logical_replication_slot('d', 'pgoutput')",
          "ALTER TABLE d ALTER id TYPE BIGINT",
          "BEGIN; TRUNCATE d; INSERT INTO d SELECT g, repeat('y', 100) FROM generate_series(1,"
              + " 3000) g; COMMIT");
      String inserts =
          "SELECT count(*) FROM pg_logical_slot_get_binary_changes('d', NULL, NULL,"
              + " 'proto_version', '1', 'publication_names', 'd') WHERE get_byte(data, 0) ="
              + " ascii('I')";
      assertThat(TestCluster.rows(c, inserts)).containsExactly("3000");
      String holds =
          "SELECT name, status, now() - held_from AS age, expires, tables FROM"
              + " massif_internal.massif_history_holds ORDER BY held_from";
      assertThat(TestCluster.rows(c, holds))
          .singleElement()
          .asString()
          .contains("|held|", "massif.public.d");
      assertThat(
              TestCluster.rows(
                  c,
                  "SELECT name FROM massif_internal.massif_history_holds WHERE held_from"
                      + " BETWEEN now() - interval '1 hour' AND now() + interval '1 minute'"))
          .hasSize(1);
      run(c, "SELECT pg_drop_replication_slot('d')");
      assertThat(TestCluster.rows(c, holds)).isEmpty();
    }
  }

  @Test
  void theFutureAndUnversionedKeysAreRefused() {
    ChangeQuery future =
        ChangeQuery.live(Holds.EVERYTHING, Timestamp.ofMillis(now().millis() + 600_000));
    assertThatThrownBy(() -> history.changes().page(future, null, Duration.ofSeconds(1)))
        .hasMessageContaining("future");
    assertThatThrownBy(() -> ChangeQuery.live(KeySpan.ALL, now()))
        .hasMessageContaining("no versions");
  }
}
