package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.jdbc.MassifDataSource;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Three real processes are restarted and upgraded one at a time under [PooledBank]. The property
/// `massif.previous` names the launcher of the previous release, and `massif.rows` says how many
/// rows a node misses while it is down.
@Tag("long")
@Tag("upgrade")
@Timeout(900)
class RollingMaintenanceTest {
  private static final String FINALIZED = "format version " + StoreFormat.CURRENT + " is active";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<String> errors = new ArrayList<>();

  @Test
  void rollingRestart() throws Exception {
    try (Cluster nodes = Cluster.founded(directory, 3);
        PooledBank bank = new PooledBank(nodes.url())) {
      report("start", bank);
      roll(nodes, bank, null, 1, 2, 3);
      assertThat(nodes.admin(2, "drain", "1").succeeded()).startsWith("node 1 is drained");
      assertThat(nodes.admin(2, "list").out()).contains("1 draining");
      report("drain", bank);
      nodes.terminate(1);
      report("stop after the drain", bank);
      bank.execute(
          "CREATE TABLE missed AS SELECT g FROM generate_series(1, %d) g"
              .formatted(Integer.getInteger("massif.rows", 50_000)));
      report("load while node 1 is down", bank);
      nodes.launch(1);
      report("node 1 was catching up at " + nodes.awaitHealthy(1) + " looks", bank);
      assertThat(nodes.admin(2, "list").out()).doesNotContain("draining");
      nodes.terminate(2);
      report("node 2 stopped, so all needs node 1", bank);
      bank.check();
      assertThat(errors).isEmpty();

      stopAtOnce(nodes, 1, 3);
    }
  }

