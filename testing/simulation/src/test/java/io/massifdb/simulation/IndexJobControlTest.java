package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.txnlayer.ScanSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// PAUSE, RESUME and CANCEL JOB on index builds. Session `b` builds, on a node of its own.
@Tag("slow")
class IndexJobControlTest {
  private static final String SLOW =
      "CREATE FUNCTION slow(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS"
          + " 'BEGIN IF n = 2 THEN PERFORM pg_sleep(8); END IF; RETURN n; END'";

  private final ThreeSessions s = new ThreeSessions();

  /// A plain build keeps writers away from a table of up to 1,000 rows, and not from a larger one.
  @ParameterizedTest
  @CsvSource({"'', 300", "'', 3000", "CONCURRENTLY, 3000"})
  void aCancelledBuildLeavesNothing(String how, int rows) {
    s.play(() -> {
      fill(rows);
      Build build = begin("CREATE UNIQUE INDEX " + how + " i ON t (v)");
      s.c.run("CANCEL JOB " + build.job());

      assertCancelled(build);
      assertThat(droppedSpans()).isEqualTo(1);
      s.c.run("INSERT INTO t VALUES (0, 1)", "CREATE INDEX i ON t (v)");
      assertThat(s.c.rows("CHECK TABLE t")).isEmpty();
      assertThat(s.c.outcome("RESUME JOB " + build.job())).startsWith("55000").contains("canceled");
    });
  }

  @Test
  void aBuildThatWaitsForAWriterIsCancelledAndTheWriterCommits() {
    s.play(() -> {
      s.a.run("BEGIN", "INSERT INTO t VALUES (4, 4)");
      Build build = begin("CREATE INDEX CONCURRENTLY i ON t (v)");
      s.world.sleep(Duration.ofSeconds(18));
      s.another(1).run("CANCEL JOB " + build.job());

      assertCancelled(build);
      s.a.run("INSERT INTO t VALUES (5, 5)", "COMMIT");
      assertThat(s.b.rows("SELECT count(*) FROM t")).containsExactly("5");
    });
  }

  @Test
  void aBuildIsCancelledInTheMiddleOfAnExpression() {
    s.play(() -> {
      s.a.run(SLOW);
      Build build = begin("CREATE INDEX CONCURRENTLY i ON t (slow(v))");
      s.world.sleep(Duration.ofSeconds(2));
      s.c.run("CANCEL JOB " + build.job());

      assertCancelled(build);
      s.c.run("DROP FUNCTION slow");
    });
  }

  @ParameterizedTest
  @CsvSource({"i ON t (v), 300", "i ON t (v), 3000", "CONCURRENTLY i ON t (slow(v)), 30"})
  void aPausedBuildLetsWritersInAndItsStatementWaits(String index, int rows) {
    s.play(() -> {
      fill(rows);
      s.a.run(SLOW);
      Build build = begin("CREATE INDEX " + index);
      s.c.run("PAUSE JOB " + build.job(), "UPDATE t SET v = -v WHERE id > 20");
      s.world.sleep(Duration.ofSeconds(18));
      s.c.run("SET lock_timeout = 100", "INSERT INTO t VALUES (0, 0)");

      assertThat(s.c.rows("SELECT status FROM massif_internal.massif_jobs"))
          .containsExactly("paused");
      assertThat(build.outcome()).isNotDone();
      s.c.run("RESUME JOB " + build.job());
      assertThat(end(build)).isEqualTo("ok");
      assertThat(status(build.job())).isEqualTo("succeeded");
      assertThat(indexes()).containsExactly("i|t", "t_pkey|t");
      assertThat(s.c.rows("CHECK TABLE t")).isEmpty();
    });
  }

