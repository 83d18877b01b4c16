package io.massifdb.distribution.processes;

import static io.massifdb.distribution.harness.Cluster.FOUNDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One cluster under clients, load, kill -9, bad input and a restart. `-Dmassif.long` runs the
/// whole sqllogictest sample and a longer load, `-Dmassif.bank.seconds` a load of any length.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeNodesIT {
  private static final boolean IS_LONG = Boolean.getBoolean("massif.long");
  private static final int BANK_SECONDS =
      Integer.getInteger("massif.bank.seconds", IS_LONG ? 60 : 20);

  /// A script of each family.
  private static final List<String> SCRIPT_FAMILIES =
      List.of(
          "corpus:evidence/*.test",
          "corpus:index/between/10/slt_good_0.test",
          "corpus:index/commute/100/slt_good_0.test",
          "corpus:index/delete/100/slt_good_0.test",
          "corpus:index/in/10/slt_good_0.test",
          "corpus:index/orderby/100/slt_good_0.test",
          "corpus:index/orderby_nosort/10/slt_good_0.test",
          "corpus:index/random/10/slt_good_0.test",
          "corpus:index/view/10/slt_good_1.test",
          "corpus:random/*/slt_good_0.test");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Cluster cluster;
  private static String url;
  private static boolean hasBank;

  @BeforeAll
  static void start() throws Exception {
    cluster = new Cluster(directory, Map.of(), "--insecure");
    url = cluster.url(FOUNDERS);
    cluster.found();
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      cluster.stop(FOUNDERS);
    } finally {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void aSecondInitChangesNothing() throws Exception {
    assertThat(cluster.massif("init", "--rpc", cluster.rpc(2)).succeeded())
        .contains("nothing changed");
  }

  @Test
  @Order(2)
  void commandsAndPagesShowTheCluster() throws Exception {
    assertThat(cluster.massif("node", "status", "--rpc", cluster.rpc(2)).succeeded().lines())
        .filteredOn(line -> line.contains(" live "))
        .hasSize(3);
    assertThat(cluster.massif("range", "list", "--rpc", cluster.rpc(3)).succeeded().lines())
        .hasSizeGreaterThan(1);
    for (int node : FOUNDERS) {
      assertThat(cluster.status(node, "/health")).isEqualTo(200);
      assertThat(cluster.get(node, "/metrics")).contains("\nmassif");
      assertThat(cluster.get(node, "/")).containsIgnoringCase("<html");
    }
  }

  @Test
  @Order(3)
  void psqlQueriesDescribesAndShowsErrors() throws Exception {
    Program.assumeInstalled("psql");
    for (String sql :
        List.of(
            "CREATE TABLE kind (id int PRIMARY KEY, name text NOT NULL UNIQUE)",
            "CREATE TABLE pet (id int PRIMARY KEY, kind int NOT NULL, name text DEFAULT 'nobody',"
                + " CHECK (id > 0))",
            "INSERT INTO kind VALUES (1, 'cat'), (2, 'dog')",
            "INSERT INTO pet VALUES (1, 1, 'Tom'), (2, 2, 'Rex'), (3, 1, 'Kitty')")) {
      psql(1, sql).succeeded();
    }
    String join =
        "SELECT kind.name, count(*) FROM pet JOIN kind ON kind.id = pet.kind GROUP BY 1 ORDER BY 1";
    assertThat(psql(2, join).succeeded()).isEqualTo("cat|2\ndog|1");
    assertThat(psql(3, "\\dt").succeeded()).contains("|pet|");
    assertThat(psql(3, "\\pset tuples_only off", "\\d pet").succeeded()).contains("pet_pkey");
    assertThat(psql(1, "SELECT nam FROM pet").failed(1))
        .contains("42703")
        .containsPattern("(?m)^ *\\^");
    Map<String, String> refused =
        Map.of(
            "42601", "SELEC 1",
            "42P01", "SELECT * FROM nowhere",
            "22P02", "INSERT INTO pet VALUES ('x', 1, 'a')",
            "22003", "SELECT 2147483647 + 1",
            "22012", "SELECT 1 / 0",
            "23505", "INSERT INTO kind VALUES (1, 'bird')",
            "23502", "INSERT INTO pet (id) VALUES (9)",
            "23514", "INSERT INTO pet VALUES (-1, 1)",
            "42883", "SELECT no_such_function(1)");
    for (Map.Entry<String, String> each : refused.entrySet()) {
      assertThat(psql(1, each.getValue()).failed(1)).contains(each.getKey());
    }
  }

  private static Program.Result psql(int node, String... commands) throws Exception {
    return cluster.client(node).psql(commands);
  }

  @Test
  @Order(4)
  void ctrlCInPsqlCancelsTheQuery() throws Exception {
    Program.assumeInstalled("psql");
    String endless = "SELECT count(*) FROM generate_series(1, 20000000000)";
    String running =
        "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'SELECT"
            + " count(*) FROM generate%'";
    try (Program client = cluster.client(1).startPsql(endless)) {
      cluster.await(
          "the query runs", Duration.ofSeconds(30), () -> cluster.query(1, running).equals("1"));
      client.interrupt();
      assertThat(client.await(Duration.ofSeconds(30)).err()).contains("57014");
    }
  }

  /// Kills and restarts each node in turn while the load goes on; the load judges itself.
  @Test
  @Order(5)
  void bankSurvivesKills() throws Exception {
    cluster
        .massif("workload", "bank", "--url", url, "--init", "--ranges", "4", "--seconds", "0")
        .succeeded();
    hasBank = true;
    // How many kills fit into one load depends on how fast a node starts.
    int kills = 0;
    while (kills < (BANK_SECONDS < 60 ? 1 : 3)) {
      kills = killBesideBank(kills);
    }
  }

  /// Runs the load once, and returns the number of kills so far.
  private static int killBesideBank(int earlierKills) throws Exception {
    List<String> command =
        List.of(
            Program.MASSIF,
            "workload",
            "bank",
            "--url",
            url,
            "--connections",
            "8",
            "--seconds",
            "" + BANK_SECONDS);
    try (Program load = new Program(directory, Map.of(), command)) {
      long lastKill = System.nanoTime() + Duration.ofSeconds(BANK_SECONDS - 7).toNanos();
      int kills = earlierKills;
      while (System.nanoTime() < lastKill) {
        int node = kills++ % 3 + 1;
        // The schedule of the faults: so long with three nodes, so long with two.
        Thread.sleep(Duration.ofSeconds(IS_LONG ? 5 : 3));
        cluster.kill(node);
        Thread.sleep(Duration.ofSeconds(3));
        cluster.start(List.of(node));
      }
      String report = load.await(Duration.ofMinutes(5)).succeeded();
      assertThat(kills).isGreaterThan(earlierKills);
      assertThat(report.lines()).anyMatch(line -> line.startsWith("bank:"));
      report.lines().filter(line -> line.startsWith("bank:")).forEach(System.out::println);
      return kills;
    }
  }

  @Test
  @Order(6)
  void garbageOnEveryPortStopsNoNode() throws Exception {
    byte[] random = new byte[1_000_000];
    new Random(1).nextBytes(random);
    for (int node : FOUNDERS) {
      for (int port :
          List.of(cluster.sqlPort(node), cluster.rpcPort(node), cluster.httpPort(node))) {
        send(port, random, false);
      }
      // A message of 1 GiB announced: as the first one, as a query, as a frame between nodes.
      send(cluster.sqlPort(node), bytes("@\0\0\0\0\3\0\0"), true);
      send(
          cluster.sqlPort(node),
          bytes("\0\0\0%\0\3\0\0user\0massif\0database\0massif\0\0Q@\0\0\0SELECT"),
          true);
      send(cluster.rpcPort(node), bytes("@\0\0\0\1\2\3\4"), true);
    }
    for (int node : FOUNDERS) {
      assertThat(cluster.status(node, "/health")).isEqualTo(200);
      assertThat(cluster.query(node, "SELECT 1")).isEqualTo("1");
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /// A node that must close the connection and does not causes a timeout.
  private static void send(int port, byte[] bytes, boolean mustClose) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(30_000);
      try {
        socket.getOutputStream().write(bytes);
        if (mustClose) {
          socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
      } catch (SocketException _) {
        // The node closed it before it had read everything.
      }
    }
  }

  /// A heap that runs out may hit any thread of the node: each must be stopped before that.
  @ParameterizedTest
  @Order(7)
  @ValueSource(
      strings = {
        "SELECT count(*) FROM (SELECT repeat('x', 5000000 + i) AS s FROM generate_series(1, 1000)"
            + " i) q WHERE s LIKE '%y'",
        "SELECT max(cardinality(array_fill(i, ARRAY[1000000]))) FROM generate_series(1, 1000) i",
        "SELECT cardinality(string_to_array(repeat('a,', 30000000), ','))",
        "SELECT jsonb_array_length(('[' || repeat('1,', 20000000) || '1]')::jsonb)",
        "SELECT length(regexp_replace(repeat('a', 100000), 'a', repeat('b', 100000), 'g'))",
        "SELECT length(string_agg(repeat('x', 1000), '')) FROM generate_series(1, 5000000)",
        "WITH RECURSIVE r (s) AS (SELECT 'x'::text UNION ALL SELECT s || s FROM r) SELECT count(*)"
            + " FROM r"
      })
  void aQueryThatWantsTooMuchMemoryIsRefused(String sql) throws Exception {
    assertThatThrownBy(() -> cluster.query(1, sql))
        .hasMessageFindingMatch("out of memory|too large");
    assertThat(cluster.logs()).doesNotContain("OutOfMemoryError");
    assertThat(cluster.query(1, "SELECT 1")).isEqualTo("1");
  }

  @Test
  @Order(8)
  void rowsSurviveAGracefulRestart() throws Exception {
    cluster.query(1, "CREATE TABLE kept (id int PRIMARY KEY, t text)");
    cluster.query(2, "INSERT INTO kept VALUES (1, 'one'), (2, 'two')");
    cluster.stop(FOUNDERS);
    cluster.start(FOUNDERS);
    String port = "" + cluster.sqlPort(3);
    String sql = "SELECT count(*), min(t) FROM kept";
    assertThat(
            cluster
                .massif("sql", "-h", Cluster.HOST, "-p", port, "-A", "-t", "-e", sql)
                .succeeded())
        .isEqualTo("2|one");
    if (hasBank) {
      cluster.massif("workload", "bank", "--url", url, "--check").succeeded();
    }
  }

  @Test
  @Order(9)
  void theSqllogictestSamplePasses() throws Exception {
    String report = Path.of("target/sqllogictest.txt").toAbsolutePath().toString();
    if (IS_LONG) {
      sqllogictest(List.of("--sample", "--report", report));
      return;
    }
    sqllogictest(
        List.of(
            "corpus:select1.test",
            "corpus:select2.test",
            "corpus:select3.test",
            "--max-records=150"));
    Path lists = Path.of("../sqllogictest/src/main/resources/io/massifdb/sqllogictest");
    Path expected =
        Files.writeString(
            directory.resolve("expected.txt"),
            Files.readString(lists.resolve("sample-postgresql-15-failures.txt"))
                + Files.readString(lists.resolve("sample-differences.txt")));
    List<String> arguments = new ArrayList<>(SCRIPT_FAMILIES);
    arguments.addAll(
        List.of("--max-records=300", "--expected-failures=" + expected, "--report=" + report));
    sqllogictest(arguments);
  }

  private static void sqllogictest(List<String> arguments) throws Exception {
    Stream<String> command = Stream.of("sqllogictest", "--url", url);
    printLastLine(
        cluster
            .massif(Stream.concat(command, arguments.stream()).toArray(String[]::new))
            .succeeded());
  }

  @Test
  @Order(10)
  void tpchGivesTheRightAnswers() throws Exception {
    printLastLine(
        cluster
            .massif("workload", "tpch", "--url", url, "--init", "--check", "--runs", "1")
            .succeeded());
  }

  private static void printLastLine(String output) {
    System.out.println(output.lines().toList().getLast());
  }
}