  /// Applications keep the driver of the last release until the nodes are upgraded.
  @Test
  @EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
  void upgradeBackForwardAndFinalize() throws Exception {
    String previous = System.getProperty("massif.previous");
    try (Cluster nodes = Cluster.foundedBy(previous, directory, 3);
        URLClassLoader driver = driverOf(previous);
        PooledBank bank = new PooledBank(dataSource(driver, nodes.url()))) {
      report("start", bank);
      roll(nodes, bank, null, 1, 2);
      assertThat(nodes.admin(1, "finalize").failed(1))
          .contains("node 3 speaks " + (nodes.format(3) - 1) + "-" + nodes.format(3));
      roll(nodes, bank, null, 3);
      changeSchema(bank, "by_new");
      assertThat(nodes.admin(1, "status").out()).contains("is not finalized");
      assertThat(nodes.log(3)).contains("is not finalized");
      report("schema changes", bank);

      roll(nodes, bank, previous, 1, 2, 3);
      bank.execute("INSERT INTO by_new (note) VALUES ('old'); CHECK TABLE by_new, accounts");
      changeSchema(bank, "by_old");
      report("schema changes", bank);

      roll(nodes, bank, null, 1, 2, 3);

      assertThat(nodes.admin(1, "finalize").succeeded()).startsWith(FINALIZED);
      report("finalize", bank);
      bank.check();
      assertThat(errors).isEmpty();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
  void finalizingShutsAnOlderFormatOut() throws Exception {
    String previous = System.getProperty("massif.previous");
    try (Cluster nodes = Cluster.foundedBy(previous, directory, 3)) {
      nodes.terminate(1, 2, 3);
      nodes.useLauncher(null);
      for (int node = 1; node <= 3; node++) {
        nodes.launch(node);
      }
      for (int node = 1; node <= 3; node++) {
        nodes.awaitHealthy(node);
      }
      finalizeWithoutThirdNode(nodes, previous);
    }
  }

  private void finalizeWithoutThirdNode(Cluster nodes, String previous) throws Exception {
    try (PooledBank bank = new PooledBank(nodes.url())) {
      nodes.terminate(3);
      int olderFormat = nodes.format(1);
      assertThat(nodes.admin(1, "finalize").succeeded()).startsWith(FINALIZED);
      bank.execute("SET CLUSTER SETTING drain.timeout = '20s'");
      // Node 3 was down, so its directory is not marked: the cluster turns the old build away.
      nodes.useLauncher(previous);
      nodes.launch(3);
      String refusal = "active version is " + StoreFormat.CURRENT + ": upgrade it";
      nodes.await(
          "node 3 is refused", Duration.ofSeconds(60), () -> nodes.log(3).contains(refusal));
      report("finalize", bank);
      bank.check();

      stopAtOnce(nodes, 1, 2, 3);
      nodes.launch(2);
      assertThat(nodes.awaitEnd(2).failed(1))
          .contains(
              "has format version %d, and this build reads versions up to %d"
                  .formatted(StoreFormat.CURRENT, olderFormat));
      assertThat(errors).isEmpty();
    }
  }

  /// A session is replaced only where both nodes report its state.
  @Test
  @EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
  void theNewDriverLosesNoStateAtTheLastRelease() throws Exception {
    try (Cluster nodes = Cluster.foundedBy(System.getProperty("massif.previous"), directory, 3);
        Connection session = DriverManager.getConnection(nodes.url());
        Statement statement = session.createStatement()) {
      statement.execute("DO $$ BEGIN PERFORM set_config('app.' || 'teller', 'ann', false); END $$");
      try (ResultSet here =
          statement.executeQuery(
              "SELECT node_id FROM massif_internal.massif_nodes WHERE is_current")) {
        assertThat(here.next()).isTrue();
        nodes.terminate(here.getInt(1));
      }
      try (ResultSet teller =
          statement.executeQuery("SELECT current_setting('app.teller', true)")) {
        assertThat(teller.next()).isTrue();
        assertThat(teller.getString(1)).isEqualTo("ann");
      } catch (SQLException e) {
        assertThat(e.getSQLState()).isEqualTo("08006");
      }
    }
  }

  private static URLClassLoader driverOf(String launcher) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(
            Path.of(launcher).resolveSibling("lib"), "{jdbc-driver,postgresql}-*.jar")) {
      for (Path jar : found) {
        jars.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static DataSource dataSource(ClassLoader driver, String url)
      throws ReflectiveOperationException {
    return (DataSource)
        driver
            .loadClass(MassifDataSource.class.getName())
            .getConstructor(String.class)
            .newInstance(url);
  }

  private static void stopAtOnce(Cluster nodes, int... running) throws Exception {
    long began = System.nanoTime();
    nodes.terminate(running);
    Duration stop = Duration.ofNanos(System.nanoTime() - began);
    System.out.println("SIGTERM of all running nodes at once: " + stop.toMillis() + " ms");
    assertThat(stop).isLessThan(Duration.ofSeconds(8));
  }

  private static void changeSchema(PooledBank bank, String table) throws SQLException {
    bank.execute("CREATE TABLE " + table + " (id serial PRIMARY KEY, note text)");
    bank.execute("INSERT INTO " + table + " (note) SELECT g FROM generate_series(1, 500) g");
    bank.execute("CREATE INDEX ON " + table + " (note)");
    bank.execute("CREATE ROLE " + table + " LOGIN");
    bank.execute("CREATE DATABASE " + table);
    bank.execute("ALTER TABLE " + table + " SPLIT AT VALUES (250)");
  }

  /// Reports the stop and the start of each node apart: a new JVM is slow at first.
  private void roll(Cluster nodes, PooledBank bank, @Nullable String build, int... order)
      throws Exception {
    for (int node : order) {

      long began = System.nanoTime();
      nodes.terminate(node);
      long millis = (System.nanoTime() - began) / 1_000_000;
      report("node %d stopped in %d ms".formatted(node, millis), bank);
      nodes.useLauncher(build);
      nodes.launch(node);
      nodes.awaitHealthy(node);
      report("node %d started with %s".formatted(node, build == null ? "this build" : build), bank);
    }
  }

  private void report(String step, PooledBank bank) throws InterruptedException {
    PooledBank.Stretch stretch = bank.look();
    System.out.println(step + ": " + stretch);
    errors.addAll(stretch.errors());
  }
}
