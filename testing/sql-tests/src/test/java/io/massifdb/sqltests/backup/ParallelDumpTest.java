package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `pg_dump -j` through a balancer, while money moves between the tables that it reads.
@Tag("long")
@Tag("backup")
@Timeout(90)
class ParallelDumpTest {
  private static final int NODES = 3;
  private static final int TABLES = 6;

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(NODES);

  @TempDir Path folder;

  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger transfers = new AtomicInteger();
  private final AtomicBoolean dumped = new AtomicBoolean();
  private final CountDownLatch transferring = new CountDownLatch(1);

  @Test
  void theRestoredTotalIsConserved() throws Exception {
    Path dump = ThrowawayPostgres.program("pg_dump").orElse(null);
    Path restore = ThrowawayPostgres.program("pg_restore").orElse(null);
    assumeTrue(dump != null && restore != null, "SKIPPED: needs pg_dump and pg_restore");
    fill();
    String archive = folder.resolve("archive").toString();
    FutureTask<Void> load = new FutureTask<>(this::transfer);
    try (ServerSocket balancer = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> balance(balancer));
      Thread.ofVirtual().start(load);
      transferring.await();
      call(dump, balancer.getLocalPort(), "bank", "-j", "3", "-Fd", "-f", archive);
    } finally {
      dumped.set(true);
    }
    load.get();
    assertThat(connections).hasValueGreaterThanOrEqualTo(4);

    call(restore, CLUSTER.running().sqlPort(0), "restored", "--exit-on-error", archive);
    String accounts =
        IntStream.range(0, TABLES)
            .mapToObj(table -> "SELECT * FROM accounts" + table)
            .collect(Collectors.joining(" UNION ALL ", "(", ") a"));
    try (Connection restored = CLUSTER.connect(1, "massif", "restored")) {
      assertThat(rows(restored, "SELECT count(*), sum(balance) FROM " + accounts))
          .containsExactly("3000|3000000");
      int logged = Integer.parseInt(rows(restored, "SELECT count(*) FROM log").getFirst());
      assertThat(logged).isPositive().isLessThan(transfers.get());
      assertThat(rows(restored, "SELECT sum(balance) - 500000 FROM accounts1"))
          .containsExactly(Integer.toString(logged));
      assertThat(rows(restored, "SELECT nextval('log_id_seq') > max(id) FROM log"))
          .containsExactly("t");
      assertThat(rows(restored, "SELECT encode(lo_get(77), 'escape')")).containsExactly("terms");
    }
  }

  private static void fill() throws SQLException {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE bank", "CREATE DATABASE restored");
    }
    try (Connection bank = CLUSTER.connect(0, "massif", "bank")) {
      run(bank, "CREATE TABLE log (id serial PRIMARY KEY)", "SELECT lo_from_bytea(77, 'terms')");
      for (int i = 0; i < TABLES; i++) {
        run(
            bank,
            "CREATE TABLE accounts" + i + " (id int PRIMARY KEY, balance int)",
            "INSERT INTO accounts" + i + " SELECT g, 1000 FROM generate_series(1, 500) g",
            "ALTER TABLE accounts" + i + " SPLIT AT VALUES (250)");
      }
    }
  }

  /// The first table pays 1 to each of the others, so any two snapshots of the tables disagree.
  private Void transfer() throws SQLException {
    try (Connection bank = CLUSTER.connect(2, "massif", "bank")) {
      while (!dumped.get()) {
        StringBuilder sql = new StringBuilder("BEGIN; INSERT INTO log DEFAULT VALUES;");
        for (int i = 0; i < TABLES; i++) {
          sql.append(
              "UPDATE accounts%d SET balance = balance + %d WHERE id = %d;"
                  .formatted(i, i == 0 ? 1 - TABLES : 1, transfers.get() * 37 % 500 + 1));
        }
        run(bank, sql + "COMMIT");
        transfers.incrementAndGet();
        transferring.countDown();
      }
      return null;
    } finally {
      transferring.countDown();
    }
  }

  /// Gives each connection to the next node.
  private void balance(ServerSocket balancer) {
    try {
      while (true) {
        Socket client = balancer.accept();
        int port = CLUSTER.running().sqlPort(connections.getAndIncrement() % NODES);
        Socket node = new Socket(balancer.getInetAddress(), port);
        Thread.ofVirtual().start(() -> forward(client, node));
        Thread.ofVirtual().start(() -> forward(node, client));
      }
    } catch (IOException _) {
      // The test has closed the balancer.
    }
  }

  private static void forward(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has closed both sockets.
    }
  }

  private void call(Path program, int port, String database, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString(), "-h", "127.0.0.1"));
    command.addAll(List.of("-p", Integer.toString(port), "-U", "massif", "-d", database));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int status = process.waitFor();
      assertThat(status).as("%s", Files.readString(log)).isZero();
    } finally {
      process.destroy();
    }
  }
}
