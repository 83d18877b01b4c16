package io.massifdb.distribution.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.distribution.harness.SmallDisk;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Repairs on real processes, each with a cluster of its own. `-Dmassif.rows` is the size of the
/// table whose files are damaged.
@Tag("long")
@Tag("repair")
class RepairIT {
  private static final int ROWS = Integer.getInteger("massif.rows", 200_000);
  private static final String SUM = "SELECT count(*), sum(hashtext(v)::int8) FROM t";
  private static final String RANGES = "SELECT range_id FROM massif_internal.massif_ranges";
  private static final String BIG_RANGES = RANGES + " WHERE size_bytes > 1000000";
  private static final String DISK_FULL = "53100";

  @TempDir(cleanup = ON_SUCCESS)
  Path directory;

  private final List<SmallDisk> disks = new ArrayList<>();
  private Cluster cluster;
  private Report report;

  @BeforeEach
  void prepare() throws IOException {
    cluster = new Cluster(directory, Map.of(), "--insecure");
    Program.assumeInstalled("psql");
  }

  @AfterEach
  void end() throws IOException {
    cluster.close();
    if (report != null) {
      report.attachLogs(cluster);
    }
  }

  @Test
  void nodesWithCorruptFilesAreRebuiltBesideTransfers() throws Exception {
    report = new Report("repair-corrupt");
    cluster.found();
    ask(1, "CREATE TABLE t (id int PRIMARY KEY, v text)");
    ask(1, "ALTER TABLE t SPLIT AT VALUES (1), (" + ROWS / 2 + ")");
    for (int first = 1; first <= ROWS; first += 100_000) {
      fill("t", first, Math.min(first + 99_999, ROWS)).succeeded();
    }
    String total = ask(1, SUM);
    try (Loads loads = new Loads(cluster)) {
      Program bank =
          loads.workload(
              "bank", "--url", cluster.url(), "--init", "--accounts=100", "--connections=1");

      corruptRunningLeaseholder(3, 1);
      assertThat(ask(1, SUM)).isEqualTo(total);
      awaitRepair(3, 1, "a read");

      cluster.stop(List.of(3));
      File largest = tableFiles(3).getLast();
      overwrite(largest, largest.length() - 20);
      cluster.launch(3);
      awaitRepair(3, 2, "a footer, found at the start");

      cluster.stop(List.of(3));
      for (File file : tableFiles(3)) {
        overwrite(file, 0);
      }
      cluster.launch(3);
      awaitRepair(3, 3, "every file, while stopped");

      // The allocator may move one of the table's two ranges to the new node before this node has
      // read it. With one damaged file, nothing would then be left to find.
      corruptRunningLeaseholder(2, 2);
      cluster.start(List.of(4));
      for (String range : ask(1, BIG_RANGES).lines().toList()) {
        cluster.massif("range", "move", range, "--from=1", "--to=4", "--rpc", cluster.rpc(1));
      }
      // If neither a compaction nor a snapshot has met the file by now, the check does.
      if (logged(2, "is corrupt").isEmpty()) {
        rangeCheck();
      }
      awaitRepair(2, 1, "a compaction or a snapshot");

      Instant begun = Instant.now();
      long ranges = assertReplicasAgree().lines().count() - 1;
      report.say("range check beside transfers: " + ranges + " ranges in " + since(begun));
      assertThat(List.of(ask(2, SUM), ask(4, SUM))).containsOnly(total);
      loads.finish();
      report.say(ROWS + " rows were right throughout");
      report.say(bank.log().lines().filter(line -> line.startsWith("bank:")).toList().getLast());
    }
  }

  /// After the restart, the node's rows are in files and none is in its caches. A transfer of a
  /// lease may fail, because the node can meet the damage at any time.
  ///
  /// @param files how many of its largest files are damaged
  private void corruptRunningLeaseholder(int node, int files) throws Exception {
    cluster.stop(List.of(node));
    cluster.start(List.of(node));
    for (File file : tableFiles(node).reversed().stream().limit(files).toList()) {
      overwrite(file, file.length() / 2);
    }
    for (String range : ask(1, BIG_RANGES).lines().toList()) {
      cluster.massif("range", "transfer-lease", range, "--to=" + node, "--rpc", cluster.rpc(1));
    }
  }

  /// The engine's sorted files, the largest last.
  private List<File> tableFiles(int node) {
    File engine = cluster.data(node).resolve("engine").toFile();
    return Stream.of(engine.listFiles((_, name) -> name.endsWith(".sst")))
        .sorted(Comparator.comparingLong(File::length))
        .toList();
  }

