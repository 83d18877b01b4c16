package io.massifdb.distribution.console;

import static io.massifdb.distribution.console.Eventually.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.demo.DemoCluster;
import io.massifdb.server.NodeProcess;
import io.massifdb.server.memory.ProcessMemory;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * The console of the demo's cluster in Chromium. Each drill makes a trouble, and finds its cause
 * once in SQL and once on a page. All share one cluster, so those that break it come last.
 */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleTest {
  private static final List<String> PAGES =
      List.of("Overview", "Ranges", "Statements", "Sessions", "Jobs", "Databases", "Demo");
  private static final long DISK_BYTES = 4L << 30;

  @TempDir private static Path folder;
  private static DemoCluster demo;
  private static Browser browser;
  private static Client operator;

  @BeforeAll
  static void start() throws Exception {
    if (!Browser.isInstalled()) {
      System.out.println("SKIPPED: the console's tests need chromium and chromedriver on the PATH");
    }
    assumeTrue(Browser.isInstalled());
    browser = new Browser();
    demo = DemoCluster.start(3, 0, 0, folder.resolve("demo"), ProcessMemory.ofThisProcess());
    // So that the machine's own disk has no say in the cluster's health.
    demo.cluster().nodes().forEach(node -> node.node().diskWatch().quota(DISK_BYTES));
    operator = client(1);
    operator.run(
        "CREATE TABLE stock (id int PRIMARY KEY, amount int NOT NULL)",
        "INSERT INTO stock SELECT i, i % 50 FROM generate_series(1, 3000) AS g(i)",
        "ALTER TABLE stock SPLIT AT VALUES (1000), (2000)");
  }

  @AfterAll
  static void stop() throws Exception {
    try (DemoCluster _ = demo;
        Browser _ = browser;
        Client _ = operator) {
      // Closes those that were started.
    }
  }

  /** A route may refuse; a script may not fail, miss a file, or ask another host for one. */
  @AfterEach
  void noScriptFailed() {
    assertThat(browser.errors())
        .allMatch(error ->
            error.matches("https?://127.0.0.1:\\d+/(api/\\S+|#\\S+)? - Failed to load .*"));
  }

  @Test
  @Order(1)
  void drillSlowStatement() throws Exception {
    try (Client reporter = client(2)) {
      reporter.run(
          "SELECT count(*), pg_sleep(1) FROM stock a JOIN stock b ON a.amount = b.id WHERE a.amount"
              + " > 7",
          "SELECT amount FROM stock WHERE id = 1");
    }

    assertThat(
            operator.value(
                """
                SELECT calls, mean_exec_time >= 1000, query FROM pg_stat_statements
                WHERE query LIKE '%FROM stock%' ORDER BY mean_exec_time DESC LIMIT 1\
                """))
        .startsWith("1|t|SELECT count(*), pg_sleep($1) FROM stock");

    open("statements?find=FROM+stock");
    browser.press("Mean");
    browser.shows("#statements tbody tr", "pg_sleep($1) FROM stock");
    browser.click("#statements tbody a");
    browser.shows("#plan", "Join", "Scan", "stock");
    browser.shows("#time", "Execution", "Locks", "Consensus", "Oracle");
    browser.screenshot("drill-slow-statement");
  }

  @Test
  @Order(2)
  void drillBlockedSession() throws Exception {
    try (Client waiter = client(3);
        Client holder = client(2)) {
      String holderPid = holder.value("SELECT pg_backend_pid()");
      String waiterPid = waiter.value("SELECT pg_backend_pid()");
      holder.run("BEGIN", "SELECT amount FROM stock WHERE id = 7 FOR UPDATE");
      Future<?> cancelled = waiter.start("UPDATE stock SET amount = amount + 1 WHERE id = 7");

      String blocked =
          """
          SELECT pid, pg_blocking_pids(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock'\
          """;
      eventually(() ->
          assertThat(operator.rows(blocked)).containsExactly(waiterPid + "|{" + holderPid + "}"));

      open("sessions");
      browser.shows("#blocking .holder", holderPid, "Idle in transaction", "FOR UPDATE");
      browser.shows("#blocking .waiter", waiterPid, "UPDATE stock", "(id)=(7)");
      browser.screenshot("drill-blocked-session");

      browser.press("Cancel statement " + waiterPid);
      browser.press("Cancel statement");
      assertThatThrownBy(() -> cancelled.get(30, SECONDS))
          .cause()
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));

      Future<?> freed = waiter.start("UPDATE stock SET amount = amount + 2 WHERE id = 7");
      eventually(() -> assertThat(operator.rows(blocked)).hasSize(1));
      browser.press("End session " + holderPid);
      browser.press("End session");
      freed.get(30, SECONDS);
      assertThat(operator.value("SELECT amount FROM stock WHERE id = 7")).isEqualTo("9");
      browser.reload();
      browser.shows("#blocking", "No session waits");
      browser.shows("#contention", "(id)=(7)", "UPDATE stock", "FOR UPDATE");
    }
  }

  @Test
  @Order(3)
  void drillHotRange() throws Exception {
    String[] reads = new String[200];
    Arrays.fill(reads, "SELECT amount FROM stock WHERE id = 1500");
    String hottest =
        "SELECT table_name, start_key, end_key FROM massif_internal.massif_hot_ranges LIMIT 1";
    open("ranges");

    eventually(() -> {
      operator.run(reads);
      assertThat(operator.rows(hottest))
          .singleElement()
          .asString()
          .contains("stock", "1000", "2000");
      assertThat(browser.find("#busiest tbody tr").getText())
          .contains("stock", "Hot", "1000", "2000");
      browser.find(".map-range.hot").click();
    });
    browser.shows(".range-details", "stock", "1000", "2000");
    browser.screenshot("drill-hot-range");
  }

  @Test
  @Order(4)
  void namesAndStatementsStayText() throws Exception {
    String name = "<img src=x onerror=alert(1)>";
    operator.run(
        "CREATE TABLE \"%s\" (id text PRIMARY KEY)".formatted(name),
        "ALTER TABLE \"%s\" SPLIT AT VALUES ('<i>m</i>')".formatted(name),
        "SELECT * FROM \"%s\"".formatted(name));

    for (String page : List.of("databases", "statements?find=img", "sessions", "ranges")) {
      open(page);
      browser.shows("main", name);
      assertThat(browser.findAll("main img")).as(page).isEmpty();
    }
  }

  @Test
  @Order(5)
  void jobsShowTheirProgress() throws Exception {
    operator.run("CREATE INDEX stock_by_amount ON stock (amount)");

    open("jobs");
    browser.shows("#jobs tbody tr", "CREATE INDEX", "stock", "Succeeded", "100%");
  }

  @Test
  @Order(6)
  void everyPageFitsAWideAndANarrowWindowInBothThemes() throws Exception {
    open("overview");
    eventually(() -> assertThat(browser.findAll("#charts canvas")).hasSize(6));
    Object light = background();
    visitEveryPage("light");

    browser.press("Dark");
    browser.reload();
    browser.resize(Browser.NARROW);
    assertThat(background()).isNotEqualTo(light);
    visitEveryPage("dark-narrow");

    browser.resize(Browser.WIDE);
    browser.press("Light");
  }

  @Test
  @Order(7)
  void theMapWorksByKeyboard() throws Exception {
    open("ranges?find=stock");
    eventually(() -> browser.find("#map input[type=search]").click());

    browser.type(Keys.TAB, Keys.END, Keys.ARROW_LEFT, Keys.ENTER);
    browser.shows(".range-details", "Range " + browser.focused().getDomAttribute("data-range"));

    browser.click("#map .live");
    browser.find("#map input[type=range]").sendKeys(Keys.HOME);
    browser.shows("#map header", "As of");
  }

  @Test
  @Order(8)
  void drillFillingDisk() throws Exception {
    open("overview");
    browser.shows("#health", "healthy");
    Path ballast = folder.resolve("demo").resolve("node2").resolve("ballast");
    try (var file = new RandomAccessFile(ballast.toFile(), "rw")) {
      file.setLength(DISK_BYTES / 100 * 97);
    }

    eventually(() ->
        assertThat(
                operator.rows(
                    """
                    SELECT node_id FROM massif_internal.massif_metrics
                    WHERE name = 'massif_disk_available_bytes' AND value < %d\
                    """
                        .formatted(DISK_BYTES / 20)))
            .containsExactly("2"));

    browser.shows("#health.critical", "The disk of node 2");
    browser.shows("#nodes tr:has(.meter.critical)", "Node 2");
    browser.screenshot("drill-filling-disk");

    Files.delete(ballast);
    browser.shows("#health", "healthy");
  }

  @Test
  @Order(9)
  void drillDeadNode() throws Exception {
    open("demo");
    browser.press("Start the load");
    browser.shows("#bank", "The same total");
    int dead = nodeWithMostLeases();
    String itsLeases = ".map-range[data-leaseholder='%d']".formatted(dead);
    eventually(() -> assertThat(browser.findAll(itsLeases)).isNotEmpty());

    browser.press("Kill node " + dead);

    try (Client survivor = client(dead % 3 + 1)) {
      String down = "SELECT node_id FROM massif_internal.massif_nodes WHERE status = 'down'";
      eventually(() -> assertThat(survivor.rows(down)).containsExactly(Integer.toString(dead)));
    }

    browser.shows(".map-lane.unreachable", "Node " + dead);
    browser.shows("#events", "Node down", "Failover");
    String transfers = transfers();
    eventually(() -> assertThat(transfers()).isNotEqualTo(transfers));
    browser.shows("#bank .total", "1,000,000");
    browser.shows("#bank", "The same total");
    browser.screenshot("drill-dead-node");
    browser.press("Stop the load");

    browser.click("#events button:has(.node_down)");
    browser.shows("#map header", "As of");
    browser.press("Previous event");
    eventually(() -> assertThat(browser.findAll(".map-lane.unreachable")).isEmpty());
    browser.press("Replay");
    browser.shows(".map-lane.unreachable", "Node " + dead);

    open("overview");
    browser.shows("#health", "Node " + dead, "too few live replicas");
    browser.shows("#nodes", "Unreachable");

    open("demo");
    browser.press("Restore node " + dead);
    browser.shows("#events", "Node up");
    eventually(() -> assertThat(browser.findAll(".map-range:not(.ok)")).isEmpty());
  }

  @Test
  @Order(10)
  void withoutAQuorumHealthAndMapStillAnswer() throws Exception {
    open("demo");
    browser.press("Kill node 2");
    browser.press("Kill node 3");

    open("overview");
    browser.shows("#health.critical", "Node 2", "Node 3", "cannot serve SQL");
    browser.screenshot("no-quorum");
    open("ranges");
    eventually(() -> assertThat(browser.findAll(".map-range.unavailable")).isNotEmpty());
    browser.shows("#map", "stock");
    open("jobs");
    browser.shows("main [role=alert]", "quorum");
  }

  @Test
  @Order(11)
  void aSecureClusterAsksForALogin() throws Exception {
    try (NodeProcess node = SecureNode.start(folder.resolve("secure"))) {
      node.initialise("open sesame");
      node.ready().join();
      browser.open("https://" + node.httpAddress() + "/#/ranges");
      browser.shows("h1", "Log in");

      browser.type("massif", Keys.TAB, "wrong", Keys.ENTER);
      browser.shows("[role=alert]", "assword");
      browser.screenshot("login");
      browser.type("open sesame", Keys.ENTER);
      browser.shows("#map", "Node 1");
      assertThat(browser.find("nav").getText()).doesNotContain("Demo");

      browser.press("Log out");
      browser.shows("h1", "Log in");
      browser.reload();
      browser.shows("h1", "Log in");
    }
  }

  private static void visitEveryPage(String look) throws Exception {
    for (String page : PAGES) {
      browser.press(page);
      browser.shows("h1", page);
      eventually(() -> assertThat(browser.findAll(".loading, .failed")).as(page).isEmpty());
      assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .as("%s fits", page)
          .isEqualTo(true);
      browser.screenshot(page + "-" + look);
    }
  }

  private static int nodeWithMostLeases() throws SQLException {
    return Integer.parseInt(
        operator.value(
            """
            SELECT leaseholder FROM massif_internal.massif_ranges WHERE leaseholder IS NOT NULL
            GROUP BY 1 ORDER BY count(*) DESC LIMIT 1\
            """));
  }

  private static String transfers() {
    return browser.find("#bank .facts > :nth-child(3)").getText();
  }

  private static Object background() {
    return browser.evaluate("getComputedStyle(document.body).backgroundColor");
  }

  private static void open(String page) {
    browser.open("http://" + demo.httpAddress() + "/#/" + page);
  }

  private static Client client(int node) throws SQLException {
    return new Client(demo.cluster().sqlPort(node - 1));
  }
}
