package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A snapshot never takes a transaction for ended whose rows it does not see, at whichever node
/// that runs.
class TransactionSnapshotsTest {
  private static final String ID = "SELECT pg_current_xact_id()";
  private static final String HORIZON = "pg_snapshot_xmin(pg_current_snapshot())";

  private final ThreeSessions s = new ThreeSessions();

  @Test
  void acrossNodes() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE outbox (n serial PRIMARY KEY, writer xid8 DEFAULT pg_current_xact_id())");
      aRunningWriterHoldsTheHorizon();
      aCommitAfterTheSnapshotStaysInvisible();
      anOldTransactionTakesANewId();
      aPreparedTransactionRunsUntilItsDecision();
      aFailedBlockHoldsNothingBack();
      aPollerGetsEachRowOnce();
      aDeadGatewayIsWaitedFor();
    });
  }

  private static String write(ThreeSessions.Client client) {
    return client.rows("INSERT INTO outbox DEFAULT VALUES RETURNING writer").getFirst();
  }

  /// Returns whether the id is below the horizon, whether it is visible, and its status.
  private static String seen(ThreeSessions.Client client, String id) {
    return client
        .rows(
            "SELECT id < %s, pg_visible_in_snapshot(id, pg_current_snapshot()), pg_xact_status(id) FROM (SELECT '%s'::xid8) s (id)"
                .formatted(HORIZON, id))
        .getFirst();
  }

  private void aRunningWriterHoldsTheHorizon() {
    s.a.run("BEGIN");
    String slow = write(s.a);
    String quick = write(s.b);
    assertThat(seen(s.c, slow)).isEqualTo("f|f|in progress");
    assertThat(seen(s.c, quick)).isEqualTo("f|t|committed");
    assertThat(s.c.rows("SELECT pg_snapshot_xip(pg_current_snapshot())")).containsExactly(slow);
    s.a.run("COMMIT");
    assertThat(List.of(seen(s.c, slow), seen(s.c, quick))).containsOnly("t|t|committed");
  }

  private void aCommitAfterTheSnapshotStaysInvisible() {
    s.a.run("BEGIN");
    String id = write(s.a);
    s.c.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT * FROM outbox");
    s.a.run("COMMIT");
    assertThat(s.c.rows("SELECT n FROM outbox WHERE writer = '" + id + "'")).isEmpty();
    assertThat(seen(s.c, id)).isEqualTo("f|f|committed");
    s.c.run("COMMIT");
  }

  private void anOldTransactionTakesANewId() {
    s.a.run("BEGIN", "SELECT * FROM t");
    String horizon = s.c.rows("SELECT " + HORIZON).getFirst();
    assertThat(Long.parseLong(write(s.a))).isGreaterThan(Long.parseLong(horizon));
    s.a.run("COMMIT");
  }

  private void aPreparedTransactionRunsUntilItsDecision() {
    s.a.run("BEGIN", "SELECT * FROM t");
    s.c.run("SELECT " + HORIZON);
    String id = write(s.a);
    s.a.run("PREPARE TRANSACTION 'p'");
    assertThat(seen(s.c, id)).isEqualTo("f|f|in progress");
    s.c.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT * FROM t");
    s.b.run("COMMIT PREPARED 'p'");
    assertThat(seen(s.c, id)).isEqualTo("f|f|committed");
    s.c.run("COMMIT");
    assertThat(seen(s.c, id)).isEqualTo("t|t|committed");
  }

  private void aFailedBlockHoldsNothingBack() {
    s.a.run("BEGIN");
    String id = s.a.rows(ID).getFirst();
    assertThat(s.a.outcome("SELECT 1 / 0")).startsWith("22012");
    assertThat(seen(s.c, id)).isEqualTo("t|t|aborted");
    s.a.run("ROLLBACK");
  }

  private void aPollerGetsEachRowOnce() {
    s.a.run("DELETE FROM outbox");
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      ThreeSessions.Client client = s.another(i % 3);
      Duration pause = Duration.ofMillis(7L * i);
      CompletableFuture<Void> done = new CompletableFuture<>();
      writers.add(done);
      s.world.spawn(
          "writer",
          () -> {
            for (int round = 0; round < 15; round++) {
              client.run("BEGIN", "SELECT * FROM t");
              s.world.sleep(pause);
              write(client);
              s.world.sleep(pause);
              client.run("COMMIT");
            }
            done.complete(null);
          });
    }
    List<String> received = new ArrayList<>();
    String last = "0";
    for (boolean writing = true; writing; ) {
      writing = !writers.stream().allMatch(CompletableFuture::isDone);
      for (String writer :
          s.c.rows(
              "SELECT writer FROM outbox WHERE writer > '%s' AND writer < %s ORDER BY 1"
                  .formatted(last, HORIZON))) {
        received.add(writer);
        last = writer;
      }
      s.world.sleep(Duration.ofMillis(2));
    }
    assertThat(received).hasSize(60).isEqualTo(s.c.rows("SELECT writer FROM outbox ORDER BY 1"));
  }

  private void aDeadGatewayIsWaitedFor() {
    s.c.run("BEGIN");
    String id = write(s.c);
    s.a.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT * FROM outbox");
    s.c.run("COMMIT");
    s.world.cluster().machines().get(2).crash();
    assertThat(s.a.outcome("SELECT " + HORIZON)).startsWith("40001");
    s.a.run("ROLLBACK");
    s.world.sleep(Duration.ofSeconds(15));
    assertThat(seen(s.a, id)).isEqualTo("t|t|null");
  }
}
