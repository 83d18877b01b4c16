package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.changefeed.FeedReading.node;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.changefeed.feed.ChangeFeed;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Measures a feed over a large table on three nodes; `-Dmassif.rows` sets its size.
@Tag("long")
@Tag("streams")
@Timeout(1_200)
class ChangeFeedAtSizeTest {
  private static final int ROWS = Integer.getInteger("massif.rows", 1_000_000);
  private static final int WRITES = 500;

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private final SqlServices reader = node(CLUSTER, 1).services();
  private final History history = reader.history();
  private final List<Long> lags = new CopyOnWriteArrayList<>();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong memory = new AtomicLong();
  private final AtomicLong disk = new AtomicLong();
  private volatile Timestamp resolved = Timestamp.ZERO;
  private volatile boolean done;

  @Test
  void aFeedKeepsUpWithSmallWritesAndOneOfEveryRow() throws Exception {
    try (Connection small = CLUSTER.connect(0);
        Connection large = CLUSTER.connect(2)) {
      run(
          small,
          "BEGIN",
          "CREATE TABLE t (id INT PRIMARY KEY, v BIGINT, filler TEXT)",
          "INSERT INTO t SELECT g, 0, md5(g::text) FROM generate_series(1, %d) g"
              .formatted(ROWS + 2 * WRITES),
          "COMMIT");
      Timestamp start = now();
      CompletableFuture<Void> following =
          CompletableFuture.runAsync(() -> follow(start), Thread::startVirtualThread);
      catchUp(following);

      write(small, following, "small writes");
      long since = System.nanoTime();
      run(large, "BEGIN", "UPDATE t SET v = v + 1 WHERE id <= " + ROWS);
      report("the large update ran", since);
      catchUp(following);
      write(small, following, "small writes beside the open update");
      since = System.nanoTime();
      run(large, "COMMIT");
      report("it committed", since);
      catchUp(following);
      report("it was delivered", since);
      done = true;
      following.join();
      assertThat(rows.getAndSet(0)).isEqualTo(ROWS + 2L * WRITES);

      since = System.nanoTime();
      History other = node(CLUSTER, 0).services().history();
      try (ChangeFeed feed =
          node(CLUSTER, 0).streams().feeds().open(FeedReading.tables(other, "t"), start)) {
        FeedReading.readUpTo(feed, now(), this::take);
      }
      report("all of it was read again, as a backlog on another node,", since);
      assertThat(rows.get()).isEqualTo(ROWS + 2L * WRITES);
      System.out.printf(
          "feed: at most %d MiB of query memory, %d MiB on disk%n",
          memory.get() >> 20, disk.get() >> 20);
      assertThat(memory.get()).isLessThan(64L << 20);
    }
  }

  private Timestamp now() {
    return reader.transactions().now();
  }

  private void follow(Timestamp start) {
    try (ChangeFeed feed =
        node(CLUSTER, 1).streams().feeds().open(FeedReading.tables(history, "t"), start)) {
      while (!done) {
        // Without a wait each call does one step, so that the memory is seen while it is in use.
        FeedEvent event = feed.next(Duration.ZERO);
        if (event != null) {
          take(event);
          continue;
        }
        memory.accumulateAndGet(reader.memory().usedBytes(), Math::max);
        disk.accumulateAndGet(reader.spill().usedBytes(), Math::max);
        Thread.sleep(1);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void take(FeedEvent event) {
    switch (event) {
      case FeedEvent.Begin _ -> {}
      case FeedEvent.Row _ -> rows.incrementAndGet();
      case FeedEvent.Commit(Timestamp commit) ->
          lags.add(System.currentTimeMillis() - commit.millis());
      case FeedEvent.Resolved(Timestamp upTo) -> resolved = upTo;
    }
  }

  private void catchUp(CompletableFuture<Void> following) {
    Timestamp target = now();
    await("the feed has caught up", Duration.ofMinutes(20))
        .until(() -> {
          var _ = following.getNow(null); // throws if the reader has failed
          return !resolved.isBefore(target);
        });
  }

  /// A hundred point writes a second.
  private void write(Connection connection, CompletableFuture<Void> following, String what)
      throws Exception {
    lags.clear();
    long visited = FeedReading.keysVisited(CLUSTER);
    long since = System.nanoTime();
    for (int i = 1; i <= WRITES; i++) {
      run(connection, "UPDATE t SET v = v + 1 WHERE id = " + (ROWS + WRITES + i));
      Thread.sleep(Duration.ofNanos(since + i * 10_000_000L - System.nanoTime()));
    }
    report(WRITES + " " + what + " ran", since);
    catchUp(following);
    List<Long> sorted = lags.stream().sorted().toList();
    assertThat(sorted).hasSize(WRITES);
    System.out.printf(
        "feed: lag median %d ms, p99 %d ms; %d keys visited%n",
        sorted.get(WRITES / 2),
        sorted.get(WRITES * 99 / 100),
        FeedReading.keysVisited(CLUSTER) - visited);
  }

  private static void report(String what, long since) {
    System.out.printf("feed: %s in %.1f s%n", what, (System.nanoTime() - since) / 1e9);
  }
}