  private static void overwrite(File file, long offset) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file, "rw")) {
      bytes.seek(offset);
      bytes.write("not what was written".getBytes(UTF_8));
    }
  }

  private void awaitRepair(int node, int times, String damage) throws Exception {
    await("a repair after " + damage, () -> logged(node, "are rebuilt").size() >= times);
    await("node " + node + " is healthy after " + damage, () -> isWell(node));
    // Java's walk of a folder fails when the running node removes a file meanwhile.
    String data = cluster.data(node).toString();
    Program.Result left =
        cluster.client(node).run("find", data, "-name", "engine.*", "-o", "-name", "DAMAGED");
    assertThat(left.out()).as("damaged files after " + damage).isEmpty();
    report.say(damage + ": " + logged(node, "kept_replicas").getLast());
  }

  @Test
  void fullDisksRefuseWritesAndStopNoNode() throws Exception {
    for (int node : Cluster.FOUNDERS) {
      disks.add(cluster.node(node).useSmallDisk(400));
    }
    report = new Report("repair-disk");
    cluster.found();
    ask(1, "CREATE TABLE small (id int PRIMARY KEY, v text)");
    ask(1, "INSERT INTO small VALUES (1, 'a'), (2, 'b'), (3, 'c')");
    ask(1, "CREATE TABLE big (id int PRIMARY KEY, v text)");
    fill("big", 1, 50_000).succeeded();
    fillOneDisk();
    fillAllDisks();

    for (SmallDisk disk : disks) {
      disk.free();
    }
    ask(1, "CREATE TABLE more (id int PRIMARY KEY, v text)");
    await("all have room", () -> fill("more", 1, 20_000).status() == 0);
    disks.getLast().leave(150);
    cluster.launch(4);
    await("node 3 sheds its replicas", () -> findsNothing(BIG_RANGES + " AND 3 = ANY (replicas)"));
    cluster.assertRunning();
    report.say("Node 3 shed its replicas, and no node stopped.");
  }

  private void fillOneDisk() throws Exception {
    SmallDisk disk = disks.getLast();
    disk.leave(90);
    await("node 3 knows it", () -> health(3).contains("disk of this node is full"));
    // Nothing shows when the writes that it had already begun have ended.
    Thread.sleep(Duration.ofSeconds(2));
    long before = disk.availableMebibytes();
    fill("big", 50_001, 150_000).succeeded();
    long after = disk.availableMebibytes();
    assertThat(after).as("the MiB left on the full disk").isGreaterThanOrEqualTo(before - 20);
    report.say("one full disk went from %d to %d MiB under 100000 rows".formatted(before, after));
    disk.free();
    await("node 3 has room again", () -> isWell(3));
    assertReplicasAgree();
  }

  private void fillAllDisks() throws Exception {
    for (SmallDisk disk : disks) {
      disk.leave(130);
    }
    int rows = 150_000;
    while (true) {
      Program.Result insert = fill("big", rows + 1, rows + 20_000);
      if (insert.status() != 0) {
        assertThat(insert.err()).contains(DISK_FULL);
        break;
      }
      rows += 20_000;
      assertThat(rows).as("the rows that were not refused").isLessThan(2_000_000);
    }
    report.say("refused after " + rows + " rows, with " + room());

    for (SmallDisk disk : disks) {
      disk.leave(98);
    }
    await(
        "small is closed too",
        () -> error("UPDATE small SET v = 'x' WHERE id = 1").contains(DISK_FULL));
    String newRow = "INSERT INTO small VALUES (4, 'd')";
    assertThat(error(newRow)).contains(DISK_FULL);
    assertThat(error("CREATE INDEX ON big (v)")).contains(DISK_FULL);
    assertThat(ask(2, "SELECT count(*) FROM big")).isEqualTo(Integer.toString(rows));
    ask(2, "DELETE FROM small WHERE id = 2");
    assertThat(ask(3, "SELECT count(*) FROM small")).isEqualTo("2");
    ask(3, "TRUNCATE small");
    Instant begun = Instant.now();
    ask(1, "DROP TABLE big");
    await("writes resume", () -> cluster.client(1).psql(newRow).status() == 0);
    report.say("writes resumed " + since(begun) + " after DROP, with " + room());
  }

  private String room() {
    return disks.stream().map(SmallDisk::availableMebibytes).toList() + " MiB left";
  }

  @Test
  void theSurvivorOfALostMajorityIsRecoveredAndNewNodesJoin() throws Exception {
    report = new Report("repair-recover");
    cluster.found();
    ask(1, "CREATE TABLE t (id serial PRIMARY KEY, v text UNIQUE); CREATE TABLE bare (v int)");
    ask(1, "ALTER TABLE t SPLIT AT VALUES (500)");
    ask(1, "INSERT INTO t (v) SELECT 'v' || i FROM generate_series(1, 1000) i");
    ask(1, "INSERT INTO bare VALUES (1)");
    assertReplicasAgree(); // Node 1 has then applied all that.
    cluster.kill(1);
    ask(2, "INSERT INTO t (v) VALUES ('lost'); INSERT INTO bare VALUES (2)");
    long lastId = Long.parseLong(ask(2, "SELECT max(id) FROM t"));
    cluster.kill(2);
    cluster.kill(3);
    Path lost = Files.move(cluster.data(2), directory.resolve("lost2"));
    Files.move(cluster.data(3), directory.resolve("lost3"));

    String plan = recover(1);
    cluster.useFounders(List.of(1));
    cluster.start(List.of(1));
    assertThat(ask(1, "SELECT count(*) FROM t")).isEqualTo("1000");
    String newId = ask(1, "INSERT INTO t (v) VALUES ('new') RETURNING id");
    assertThat(Long.parseLong(newId)).as("the sequence").isGreaterThan(lastId);
    for (String statement : plan.lines().filter(it -> it.startsWith("  SELECT setval")).toList()) {
      ask(1, statement);
    }
    assertThat(ask(1, "CHECK TABLE t, bare")).isEmpty();
    ask(1, "INSERT INTO bare VALUES (3); CREATE TABLE later (id int PRIMARY KEY)");
    ask(1, "ALTER TABLE later SPLIT AT VALUES (5)");

    Files.move(lost, cluster.data(2));
    cluster.launch(2);
    await("the lost node is turned away", () -> !logged(1, "different clusters").isEmpty());
    cluster.kill(2);
    cluster.start(List.of(4, 5));
    await(
        "every range has three replicas",
        () ->
            findsNothing(RANGES + " WHERE cardinality(replicas) <> 3")
                && rangeCheck().status() == 0);
    cluster.kill(1);
    assertThat(ask(4, "SELECT count(*) FROM t")).isEqualTo("1001");
    assertThat(ask(5, "SELECT sum(v) FROM bare")).isEqualTo("4");
    report.say("The new nodes serve without the survivor.");
  }

  /// Returns the text of the plan.
  private String recover(int survivor) throws Exception {
    String data = "--data=" + cluster.data(survivor);
    String survey = directory.resolve("survey").toString();
    String plan = directory.resolve("plan").toString();
    cluster.massif("node", "recover", "collect", data, "--out", survey).succeeded();
    String text = cluster.massif("node", "recover", "plan", survey, "--out", plan).succeeded();
    report.say("```\n" + text + "\n```");
    assertThat(text).contains("massif.public.t, rows: keys from (500)");
    assertThat(cluster.massif("node", "recover", "apply", plan, data).status())
        .as("the exit code without an answer to its question")
        .isNotZero();
    cluster.massif("node", "recover", "apply", plan, data, "--yes").succeeded();
    return text;
  }

  private String ask(int node, String sql) throws Exception {
    return cluster.client(node).ask(sql);
  }

  private String error(String sql) throws Exception {
    Program.Result result = cluster.client(1).psql(sql);
    return result.status() == 0 ? "no error" : result.err();
  }

  private boolean findsNothing(String query) throws Exception {
    Program.Result result = cluster.client(1).psql(query);
    return result.status() == 0 && result.out().isEmpty();
  }

  /// Inserts rows of 128 characters that compress badly.
  private Program.Result fill(String table, int first, int last) throws Exception {
    String insert =
        """
        INSERT INTO %s SELECT i, md5(i || 'a') || md5(i || 'b') || md5(i || 'c') || md5(i || 'd')
        FROM generate_series(%d, %d) i
        """
            .formatted(table, first, last);
    return cluster.client(1).psql(insert);
  }

  private Program.Result rangeCheck() throws Exception {
    return cluster.massif("range", "check", "--rpc", cluster.rpc(1));
  }

  /// Returns the output of the check.
  private String assertReplicasAgree() throws Exception {
    Program.Result check = rangeCheck();
    assertThat(check.succeeded() + check.err()).doesNotContain("repaired");
    return check.out();
  }

  private List<String> logged(int node, String text) throws IOException {
    return cluster.node(node).logs().lines().filter(line -> line.contains(text)).toList();
  }

  private String health(int node) {
    try {
      return cluster.get(node, "/health");
    } catch (IOException e) {
      return e.toString(); // The node does not listen while it starts.
    }
  }

  private boolean isWell(int node) {
    String health = health(node);
    return health.contains("\"status\":\"ok\"") && !health.contains("warnings");
  }

  private void await(String what, Callable<Boolean> condition) throws IOException {
    try {
      cluster.await(what, Duration.ofMinutes(1), condition);
    } catch (AssertionError e) {
      throw disks.isEmpty() ? e : new AssertionError(room(), e);
    }
  }

  private static String since(Instant begun) {
    return Duration.between(begun, Instant.now()).toSeconds() + " s";
  }
}
