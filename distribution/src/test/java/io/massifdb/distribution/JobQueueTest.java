package io.massifdb.distribution;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// PGMQ, a queue that is written in PL/pgSQL, on three processes, each of which is killed in turn.
/// `-Dmassif.pgmq` names its script `pgmq.sql`.
@EnabledIfSystemProperty(named = "massif.pgmq", matches = ".+")
class JobQueueTest {
  private static final int WORKERS = 4;
  private static final int JOBS_BETWEEN_FAULTS = 200;

  /// The table of effects has no key, so a job that ran twice would show.
  private static final String APPLICATION =
      """
      SELECT pgmq.create('jobs');
      CREATE TABLE submitted (job bigint);
      CREATE TABLE effects (job bigint);
      CREATE PROCEDURE submit(job bigint) LANGUAGE plpgsql AS $$
      BEGIN
        INSERT INTO submitted VALUES (job);
        PERFORM pgmq.send('jobs', jsonb_build_object('job', job));
      END $$;
      CREATE FUNCTION run_one(OUT job bigint) LANGUAGE plpgsql AS $$
      DECLARE
        taken pgmq.message_record;
      BEGIN
        FOR taken IN SELECT * FROM pgmq.read('jobs', 600, 1) LOOP
          job := taken.message ->> 'job';
          INSERT INTO effects VALUES (job);
          PERFORM pgmq.archive('jobs', taken.msg_id);
        END LOOP;
      END $$
      """;

  @TempDir private Path directory;

  private final AtomicBoolean stop = new AtomicBoolean();
  private final AtomicLong lastJob = new AtomicLong();
  private final Set<Long> acknowledged = new ConcurrentSkipListSet<>();
  private final Set<Long> reportedDone = new ConcurrentSkipListSet<>();
  private final List<Future<?>> clients = new ArrayList<>();

  private interface Step {
    void run(Connection connection) throws SQLException;
  }

  @Test
  @Timeout(600)
  void everyJobRunsExactlyOnce() throws Exception {
    try (Cluster nodes = Cluster.founded(directory, 3);
        HikariDataSource pool = pool(nodes.url())) {
      try (Connection connection = pool.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute(Files.readString(Path.of(System.getProperty("massif.pgmq"))));
        statement.execute(APPLICATION);
      }
      workThroughKills(nodes, pool);
      try (Connection connection = pool.getConnection()) {
        // The locks of a killed node's transactions may hide a job for a moment.
        while (!column(connection, "SELECT msg_id FROM pgmq.q_jobs LIMIT 1").isEmpty()) {
          runOne(connection);
        }
        check(connection);
      }
    }
  }

  private void workThroughKills(Cluster nodes, HikariDataSource pool) throws Exception {
    try (ExecutorService executor = Executors.newCachedThreadPool()) {
      clients.add(executor.submit(() -> repeat(pool, this::submit)));
      for (int i = 0; i < WORKERS; i++) {
        clients.add(executor.submit(() -> repeat(pool, this::runOne)));
      }
      try {
        for (int node = 1; node <= 3; node++) {
          awaitMoreJobs();
          nodes.kill(node);
          awaitMoreJobs();
          nodes.launch(node);
          nodes.awaitHealthy(node);
        }
      } finally {
        stop.set(true);
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
  }

  private void check(Connection connection) throws SQLException {
    List<Long> submitted = column(connection, "SELECT job FROM submitted ORDER BY 1");
    assertThat(submitted).doesNotHaveDuplicates().containsAll(acknowledged);
    assertThat(column(connection, "SELECT job FROM effects ORDER BY 1"))
        .isEqualTo(submitted)
        .containsAll(reportedDone);
    assertThat(column(connection, "SELECT (message ->> 'job')::int8 FROM pgmq.a_jobs ORDER BY 1"))
        .isEqualTo(submitted);
    System.out.printf("%d jobs ran once each across three kills%n", submitted.size());
  }

  private void submit(Connection connection) throws SQLException {
    long job = lastJob.incrementAndGet();
    try (CallableStatement call = connection.prepareCall("CALL submit(?)")) {
      call.setLong(1, job);
      call.execute();
    }
    acknowledged.add(job);
  }

  private void runOne(Connection connection) throws SQLException {
    try (CallableStatement call = connection.prepareCall("{? = call run_one()}")) {
      call.registerOutParameter(1, Types.BIGINT);
      call.execute();
      long job = call.getLong(1);
      if (!call.wasNull()) {
        assertThat(reportedDone.add(job)).as("job %d is reported once", job).isTrue();
      }
    }
  }

  /// A lost connection, a conflict or an unknown outcome is expected; other errors are not.
  private Void repeat(HikariDataSource pool, Step step) throws SQLException {
    while (!stop.get()) {
      try (Connection connection = pool.getConnection()) {
        step.run(connection);
      } catch (SQLException e) {
        if (e.getSQLState() != null && !e.getSQLState().matches("(08|40|57)...")) {
          throw e;
        }
      }
    }
    return null;
  }

  private void awaitMoreJobs() {
    int wanted = reportedDone.size() + JOBS_BETWEEN_FAULTS;
    await("more jobs are done", Duration.ofMinutes(5))
        .until(() -> {
          for (Future<?> client : clients) {
            if (client.isDone()) {
              client.get();
            }
          }
          return reportedDone.size() >= wanted;
        });
  }

  private static List<Long> column(Connection connection, String sql) throws SQLException {
    List<Long> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getLong(1));
      }
    }
    return values;
  }

  private static HikariDataSource pool(String url) {
    HikariConfig configuration = new HikariConfig();
    configuration.setJdbcUrl(url);
    configuration.setUsername("massif");
    configuration.setMaximumPoolSize(WORKERS + 1);
    return new HikariDataSource(configuration);
  }
}
