package io.massifdb.distribution.processes;

import static io.massifdb.distribution.harness.Cluster.FOUNDERS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Writes an archive for the server's `FixtureTest`. It holds the data directories of three nodes
/// that were killed in the middle of a large transaction, and the answers that they gave before.
///
/// Only `./massif test FixtureMaker` runs it. `-Dmassif.launcher` names a release's launcher.
///
/// The archive is `version-N.zip`, after the format version. A version that has gained optional
/// fields gets a further archive, `version-N-SUFFIX.zip`, through `-Dmassif.fixture=SUFFIX`. With
/// the suffix `encrypted`, node 3 has a store key, which the archive holds too. Its files do not
/// compress, and it is the node that misses the large transaction.
class FixtureMaker {
  private static final String SUFFIX = System.getProperty("massif.fixture", "");
  private static final Path SCRIPTS = Path.of("../server/src/test/fixtures");
  private static final Path ARCHIVES = Path.of("../server/src/test/resources/fixtures");
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Pattern MOVED = Pattern.compile("old versions moved.* versions=\\d{4}");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;

  private Path content;

  @Test
  void writeTheArchive() throws Exception {
    content = Files.createDirectory(directory.resolve("fixture"));
    cluster =
        new Cluster(
            directory,
            Map.of("PGTZ", "UTC", "PGCLIENTENCODING", "UTF8"),
            "--insecure",
            "--log-level=info,rangestore.HistoryUpkeep=debug");
    if (SUFFIX.equals("encrypted")) {
      String key = content.resolve("node3.key").toString();
      cluster.massif("node", "generate-key", key).succeeded();
      cluster.node(3).useOptions("--store-key-file", key);
    }
    cluster.found();
    String past = writeIntoTheEnginesFiles();
    writeIntoTheRaftLogsOnly();
    if (cluster.format(1) >= 15) {
      run(2, "prepared.sql");
    }
    recordAnswers(past);
    killATransaction();
    pack();
  }

  /// Returns a time between the objects and their later history.
  private String writeIntoTheEnginesFiles() throws Exception {
    run(1, "objects.sql");
    // A second on each side keeps that time apart from the commits.
    Thread.sleep(Duration.ofSeconds(1));
    String past = cluster.client(1).ask("SELECT now()");
    Thread.sleep(Duration.ofSeconds(1));
    run(2, "history.sql");
    cluster.client(2).ask("BACKUP INTO '" + content.resolve("backups") + "'");
    cluster.stop(FOUNDERS);
    return past;
  }

  private void writeIntoTheRaftLogsOnly() throws Exception {
    cluster.start(FOUNDERS);
    run(3, "unflushed.sql");
    cluster.kill(3);
    run(1, "large.sql");
    cluster.await(
        "old versions have moved",
        PATIENCE,
        () -> MOVED.matcher(cluster.log(1) + cluster.log(2)).find());
    // The engines of nodes 1 and 2 flush after a move, and must not take the next changes along.
    Thread.sleep(Duration.ofSeconds(5));
    run(1, "without-node-3.sql");
  }

  private void recordAnswers(String past) throws Exception {
    StringBuilder answers = new StringBuilder();
    for (String line : Files.readAllLines(SCRIPTS.resolve("reads.sql"))) {
      if (!line.isEmpty() && !line.startsWith("--")) {
        String query = line.replace(":past", "'" + past + "'");
        Program.Result answer = cluster.client(1).psql("\\pset null <null>", query);
        answer.succeeded();
        answers.append("> ").append(query).append('\n').append(answer.out());
      }
    }
    Files.writeString(content.resolve("answers"), answers);
  }

  private void killATransaction() throws Exception {
    try (Program session = cluster.client(1).converse()) {
      session.write(Files.readString(SCRIPTS.resolve("uncommitted.sql")) + "\\echo written\n");
      session.awaitLine("written", PATIENCE);
      cluster.kill(1);
      cluster.kill(2);
    }
    boolean hasIntents = false;
    for (Path file : files(cluster.data(1).resolve("raft"))) {
      hasIntents |= Files.readString(file, ISO_8859_1).contains("never-committed");
    }
    assertThat(hasIntents).as("the transaction's intents are in the log").isTrue();
  }

  private void pack() throws Exception {
    String name = "version-" + cluster.format(1) + (SUFFIX.isEmpty() ? "" : "-" + SUFFIX);
    Path archive = ARCHIVES.resolve(name + ".zip");
    assertThat(archive).as("the archive of a release must stay as it is").doesNotExist();
    Files.writeString(
        content.resolve("written-at"), Instant.now().truncatedTo(ChronoUnit.SECONDS) + "\n");
    for (int node : FOUNDERS) {
      Path data = Files.move(cluster.data(node), content.resolve("node" + node));
      for (Path file : files(data.resolve("engine"))) {
        // RocksDB's diagnostics have paths of this machine.
        if (file.getFileName().toString().startsWith("LOG")) {
          Files.delete(file);
        }
      }
    }
    String[] arguments = {"-cMf", archive.toString(), "-C", content.toString(), "."};
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private void run(int node, String script) throws Exception {
    cluster.client(node).script(Files.readString(SCRIPTS.resolve(script))).succeeded();
  }

  private static List<Path> files(Path folder) throws Exception {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
