package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.testkit.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Searches the files of killed processes for planted text. Node 1 founds the cluster and the
/// others get their replicas as snapshots. The same steps run without and with a key.
@Tag("long")
@Tag("nodes")
class EncryptedFilesTest {
  // No four letters repeat, so compression leaves the first occurrence in a block as it is.
  private static final String KEY = "Kq7ZxW2mYb9T";
  private static final String VALUE = "Vr4JdN8sHc3L";
  private static final String PASSPHRASE = "Pg6FuE1wAz5R";
  private static final String PASSWORD = "Sn0XtB7kDy2M";
  private static final List<String> PLANTED = List.of(KEY, VALUE, PASSPHRASE, PASSWORD);
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final String SUM = "SELECT count(*), sum(hashtext(k || v)::int8) FROM t";

  @TempDir Path directory;

  @Test
  @Timeout(300)
  void withoutAKeyEverythingIsFoundUntilTheNodeIsConverted() throws Exception {
    try (Cluster cluster = Cluster.founded(directory, 1)) {
      String sum = plantAndKill(cluster);
      assertThat(found(cluster.data(1).resolve("raft"))).containsAll(PLANTED);
      assertThat(found(cluster.data(1).resolve("engine"))).contains(KEY, VALUE);
      assertThat(found(cluster.data(1).resolve("spill"))).contains(KEY, VALUE);
      assertThat(found(directory.resolve("staged"))).contains(KEY, VALUE);
      assertThat(found(cluster.data(2).resolve("engine"))).containsAll(PLANTED);

      restart(cluster, withKey());
      assertThat(cluster.query(2, SUM)).isEqualTo(sum);
      for (int node : NODES) {
        cluster.await(
            "no plain file is left",
            Duration.ofSeconds(60),
            () -> cluster.get(node, "/metrics").contains("\nmassif_store_encrypted 1"));
      }
      NODES.forEach(cluster::kill);
      for (int node : NODES) {
        assertThat(found(cluster.data(node))).isEmpty();
      }
    }
  }

  @Test
  @Timeout(300)
  void withAKeyNothingIsFound() throws Exception {
    String[] key = withKey();
    try (Cluster cluster = Cluster.founded(directory, 1, key)) {
      String sum = plantAndKill(cluster, key);
      assertThat(found(directory)).isEmpty();
      assertThat(cluster.logs()).doesNotContain(Files.readString(directory.resolve("key")).strip());

      restart(cluster, key);
      assertThat(cluster.query(2, SUM)).isEqualTo(sum);
    }
  }

  /// Returns a wrapper for the command of a node.
  private String[] withKey() throws IOException {
    Path file = directory.resolve("key");
    var _ = KeySource.generate(file, new SeededRandom(1));
    return new String[] {"env", "MASSIF_STORE_KEY_FILE=" + file};
  }

  private static void restart(Cluster cluster, String... wrapper) throws Exception {
    for (int node : NODES) {
      cluster.launch(node, wrapper);
    }
    for (int node : NODES) {
      cluster.awaitHealthy(node);
    }
  }

  private String plantAndKill(Cluster cluster, String... wrapper) throws Exception {
    try (Connection connection = DriverManager.getConnection(cluster.url(), "massif", "");
        Statement sql = connection.createStatement()) {
      plant(sql);
      String sum = cluster.query(1, SUM);

      cluster.launch(2, wrapper);
      cluster.launch(3, wrapper);
      keepSnapshots(cluster);

      connection.setAutoCommit(false);
      sql.execute("SET work_mem = '64kB'");
      sql.execute("DECLARE sorted CURSOR FOR SELECT * FROM t ORDER BY reverse(v)");
      sql.execute("FETCH 1 FROM sorted");
      NODES.forEach(cluster::kill);
      assertThat(cluster.data(1).resolve("spill")).isNotEmptyDirectory();
      return sum;
    }
  }

  private void plant(Statement sql) throws SQLException {
    sql.execute("CREATE TABLE t (k text PRIMARY KEY, v text)");
    sql.execute(
        ("INSERT INTO t SELECT '%s' || i, '%s' || repeat(md5(i::text), 8)"
                + " FROM generate_series(1, 20000) i")
            .formatted(KEY, VALUE));
    // The build of an index ingests SST files.
    sql.execute("CREATE INDEX ON t (v)");
    sql.execute("ANALYZE t");
    sql.execute("ALTER TABLE t SPLIT AT VALUES ('%s9')".formatted(KEY));
    sql.execute(
        ("CREATE SCHEDULE s FOR BACKUP TABLE t INTO '%s' WITH encryption_passphrase = '%s'"
                + " RECURRING '@daily' WITH SCHEDULE OPTIONS first_run = '2099-01-01 00:00+00'")
            .formatted(directory.resolve("backups"), PASSPHRASE));
    sql.execute(
        ("CREATE SUBSCRIPTION f CONNECTION 'host=127.0.0.1 port=1 password=%s' PUBLICATION p"
                + " WITH (connect = false)")
            .formatted(PASSWORD));
  }

  /// Waits until all nodes vote, since a learner may still lack its snapshot. Node 2 deletes each
  /// staged snapshot when it has installed it, so a link keeps the file.
  private void keepSnapshots(Cluster cluster) throws Exception {
    Path staged = Files.createDirectory(directory.resolve("staged"));
    Thread keeper =
        Thread.ofPlatform().start(() -> link(cluster.data(2).resolve("snapshots"), staged));
    try {
      cluster.await(
          "each range has three voters",
          Duration.ofSeconds(90),
          () ->
              cluster
                  .query(
                      1,
                      "SELECT bool_and(cardinality(replicas) = 3 AND state = 'ok')"
                          + " FROM massif_internal.massif_ranges")
                  .startsWith("t"));
    } finally {
      keeper.interrupt();
      keeper.join();
    }
    assertThat(staged).isNotEmptyDirectory();
  }

  private static void link(Path from, Path to) {
    try {
      while (true) {
        try (Stream<Path> files = Files.list(from)) {
          for (Path file : files.toList()) {
            Path link = to.resolve(file.getFileName());
            if (!Files.exists(link)) {
              Files.createLink(link, file);
            }
          }
        } catch (NoSuchFileException _) {
          // The node has not made the folder yet, or has just deleted the file.
        }
        Thread.sleep(2);
      }
    } catch (InterruptedException _) {
      // All snapshots have arrived.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<String> found(Path folder) throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String content = Files.readString(file, ISO_8859_1);
        for (String planted : PLANTED) {
          // RocksDB writes keys into its log of events in hexadecimal.
          String hexadecimal = HexFormat.of().formatHex(planted.getBytes(ISO_8859_1));
          if (content.contains(planted)
              || content.contains(hexadecimal)
              || content.contains(hexadecimal.toUpperCase(Locale.ROOT))) {
            found.add(planted);
          }
        }
      }
    }
    return found;
  }
}
