package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.ThreeSessions.Client;
import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Gateways read a table with `local_reads` from their own mirrors, and no read is ever stale
/// (R14).
@Tag("slow")
class LocalReadsTest {
  private static final String READ = "SELECT v FROM item WHERE id = 1";
  private static final String RAISE = "UPDATE item SET v = v + 1 WHERE id = 1";
  private static final String NOW = "SELECT massif_cluster_time()";
  private static final String BEGIN_READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String LATE =
      "CREATE TABLE late (item int REFERENCES item DEFERRABLE INITIALLY DEFERRED)";
  private static final String HITS = "massif_local_read_hits_total";
  private static final String MISSES = "massif_local_read_misses_total";
  private static final List<String> LEVELS =
      List.of("SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED");

  /// A page of a scan has about a hundred rows.
  private final ThreeSessions s =
      new ThreeSessions(
          new ScriptedCluster(
              3,
              NodeSettings.DEFAULT.withTransactions(TransactionLimits.DEFAULT.withPages(4_000))));

  /// Runs the script beside a table `item`, whose rows 1 to 3 have a range of their own.
  private void play(Runnable script) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE line (id int PRIMARY KEY, item int)",
          "CREATE TABLE item (id int PRIMARY KEY, v int) WITH (local_reads = true)",
          "INSERT INTO item VALUES (1, 1), (2, 2), (3, 3)",
          "ALTER TABLE line ADD FOREIGN KEY (item) REFERENCES item",
          "ALTER TABLE item SPLIT AT VALUES (0)");
      script.run();
    });
  }

  private SimulatedMachine machine(int index) {
    return s.world.cluster().machines().get(index);
  }

  private Node node(int index) {
    return requireNonNull(requireNonNull(machine(index).sql()).node());
  }

  private double metric(int node, String name) {
    return machine(node).metrics().values(name).sum(name);
  }

  private void sleep(long millis) {
    s.world.sleep(Duration.ofMillis(millis));
  }

  /// Returns the query's rows once the third node answers it from its mirrors alone.
  private List<String> fromMirror(Client client, String query) {
    for (int tries = 0; tries < 100; tries++) {
      double hits = metric(2, HITS);
      double misses = metric(2, MISSES);
      List<String> rows = client.rows(query);
      if (metric(2, HITS) > hits && metric(2, MISSES) == misses) {
        return rows;
      }
      sleep(50);
    }
    throw new AssertionError("no mirror answers " + query);
  }

  private List<String> fromMirror(String query) {
    return fromMirror(s.c, query);
  }

  private KeySpan itemSpan() {
    long id = Long.parseLong(s.a.rows("SELECT 'item'::regclass::oid").getFirst());
    TableDescriptor table = node(0).catalog().latest().table(id).orElseThrow();
    return table.storageId().span(table.primary().id());
  }

  private long requestsAtLastRangeOf(KeySpan span) {
    return s.world.cluster().machines().stream()
        .flatMap(it -> it.replicas().stream())
        .filter(it -> it.descriptor().span().contains(span.end()))
        .mapToLong(ReplicaStatus::batches)
        .sum();
  }

  @Test
  void readsJoinsAndForeignKeysAskNoRange() {
    play(() -> {
      KeySpan span = itemSpan();
      s.a.run("ANALYZE");
      var _ = fromMirror(READ);
      long before = requestsAtLastRangeOf(span);
      int id = 0;
      for (String level : LEVELS) {
        s.c.run("BEGIN ISOLATION LEVEL " + level, READ, "SELECT sum(v) FROM item");
        assertThat(s.c.rows("SELECT item.v FROM t JOIN item USING (id) WHERE t.id = 2"))
            .containsExactly("2");
        s.c.run("INSERT INTO line VALUES (" + ++id + ", 2)");
        var _ =
            s.c.wire.pipeline(
                List.of(
                    Call.of("SELECT v FROM item WHERE id = $1", 1),
                    Call.of("SELECT v FROM item WHERE id = $1", 2),
                    Call.of("INSERT INTO line VALUES ($1, 1)", ++id),
                    Call.of("INSERT INTO line VALUES ($1, 3)", ++id)));
        if (level.equals("SERIALIZABLE")) {
          // The lock meets a newer version, so the transaction refreshes its reads.
          s.b.run("UPDATE t SET v = 0 WHERE id = 3");
          s.c.run("UPDATE t SET v = v + 1 WHERE id = 3");
        }
        s.b.run("TABLE line"); // pushes the commit
        s.c.run("COMMIT");
      }
      assertThat(requestsAtLastRangeOf(span)).isEqualTo(before);

      for (String sql : List.of(READ + " FOR SHARE", "CHECK TABLE item")) {
        long earlier = requestsAtLastRangeOf(span);
        s.c.run(sql);
        assertThat(requestsAtLastRangeOf(span)).as(sql).isGreaterThan(earlier);
      }
      assertThat(s.c.outcome("INSERT INTO line VALUES (99, 4)")).startsWith("23503");
    });
  }

  @Test
  void aMirrorAnswersAsTheRangesDo() {
    play(() -> {
      for (String table : List.of("big", "twin")) {
        s.a.run(
            "CREATE TABLE %s (id int PRIMARY KEY, v int, tags int[]) WITH (local_reads = %s)"
                .formatted(table, table.equals("big")),
            "INSERT INTO %s SELECT 2 * i, i %% 7, ARRAY[i %% 500] FROM generate_series(1, 2100) i"
                .formatted(table),
            "CREATE INDEX ON %s (v)".formatted(table),
            "CREATE INDEX ON %s USING gin (tags)".formatted(table));
      }
      for (String query :
          List.of(
              "SELECT * FROM @ ORDER BY id",
              "SELECT id FROM @ WHERE id BETWEEN 2047 AND 4100 ORDER BY id DESC",
              "SELECT id FROM @ WHERE id + 0 > 2045 ORDER BY id LIMIT 5",
              "SELECT id FROM @ WHERE id < 2053 ORDER BY id DESC LIMIT 5",
              "SELECT id FROM @ WHERE id IN (1, 2, 2048, 2049, 2050, 4200, 4201) ORDER BY id",
              "SELECT id FROM @ WHERE id < 5 OR id > 4195 OR id BETWEEN 7 AND 7 ORDER BY id DESC",
              "SELECT count(*), min(id) FROM @ WHERE id > 5000",
              "SELECT v, count(*), sum(id) FROM @ GROUP BY v ORDER BY v",
              "SELECT id, tags FROM @ WHERE v = 3 ORDER BY id LIMIT 9",
              "SELECT id FROM @ WHERE tags && ARRAY[7, 8] ORDER BY id",
              "SELECT t.id, (SELECT max(x.id) FROM @ x WHERE x.v = t.v) FROM t ORDER BY 1",
              "SELECT id FROM t WHERE EXISTS (SELECT FROM @ x WHERE x.v = t.v + 4) ORDER BY 1")) {
        assertThat(fromMirror(query.replace("@", "big")))
            .as(query)
            .isEqualTo(s.c.rows(query.replace("@", "twin")));
      }
      assertThat(s.c.outcome("SELECT 1 / v FROM big")).startsWith("22012");

      // The mirror is revoked in the middle of a scan, which goes on at the range.
      for (String order : List.of("ASC", "DESC")) {
        var _ = fromMirror("SELECT sum(id) FROM big WHERE tags IS NOT NULL");
        List<String> all = s.c.rows("SELECT id, tags FROM big ORDER BY id " + order);
        s.c.run(
            "BEGIN",
            "DECLARE k NO SCROLL CURSOR FOR SELECT id, tags FROM big ORDER BY id " + order);
        List<String> fetched = new ArrayList<>(s.c.rows("FETCH 3 k"));
        s.a.run("DELETE FROM big WHERE id % 1000 = " + (order.equals("ASC") ? 0 : 2));
        double misses = metric(2, MISSES);
        fetched.addAll(s.c.rows("FETCH ALL k"));
        assertThat(metric(2, MISSES)).isEqualTo(misses + 1);
        s.c.run("COMMIT");
        assertThat(fetched).isEqualTo(all);
      }
    });
  }

  @Test
  void aPointWriteIsSeenAtOnce() {
    play(() -> {
      assertThat(fromMirror(READ)).containsExactly("1");
      s.a.run(RAISE);
      assertThat(s.c.rows(READ)).containsExactly("2");
      assertThat(fromMirror(READ)).containsExactly("2");
    });
  }

  @Test
  void everyKindOfWriteIsSeenAtOnce() {
    play(() -> {
      s.a.run(
          "CREATE FUNCTION raise() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
              + RAISE
              + "; RETURN NULL; END $$",
          "CREATE TRIGGER raise AFTER INSERT ON t EXECUTE FUNCTION raise()");
      String all = "SELECT * FROM item ORDER BY id";
      List<Runnable> writes = new ArrayList<>();
      for (String sql :
          List.of(
              "INSERT INTO item VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET v = 3",
              "INSERT INTO t VALUES (4, 4)",
              "BEGIN; SAVEPOINT p; DELETE FROM item; ROLLBACK TO p; UPDATE item SET v = 2; COMMIT",
              "ALTER TABLE item ADD FOREIGN KEY (v) REFERENCES t ON UPDATE CASCADE; "
                  + "UPDATE t SET id = 20 WHERE id = 2",
              "UPDATE t SET id = 21 WHERE id = 20",
              "ALTER TABLE item DROP CONSTRAINT item_v_fkey, ALTER v TYPE bigint USING v + 1",
              "ALTER TABLE item ADD w serial",
              "DO $$ BEGIN " + RAISE + "; COMMIT; " + RAISE + "; END $$",
              "TRUNCATE item CASCADE")) {
        writes.add(() -> s.b.run(sql));
      }
      writes.add(() -> s.b.wire.copy("COPY item FROM STDIN", List.of("7\t7\t7")));
      writes.add(() ->
          s.b.wire.pipeline(
              List.of(
                  Call.of("INSERT INTO item VALUES ($1)", 8),
                  Call.of("INSERT INTO item VALUES ($1)", 9))));
      for (Runnable write : writes) {
        List<String> before = fromMirror(all);
        write.run();
        assertThat(s.c.rows(all)).isNotEqualTo(before).isEqualTo(s.a.rows(all + " FOR SHARE"));
      }

      Transaction job = node(0).transactions().begin(IsolationLevel.SERIALIZABLE, false);
      KeySpan span = itemSpan();
      assertThatThrownBy(() -> job.writes().delete(span.start(), null))
          .hasMessageContaining("cannot revoke mirrors");
      job.rollback();
    });
  }

  @Test
  void aWriterSeesItsOwnWrites() {
    play(() -> {
      var _ = fromMirror(READ);
      s.c.run("BEGIN", READ, RAISE, "INSERT INTO item VALUES (4, 4)");
      assertThat(s.c.rows(READ)).containsExactly("2");
      assertThat(s.c.rows("SELECT count(*) FROM item")).containsExactly("4");
      s.c.run("DELETE FROM item WHERE id = 2");
      assertThat(s.c.outcome("INSERT INTO line VALUES (1, 2)")).startsWith("23503");
    });
  }

  @Test
  void anOldSnapshotDoesNotSeeANewMirror() {
    play(() -> {
      var _ = fromMirror(READ);
      s.c.run("BEGIN", READ);
      s.a.run(RAISE); // does not wait for the reader
      assertThat(fromMirror(s.another(2), READ)).containsExactly("2");
      assertThat(s.c.rows(READ)).containsExactly("1");
      s.c.run("COMMIT");
    });
  }

  @Test
  void aWriterCommitsAboveTheReadsOfMirrors() {
    play(() -> {
      for (String level : LEVELS) {
        List<String> before = fromMirror(READ);
        s.a.run("BEGIN ISOLATION LEVEL " + level, RAISE);
        s.c.run("BEGIN", READ);
        s.a.run("COMMIT");
        assertThat(s.c.rows(READ)).as(level).isEqualTo(before);
        s.c.run("COMMIT");
      }
    });
  }

  @Test
  void aWriterAfterTheResetCommitsAboveTheReadsOfMirrors() {
    play(() -> {
      var _ = fromMirror(READ);
      s.a.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE t");
      s.c.run("BEGIN", READ);
      s.b.run("ALTER TABLE item RESET (local_reads)");
      s.a.run(RAISE, "COMMIT");
      assertThat(s.c.rows(READ)).containsExactly("1");
      s.c.run("COMMIT");

      // This writer knows nothing of the parameter.
      s.a.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE t");
      s.b.run("ALTER TABLE item SET (local_reads = true)");
      assertThat(fromMirror(READ)).containsExactly("2");
      s.a.run(RAISE, "COMMIT");
      assertThat(s.c.rows(READ)).containsExactly("3");
    });
  }

  @Test
  void aReadOfARevokedMirrorIsValidatedAtTheRange() {
    play(() -> {
      Client other = s.another(2);
      for (int row = 2; row >= 1; row--) {
        var _ = fromMirror(READ);
        s.c.run("BEGIN", READ, "INSERT INTO line VALUES (" + row + ")");
        s.a.run("BEGIN", "TABLE line", "UPDATE item SET v = 0 WHERE id = " + row, "COMMIT");
        var _ = fromMirror(other, READ);
        assertThat(s.c.outcome("COMMIT")).startsWith(row == 1 ? "40001" : "ok");
      }
      for (String level : LEVELS) {
        s.a.run("INSERT INTO item VALUES (5, 5)");
        var _ = fromMirror(READ);
        s.c.run("BEGIN ISOLATION LEVEL " + level, "INSERT INTO line VALUES (5, 5)");
        s.a.run("DELETE FROM item WHERE id = 5");
        assertThat(s.c.outcome("COMMIT"))
            .as(level)
            .startsWith(level.equals("READ COMMITTED") ? "23503" : "40001");
      }
    });
  }

  @Test
  void theLoserOfARaceForAParentViolatesTheForeignKey() {
    play(() -> {
      s.a.run(LATE);
      for (String child :
          List.of(
              "INSERT INTO line VALUES (1, 5)",
              "INSERT INTO late VALUES (5); SET CONSTRAINTS ALL IMMEDIATE",
              "INSERT INTO line SELECT 1, 5 FROM t WHERE id = 1",
              // The check that was undone must not name the constraint.
              "SAVEPOINT p; INSERT INTO late VALUES (5); SET CONSTRAINTS ALL IMMEDIATE;"
                  + " ROLLBACK TO p; INSERT INTO line VALUES (1, 5)")) {
        s.a.run("INSERT INTO item VALUES (5, 5)");
        var _ = fromMirror(READ);
        s.c.run(BEGIN_READ_COMMITTED, child);
        s.a.run("UPDATE item SET id = 6 WHERE id = 5", "DELETE FROM item WHERE id = 6");
        assertThat(s.c.outcome("COMMIT"))
            .as(child)
            .startsWith("23503")
            .contains(child.contains("line") ? "line_item_fkey" : "late_item_fkey");
      }
      assertThat(s.a.rows("SELECT item FROM line UNION ALL TABLE late")).isEmpty();

      var _ = fromMirror(READ);
      s.c.run(BEGIN_READ_COMMITTED, "INSERT INTO line VALUES (1, 3)");
      s.a.run(BEGIN_READ_COMMITTED, "DELETE FROM item WHERE id = 3");
      s.c.run("COMMIT");
      assertThat(s.a.outcome("COMMIT")).startsWith("23503");
    });
  }

  @Test
  void aParentThatNoRowNeedsAnyMoreMayGo() {
    play(() -> {
      s.a.run(LATE);
      String insert = "INSERT INTO line VALUES (1, 5); ";
      String late = "INSERT INTO late VALUES (5); SET CONSTRAINTS ALL IMMEDIATE; ";
      for (String script :
          List.of(
              insert + "UPDATE line SET item = 2 -- ok",
              insert + "UPDATE line SET item = NULL -- ok",
              insert + "DELETE FROM line -- ok",
              late + "DELETE FROM late -- ok",
              insert + "INSERT INTO line VALUES (2, 5); DELETE FROM line WHERE id = 1 -- 23503",
              insert + "SAVEPOINT p; DELETE FROM line; ROLLBACK TO p -- 23503",
              insert + late + "DELETE FROM line -- 23503",
              insert + late + "DELETE FROM late -- 23503")) {
        s.a.run("DELETE FROM line", "INSERT INTO item VALUES (5, 5)");
        var _ = fromMirror(READ);
        s.c.run(BEGIN_READ_COMMITTED, script);
        s.a.run("DELETE FROM item WHERE id = 5");
        assertThat(s.c.outcome("COMMIT")).as(script).startsWith(script.split("-- ")[1]);
        assertThat(s.a.rows("SELECT item FROM line UNION ALL TABLE late")).doesNotContain("5");
      }
    });
  }

  @Test
  void anUnrelatedWriteFailsNoCommitAtReadCommitted() {
    play(() -> {
      s.a.run(
          LATE,
          "CREATE TABLE near (id int PRIMARY KEY, item int REFERENCES item)",
          "ALTER TABLE item ADD code int UNIQUE; UPDATE item SET code = id",
          "CREATE TABLE coded (code int REFERENCES item (code))");
      int id = 10;
      // The first child lies in another range than its parent, and the second in the same.
      for (String child :
          List.of(
              "INSERT INTO line VALUES (@, 1)",
              "INSERT INTO near VALUES (@, 1)",
              "INSERT INTO line VALUES (@, 1); INSERT INTO near VALUES (@, 1)",
              "INSERT INTO late VALUES (1); SET CONSTRAINTS ALL IMMEDIATE",
              "INSERT INTO coded VALUES (1)",
              "UPDATE t SET v = (SELECT sum(v) FROM item)")) {
        for (boolean reloaded : List.of(false, true)) {
          var _ = fromMirror(READ + " UNION ALL SELECT id FROM item WHERE code = 1");
          s.c.run(BEGIN_READ_COMMITTED, READ, child.replace("@", String.valueOf(++id)));
          s.a.run(RAISE, "INSERT INTO item VALUES (" + id + ", 0)");
          if (reloaded) {
            var _ = fromMirror(s.another(2), READ);
          }
          s.b.run("TABLE line", "TABLE near"); // pushes the commit
          assertThat(s.c.outcome("COMMIT")).as(child).isEqualTo("ok");
        }
      }
    });
  }

  @Test
  void restoredRowsAreSeenAtOnce() {
    play(() -> {
      String all = "SELECT * FROM item ORDER BY id";
      List<String> first = fromMirror(all);
      String before = " AS OF SYSTEM TIME '%s'".formatted(s.a.rows(NOW).getFirst());
      s.a.run("BACKUP TABLE item INTO 'sim://item'", "TRUNCATE item CASCADE");
      assertThat(s.c.rows(all)).isEmpty();
      assertThat(fromMirror(all)).isEmpty();
      s.a.run("RESTORE TABLE item" + before);
      assertThat(s.c.rows(all)).isEqualTo(first);

      for (String source : List.of(before, " FROM LATEST IN 'sim://item'")) {
        assertThat(fromMirror(all)).isEqualTo(first);
        s.a.run(RAISE);
        assertThat(s.c.rows(READ)).containsExactly("2");
        var _ = fromMirror(all);
        s.a.run("DROP TABLE item CASCADE", "RESTORE TABLE item" + source);
        assertThat(s.c.rows(all)).isEqualTo(first);
      }
      assertThat(fromMirror(all)).isEqualTo(first);
    });
  }

  @Test
  void aWriterWaitsForACommitThatReliesOnAMirror() {
    play(() -> {
      Client committer = s.another(2);
      var _ = fromMirror(READ);
      s.watcher.run("BEGIN", "INSERT INTO t VALUES (9, 0)");
      // The statement leaves the check of its key to its commit, which waits for the lock.
      Supplier<String> commit = committer.start("INSERT INTO t VALUES (9, (" + READ + "))");
      Supplier<String> write = s.a.start(RAISE);

      // The second node has answered the writer already, and must load no mirror until it is done.
      for (int i = 0; i < 5; i++) {
        assertThat(s.b.rows(READ)).containsExactly("1");
        sleep(100);
      }
      s.watcher.run("ROLLBACK");
      assertThat(commit.get()).isEqualTo("ok");
      assertThat(write.get()).isEqualTo("ok");
      assertThat(s.b.rows(READ)).containsExactly("2");
      assertThat(s.c.rows(READ)).containsExactly("2");
    });
  }

  @Test
  void aMirrorEndsWithTheLeaseOfItsNode() {
    play(() -> {
      var _ = fromMirror(READ);
      sleep(300);
      s.world.cluster().network().isolate(machine(2).id());
      long began = s.world.nanos();
      s.a.run(RAISE);
      assertThat(Duration.ofNanos(s.world.nanos() - began)).isLessThan(Duration.ofSeconds(3));
      s.world.cluster().network().heal();
      sleep(2_000);
      assertThat(node(2).catalog().timesEvicted()).isEqualTo(1);
      assertThat(s.c.rows(READ)).containsExactly("2");
      assertThat(fromMirror(READ)).containsExactly("2");
    });
  }

  @Test
  void mirrorsStayWithinTheirMemory() {
    play(() -> {
      String bytes = "massif_local_copy_bytes";
      var _ = fromMirror(READ);
      assertThat(metric(2, bytes)).isBetween(1.0, 2_000.0);
      s.c.run("SET CLUSTER SETTING sql.local_reads_memory = '2KiB'");
      s.a.run("INSERT INTO item SELECT i, i FROM generate_series(4, 500) i");
      for (int i = 0; i < 10; i++) {
        assertThat(s.c.rows("SELECT count(*) FROM item")).containsExactly("500");
        sleep(300);
      }
      assertThat(metric(2, bytes)).isZero();
      assertThat(metric(2, "massif_local_copy_refusals_total")).isEqualTo(1);

      s.c.run("RESET CLUSTER SETTING sql.local_reads_memory");
      assertThat(fromMirror("SELECT count(*) FROM item")).containsExactly("500");
      s.a.run("DROP TABLE item CASCADE");
      sleep(1_500);
      assertThat(metric(2, bytes)).isZero();
    });
  }
}