  @Test
  void aPausedBuildEndsWithItsStatement() {
    s.play(() -> {
      fill(300);
      Build build = begin("CREATE INDEX i ON t (v)");
      s.c.run("PAUSE JOB " + build.job());
      s.world.sleep(Duration.ofSeconds(3));
      s.c.run("SELECT pg_cancel_backend(" + s.b.pid + ")");

      assertThat(end(build)).startsWith("57014 canceling statement due to user request");
      assertThat(status(build.job())).isEqualTo("failed");
      assertThat(indexes()).containsExactly("t_pkey|t");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"CANCEL", "RESUME"})
  void aPausedBuildOutlivesItsGateway(String verb) {
    s.play(() -> {
      fill(300);
      Build build = begin("CREATE INDEX i ON t (v)");
      s.c.run("PAUSE JOB " + build.job());
      s.world.cluster().machines().get(1).crash();
      s.world.sleep(Duration.ofSeconds(60));
      assertThat(status(build.job())).isEqualTo("paused");

      s.c.run("INSERT INTO t VALUES (0, 0)", verb + " JOB " + build.job());
      boolean cancels = verb.equals("CANCEL");
      await(build.job(), cancels ? "canceled" : "succeeded");
      assertThat(indexes()).isEqualTo(cancels ? List.of("t_pkey|t") : List.of("i|t", "t_pkey|t"));
      assertThat(s.c.rows("CHECK TABLE t")).isEmpty();
    });
  }

  @Test
  void aBuildIsCancelledWhileItsDeadGatewayHasTheClaim() {
    s.play(() -> {
      s.a.run("BEGIN", "INSERT INTO t VALUES (4, 4)");
      Build build = begin("CREATE INDEX CONCURRENTLY i ON t (v)");
      s.world.cluster().machines().get(1).crash();
      s.world.sleep(Duration.ofSeconds(5));
      s.c.run("CANCEL JOB " + build.job());

      await(build.job(), "canceled");
      assertThat(indexes()).containsExactly("t_pkey|t");
    });
  }

  @Test
  void onlyTheOwnerOfTheTableOrASuperuserControlsTheBuild() {
    s.play(() -> {
      s.a.run("CREATE ROLE keeper", "CREATE ROLE writer", "ALTER TABLE t OWNER TO keeper");
      s.a.run("GRANT ALL ON t TO writer", "GRANT CREATE ON SCHEMA public TO keeper");
      s.a.run("BEGIN", "INSERT INTO t VALUES (4, 4)");
      s.b.run("SET ROLE keeper");
      Build build = begin("CREATE INDEX CONCURRENTLY i ON t (v)");
      s.c.run("SET ROLE writer");
      for (String verb : List.of("PAUSE", "RESUME", "CANCEL")) {
        assertThat(s.c.outcome(verb + " JOB " + build.job())).startsWith("42501");
      }
      assertThat(status(build.job())).isEqualTo("running");

      s.c.run("SET ROLE keeper", "PAUSE JOB " + build.job(), "CANCEL JOB " + build.job());
      assertCancelled(build);
    });
  }

  @Test
  void theOwnerOfTheTableNeedsThePrivilegesOfTheRoleThatBuilds() {
    s.play(() -> {
      s.a.run("CREATE ROLE keeper", "CREATE ROLE admin SUPERUSER", "ALTER TABLE t OWNER TO keeper");
      s.a.run("BEGIN", "INSERT INTO t VALUES (4, 4)");
      s.b.run("SET ROLE admin");
      Build build = begin("CREATE INDEX CONCURRENTLY i ON t (v)");
      s.c.run("SET ROLE keeper");
      for (String verb : List.of("PAUSE", "RESUME", "CANCEL")) {
        assertThat(s.c.outcome(verb + " JOB " + build.job()))
            .startsWith("42501 must have the privileges of the role that started the job");
      }
      assertThat(s.c.rows("SELECT status FROM massif_internal.massif_jobs"))
          .containsExactly("running");

      s.watcher.run("GRANT admin TO keeper");
      s.c.run("CANCEL JOB " + build.job());
      assertCancelled(build);
    });
  }

  @Test
  void aPausedBuildIsCancelledOnceItsTableIsGone() {
    s.play(() -> {
      fill(300);
      Build build = begin("CREATE INDEX i ON t (v)");
      s.c.run("PAUSE JOB " + build.job());
      s.world.sleep(Duration.ofSeconds(3));
      s.c.run("SELECT pg_terminate_backend(" + s.b.pid + ")");
      s.world.sleep(Duration.ofSeconds(15));
      assertThat(status(build.job())).isEqualTo("paused");

      s.c.run("DROP TABLE t");
      s.world.sleep(Duration.ofSeconds(15));
      assertThat(status(build.job())).isEqualTo("canceled");
    });
  }

  @Test
  void aRebuildThatIsCancelledAfterItsFirstSwapBuildsNoMoreCopies() {
    s.play(() -> {
      s.a.run("CREATE TABLE d (k int, v int)", "INSERT INTO d VALUES (1, 1), (2, 2)");
      s.a.run("CREATE INDEX ON d (k)", "CREATE INDEX ON d (v)", "BEGIN", "TABLE d");
      Build build = begin("REINDEX TABLE CONCURRENTLY d");
      s.world.sleep(Duration.ofSeconds(5));
      assertThat(s.c.outcome("CANCEL JOB " + build.job())).contains("about to finish");
      s.c.run("SELECT pg_cancel_backend(" + s.b.pid + ")");
      assertThat(end(build)).startsWith("57014");
      s.a.run("COMMIT");
      s.world.sleep(Duration.ofSeconds(40));

      // The old index is still dropped in steps, by a job of its own.
      assertThat(s.c.wire.query("SHOW JOBS").rows())
          .map(job -> job.get(1) + " " + job.get(3))
          .containsExactlyInAnyOrder(
              "CREATE INDEX succeeded",
              "CREATE INDEX succeeded",
              "CREATE INDEX failed",
              "DROP INDEX succeeded");
      assertThat(s.c.rows("CHECK TABLE d")).isEmpty();
      s.c.run("TRUNCATE d");
    });
  }

  @Test
  void theRecordsOfTheLastHundredJobsStay() {
    s.play(() -> {
      for (int i = 0; i < 51; i++) {
        s.a.run("CREATE INDEX i ON t (v)", "DROP INDEX CONCURRENTLY i");
      }
      s.world.sleep(Duration.ofSeconds(65));
      assertThat(s.c.rows("SHOW JOBS")).hasSize(100);
    });
  }

  @Test
  void aCancelledRebuildOfPartitionsRemovesAllCopies() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE d (k int, v int) PARTITION BY LIST (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES IN (1)",
          "CREATE TABLE d2 PARTITION OF d FOR VALUES IN (2)",
          "INSERT INTO d VALUES (1, 1), (2, 2)",
          "CREATE INDEX ON d (v)",
          "CREATE INDEX ON d (v, k)");
      String all = "SELECT indexrelid, indisvalid FROM pg_index ORDER BY 1";
      List<String> before = s.c.rows(all);
      s.a.run("BEGIN", "INSERT INTO d VALUES (1, 3), (2, 4)");
      for (String sql :
          List.of("CREATE INDEX CONCURRENTLY i ON d1 (k)", "REINDEX TABLE CONCURRENTLY d1")) {
        Build build = begin(sql);
        s.c.run("CANCEL JOB " + build.job());
        assertThat(end(build)).startsWith("57014");
        assertThat(s.c.rows(all)).isEqualTo(before);
      }
      s.a.run("COMMIT");
      // TRUNCATE refuses a table with an unfinished index.
      s.c.run("TRUNCATE d");
    });
  }

  @Test
  void aDropCannotBeUndone() {
    s.play(() -> {
      s.a.run("CREATE INDEX i ON t (v)", "BEGIN", "TABLE t");
      Build drop = begin("DROP INDEX CONCURRENTLY i");
      assertThat(s.c.outcome("CANCEL JOB " + drop.job()))
          .startsWith("55000")
          .contains("cannot be undone");
      s.a.run("COMMIT");
      assertThat(end(drop)).isEqualTo("ok");
    });
  }

  private record Build(String job, CompletableFuture<String> outcome) {}

  /// Returns as soon as the statement's job is listed.
  private Build begin(String sql) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    s.world.spawn("builder", () -> outcome.complete(s.b.outcome(sql)));
    while (true) {
      assertThat(outcome).isNotDone();
      for (var job : s.watcher.wire.query("SHOW JOBS").rows()) {
        if ("running".equals(job.get(3))) {
          return new Build(Objects.requireNonNull(job.getFirst()), outcome);
        }
      }
    }
  }

  private String end(Build build) {
    while (!build.outcome().isDone()) {
      s.world.sleep(Duration.ofMillis(10));
    }
    return build.outcome().join();
  }

  private void assertCancelled(Build build) {
    long began = s.world.nanos();
    assertThat(end(build)).startsWith("57014 job " + build.job() + " was canceled");
    assertThat(Duration.ofNanos(s.world.nanos() - began)).isLessThan(Duration.ofSeconds(3));
    assertThat(status(build.job())).isEqualTo("canceled");
    assertThat(indexes()).containsExactly("t_pkey|t");
  }

  private void fill(int rows) {
    s.a.run("INSERT INTO t SELECT g, g FROM generate_series(4, " + rows + ") g");
  }

  private String status(String job) {
    return s.watcher
        .rows("SELECT status FROM massif_internal.massif_jobs WHERE job_id = " + job)
        .getFirst();
  }

  private void await(String job, String status) {
    while (!status(job).equals(status)) {
      s.world.sleep(Duration.ofMillis(500));
    }
  }

  private List<String> indexes() {
    return s.watcher.rows(
        "SELECT indexrelid::regclass::text, indisvalid FROM pg_index"
            + " WHERE indrelid = 't'::regclass ORDER BY 1");
  }

  /// Counts the spans whose space the cluster is going to give back.
  private int droppedSpans() {
    var node = Objects.requireNonNull(s.world.cluster().machines().getFirst().sql()).node();
    return new JobTransactions(node.services().transactions())
        .read(it -> JobTransactions.scan(it, ScanSpec.all(KeySpan.prefix(CatalogKeys.DROPPED))))
        .size();
  }
}
