package io.massifdb.distribution.console;

import static io.massifdb.distribution.console.Eventually.eventually;
import static io.massifdb.testkit.Await.await;
import static java.net.InetAddress.getLoopbackAddress;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.massifdb.distribution.demo.DemoCluster;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.DemoControls.NodeAction;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// The console of the demo's cluster in Chromium. Each drill makes a trouble, and finds its cause
/// once in SQL and once on a page. All share one cluster, so those that break it come last, and
/// what takes time to show is begun while other tests run.
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ConsoleTest {
  private static final List<String> PAGES =
      List.of(
          "Overview",
          "Resources",
          "Ranges",
          "Statements",
          "Sessions",
          "Jobs",
          "Backups",
          "Slots",
          "Databases",
          "Demo");
  private static final boolean LONG = Boolean.getBoolean("massif.long");
  private static final String OTHER_PROBLEMS = "#health li:not([data-kind^=overload_])";
  private static final long DISK_BYTES = 4L << 30;

  @TempDir private static Path folder;
  private static DemoCluster demo;
  private static Browser browser;
  private static Client operator;
  private static Future<NodeProcess> secure;

  @BeforeAll
  static void start() throws Exception {
    if (!Browser.isInstalled()) {
      System.out.println("SKIPPED: the console's tests need chromium and chromedriver on the PATH");
    }
    assumeTrue(Browser.isInstalled());
    Future<Browser> starting = Background.start(Browser::new);
    try {
      demo = DemoCluster.start(3, 0, 0, folder.resolve("demo"), ProcessMemory.ofThisProcess());
    } finally {
      browser = starting.get();
    }
    secure = Background.start(() -> SecureNode.start(folder.resolve("secure")));
    // So that the machine's own disk has no say in the cluster's health.
    demo.cluster().nodes().forEach(node -> node.node().diskWatch().quota(DISK_BYTES));
    operator = client(1);
    operator.run(
        "CREATE TABLE stock (id int PRIMARY KEY, amount int NOT NULL)",
        "INSERT INTO stock SELECT i, i % 50 FROM generate_series(1, 3000) AS g(i)",
        "ALTER TABLE stock SPLIT AT VALUES (1000), (2000)");
    open("overview");
  }

  @AfterAll
  static void stop() throws Exception {
    try (DemoCluster _ = demo;
        Browser _ = browser;
        Client _ = operator;
        NodeProcess _ = secure == null ? null : secure.get()) {
      if (demo != null) {
        // The last one would wait in vain to hand over its leases.
        demo.cluster().nodes().forEach(NodeProcess::kill);
      }
    }
  }

  /// A route may refuse; a script may not fail, miss a file, or ask another host for one.
  @AfterEach
  void noScriptFailed() {
    assertThat(browser.errors())
        .allMatch(error ->
            error.matches("https?://127.0.0.1:\\d+/(api/\\S+|#\\S+)? - Failed to load .*")
                || error.contains("from origin 'http://127.0.0.1:"));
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
      holder.run(
          "SELECT pg_advisory_lock(42)",
          "BEGIN",
          "SELECT amount FROM stock WHERE id = 7 FOR UPDATE");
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

      Future<?> freed = waiter.start("SELECT pg_advisory_lock(42)");
      browser.shows("#blocking .waiter", "advisory lock (42)");
      browser.press("End session " + holderPid);
      browser.press("End session");
      freed.get(30, SECONDS);
      waiter.run("UPDATE stock SET amount = amount + 2 WHERE id = 7");
      assertThat(operator.value("SELECT amount FROM stock WHERE id = 7")).isEqualTo("9");
      browser.shows("#blocking", "No session waits");
      browser.shows("#contention", "(id)=(7)", "UPDATE stock", "FOR UPDATE");
      browser.shows("#contention", "Advisory lock\n(42)");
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

    browser.soon(() -> {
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
    open("databases");
    browser.press(name);
    browser.shows("#definition", "CREATE TABLE public.\"" + name);
    browser.shows("#ranges", "'<i>m</i>'");
    assertThat(browser.findAll("main img, main i")).isEmpty();
  }

  @Test
  @Order(4)
  void generatedQueriesShowTheirTablesAndTheirFullText() throws Exception {
    String start =
        "select "
            + "s1_0.amount,".repeat(150)
            + "s1_0.id as inmost,"
            + "s1_0.amount,".repeat(150)
            + "s1_0.id from stock s1_0 where ";
    try (Client application = client(2)) {
      application.run(start + "s1_0.id=3", start + "s1_0.amount=-1");

      open("sessions?find=s1_0");
      browser.shows("#sessions tbody", "from stock s1_0 where s1_0.amount=-1");
      browser.press("Full text");
      browser.shows("dialog", start + "s1_0.amount=$1");
      screenshots("full-text");
      browser.press("Close");
    }

    open("statements?find=s1_0");
    browser.press("5 min");
    browser.shows("main", "The last 5 minutes");
    browser.shows(
        "#statements tbody",
        "select s1_0.amount, …, s1_0.id from stock s1_0 where s1_0.id=$1",
        "select s1_0.amount, …, s1_0.id from stock s1_0 where s1_0.amount=$1");
    screenshots("generated-queries");
    browser.click("#statements tbody a");
    browser.shows("#statement", start);
    browser.shows("[aria-pressed=true]", "5 min");
  }

  @Test
  @Order(4)
  void aTablesPageHasItsDefinitionSizeAndRanges() throws Exception {
    operator.run(
        "CREATE TABLE visits (day int PRIMARY KEY, page text NOT NULL) PARTITION BY RANGE (day)",
        "CREATE TABLE visits_old PARTITION OF visits FOR VALUES FROM (0) TO (100)",
        "CREATE TABLE visits_new PARTITION OF visits DEFAULT",
        "INSERT INTO visits SELECT i, 'home' FROM generate_series(1, 250) AS g(i)",
        "ALTER TABLE visits_new SPLIT AT VALUES (200)",
        "CREATE VIEW late_visits AS SELECT day FROM visits WHERE day > 200");

    open("databases");
    browser.shows("#tables", "visits\npublic, sum of its partitions");
    browser.shows("#views", "late_visits");
    screenshots("databases");
    browser.press("visits");
    browser.shows("#definition", "page text NOT NULL", "PARTITION BY RANGE (day)");
    browser.shows(".figures", "KiB", "Rows\n250", "of 2 partitions");
    browser.shows("#ranges", "visits_old", "(200) to");
    screenshots("table");
    browser.press("public.visits_old");
    browser.shows("#definition", "ATTACH PARTITION public.visits_old FOR VALUES FROM (0) TO (100)");
    browser.shows(".figures", "Rows\n99");

    browser.press("All tables");
    browser.press("late_visits");
    browser.shows("#definition", "CREATE VIEW public.late_visits AS", "A view stores no rows");
    operator.run("DROP VIEW late_visits");
    browser.shows("main", "may have been dropped");
  }

  @Test
  @Order(4)
  void namesAreSortedWithTheirNumbersByValue() throws Exception {
    operator.run("CREATE TABLE shard_10 (id int)", "CREATE TABLE shard_2 (id int)");
    open("databases?find=shard_");
    browser.shows("#tables", "shard_10", "shard_2");
    browser.press("Table");
    browser.shows("#tables th[aria-sort=ascending]", "Table");
    browser.shows("#tables tbody tr", "shard_2");
    browser.press("Table");
    browser.shows("#tables tbody tr", "shard_10");
    operator.run("DROP TABLE shard_2, shard_10");
  }

  @Test
  @Order(4)
  void resourcesAreShownForEachNodeAndOnceForTheirProcess() throws Exception {
    open("resources");
    browser.shows("#load header", "Nodes 1, 2, 3 share one process");
    browser.shows("#load tbody tr", "process uses", "processor");
    browser.shows("#load tbody tr:last-child", "Node 3", "with node 1");
    browser.shows("#charts .chart", "Processors busy", "Nodes 1, 2, 3");
    browser.shows("#charts .chart:last-child", "Ping", "Node 1", "Node 3");
    screenshots("resources");
  }

  @Test
  @Order(9)
  void drillCutLink() throws Exception {
    open("overview");
    demo.faults().cable(2).cutFrom(new NodeId(3));
    try {
      browser.shows("#health", "The link between nodes 2 and 3 is down", "through node 1");
      browser.shows("#detours tbody", "Node 2 Node 3 Node 1", "Node 3 Node 2 Node 1", " ago");
      assertThat(browser.findAll("#health [data-kind=detour]")).hasSize(1);
      screenshots("drill-cut-link");
    } finally {
      demo.faults().cable(2).connect();
    }
    browser.soon(() -> assertThat(browser.findAll("#detours")).isEmpty());
  }

  @Test
  @Order(9)
  @Tag("long")
  void drillOverload() throws Exception {
    AtomicBoolean busy = new AtomicBoolean(true);
    try {
      for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
        var _ =
            Background.start(() -> {
              while (busy.get()) {
                Thread.onSpinWait();
              }
              return null;
            });
      }
      open("overview");
      // The warning takes up to a minute, and the page shows it some seconds later.
      String warning = "#health [data-kind=overload_processor]";
      await("a warning of overload", Duration.ofSeconds(100))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> !browser.findAll(warning).isEmpty());
      browser.shows(warning, "The process that runs nodes 1, 2, 3 is overloaded");
      assertThat(browser.evaluate("fetch('/health').then((answer) => answer.status)"))
          .isEqualTo(200L);
      screenshots("drill-overload");
      browser.press("See the resources");
      browser.shows("#load .meter.warning", "%");
      screenshots("drill-overload-resources");
    } finally {
      busy.set(false);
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
  @Order(5)
  void aSubscriptionShowsItsStateItsLagAndItsErrorAsText() throws Exception {
    String key = "<img src=x onerror=alert(1)>";
    String address = demo.cluster().nodes().getFirst().sqlAddress();
    String table = "CREATE TABLE tags (name text PRIMARY KEY)";
    String insert = "INSERT INTO tags VALUES ('" + key + "')";
    operator.run("CREATE DATABASE shop", table, insert);
    try (Connection shop =
            DriverManager.getConnection("jdbc:postgresql://" + address + "/shop", "massif", "");
        Statement publisher = shop.createStatement()) {
      publisher.execute(table + "; CREATE PUBLICATION tags FOR TABLE tags");
      operator.run(
          "CREATE SUBSCRIPTION \"<i>tags\" CONNECTION 'postgresql://massif@%s/shop' PUBLICATION tags WITH (slot_name = tags)"
              .formatted(address));
      open("jobs");
      browser.shows("#subscriptions tbody tr", "<i>tags", "in massif", "Running", "node");
      browser.soon(() ->
          assertThat(browser.find("#subscriptions td.number").getText()).matches("[\\d.]+ .?s"));

      publisher.execute(insert);
      browser.shows("#subscriptions tbody tr", "Failing", "23505", key, "SKIP");
      assertThat(browser.findAll("main img, main i")).isEmpty();
      browser.screenshot("subscriptions");

      operator.run("ALTER SUBSCRIPTION \"<i>tags\" DISABLE");
      browser.shows("#subscriptions tbody tr", "Disabled");
      operator.run("DROP SUBSCRIPTION \"<i>tags\"");
    }
  }

  @Test
  @Order(5)
  void backupsAndSchedulesShowTheirTroubleAsTextAndWithoutSecrets() throws Exception {
    String name = "<img src=x onerror=alert(1)>";
    open("overview");
    browser.shows("main", "Last backup\nNever");

    operator.run(
        "SET CLUSTER SETTING backup.schedule_interval = '200ms'",
        "CREATE TABLE ledger (id int PRIMARY KEY)",
        """
        CREATE SCHEDULE "%s" FOR BACKUP TABLE ledger INTO '%s' WITH encryption_passphrase = 'HUSH'
        RECURRING '@every 1s' FULL BACKUP '@yearly' WITH SCHEDULE OPTIONS first_run = 'now'\
        """
            .formatted(name, folder.resolve("backups")));
    open("backups");
    browser.shows(
        "#schedules tbody tr", name, "Active", "Succeeded", " ago", "BACKUP TABLE ledger");
    browser.shows("#backups tbody", name, "Succeeded");
    browser.shows(".figures", " ago", "all on time");

    operator.run("DROP TABLE ledger", "SET CLUSTER SETTING backup.alert_age = '1s'");
    open("overview");
    browser.shows("#health.warning", "1 backup schedule is failing", "The last backup is older");
    browser.screenshot("backup-alerts");
    browser.press("See the backups");
    browser.shows("#schedules tbody tr", "Failing", "Failed", "dropped");
    assertThat(browser.findAll("main img")).isEmpty();
    assertThat(browser.evaluate("fetch('/api/backups').then((answer) => answer.text())"))
        .asString()
        .contains("encryption_passphrase")
        .doesNotContain("HUSH");
    browser.screenshot("backups");

    operator.run("PAUSE SCHEDULE \"%s\"".formatted(name), "RESET CLUSTER SETTING backup.alert_age");
    browser.shows("#schedules tbody tr", "Paused");
  }

  @Test
  @Order(5)
  void aTableWhoseRowsCannotExpireShowsWhyAsText() throws Exception {
    String name = "<img src=x onerror=alert(2)>";
    operator.run(
        "SET CLUSTER SETTING backup.schedule_interval = '200ms'",
        "CREATE TABLE \"%s\" (id int PRIMARY KEY, expires timestamptz)".formatted(name),
        "INSERT INTO \"%s\" VALUES (1, '2000-01-01'), (2, '2000-01-01')".formatted(name),
        "CREATE TABLE evidence AS SELECT 2 AS id",
        "ALTER TABLE evidence ADD FOREIGN KEY (id) REFERENCES \"%s\"".formatted(name),
        "ALTER TABLE \"%s\" SET (ttl_expiration_expression = 'expires', ttl_job_cron = '@every 2s')"
            .formatted(name));
    open("overview");
    browser.shows("#health.warning", "The TTL job of 1 table has failed");
    browser.press("See the jobs");
    browser.shows("#ttls tbody tr", name, "Failing", "1 left", "row (id)=(2)", "@every 2s");
    browser.shows("#jobs tbody", "ROW LEVEL TTL", "Failed");
    assertThat(browser.findAll("main img")).isEmpty();
    browser.screenshot("ttl");

    operator.run("DROP TABLE evidence");
    browser.shows("#ttls tbody tr", "Scheduled", "succeeded");
    operator.run("DROP TABLE \"%s\"".formatted(name));
    open("overview");
    await("the problem is gone")
        .until(() -> !browser.evaluate("document.body.innerText").toString().contains("TTL job"));
  }

  @Test
  @Order(5)
  void aSlotShowsItsLagAndIsLost() throws Exception {
    operator.run("SELECT pg_create_logical_replication_slot('reports', 'pgoutput')");
    open("slots");
    browser.shows("#slots tbody tr", "reports", "in massif", "Inactive", "0%", "in 23 h");
    browser.screenshot("slots");

    operator.run("SET CLUSTER SETTING replication.max_slot_lag = '1s'");
    open("overview");
    browser.shows("#health.critical", "1 replication slot is lost");
    browser.press("See the slots");
    browser.shows("#slots tbody tr", "reports", "Lost");

    operator.run(
        "SELECT pg_drop_replication_slot('reports')",
        "RESET CLUSTER SETTING replication.max_slot_lag");
    browser.shows("#slots", "No replication slots");
  }

  @Test
  @Order(6)
  void everyPageFitsItsWindowAndTheThemeIsKept() throws Exception {
    open("overview");
    browser.soon(() -> assertThat(browser.findAll("#charts canvas")).hasSize(6));
    Object light = background();
    if (LONG) {
      // The other tests see most pages so.
      visitEveryPage("light");
    }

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
    showsNoProblem();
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
    browser.shows(OTHER_PROBLEMS, "The disk of node 2");
    browser.shows("#nodes tr:has(.meter.critical)", "Node 2");
    browser.screenshot("drill-filling-disk");

    Files.delete(ballast);
    showsNoProblem();
  }

  @Test
  @Order(9)
  void aPageOfAnotherOriginEndsNoSessionAndKillsNoNode() throws Exception {
    HttpServer site = HttpServer.create(new InetSocketAddress(getLoopbackAddress(), 0), 0);
    site.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    site.start();
    String pid = operator.value("SELECT pg_backend_pid()");
    try {
      browser.open("http://127.0.0.1:" + site.getAddress().getPort() + "/");
      Object outcomes =
          browser.evaluate(
              """
              Promise.allSettled(['demo/node', 'sessions/terminate'].flatMap((route) =>
                ['no-cors', 'cors'].map((mode) => fetch('http://%s/api/' + route, {
                  method: 'POST', mode, headers: { 'X-Massif-Console': '1' },
                  body: new URLSearchParams('node=2&action=kill&pid=%s'),
                })))).then((all) => all.map(({ status }) => status).join())\
              """
                  .formatted(demo.httpAddress(), pid));

      // Without CORS the browser drops the header; with it, it asks first and sends nothing.
      assertThat(outcomes).isEqualTo("fulfilled,rejected,fulfilled,rejected");
      assertThat(nodes(true)).hasSize(3);
      assertThat(operator.value("SELECT pg_backend_pid()")).isEqualTo(pid);
    } finally {
      site.stop(0);
    }
  }

  @Test
  @Order(10)
  void drillDeadNode() throws Exception {
    open("demo");
    browser.press("Start the load");
    browser.shows("#bank", "The same total");
    int dead = nodeWithMostLeases();
    String itsLeases = ".map-range[data-leaseholder='%d']".formatted(dead);
    browser.soon(() -> assertThat(browser.findAll(itsLeases)).isNotEmpty());

    try (Client survivor = client(dead % 3 + 1)) {
      browser.press("Kill node " + dead);

      String down = "SELECT node_id FROM massif_internal.massif_nodes WHERE status = 'down'";
      eventually(() -> assertThat(survivor.rows(down)).containsExactly(Integer.toString(dead)));
    }

    browser.shows(".map-lane.unreachable", "Node " + dead);
    browser.shows("#events", "Node down", "Failover");
    // Here the page has to refresh by itself.
    Object transfers = transfers();
    eventually(() -> assertThat(transfers()).isNotEqualTo(transfers));
    browser.shows("#bank .total", "1,000,000");
    browser.shows("#bank", "The same total");
    browser.screenshot("drill-dead-node");
    browser.press("Stop the load");

    browser.click("#events button:has(.node_down)");
    browser.shows("#map header", "As of");
    // On a busy machine another node may have missed a sample, so this can take several steps.
    eventually(() -> {
      browser.press("Previous event");
      assertThat(browser.findAll(".map-lane.unreachable")).isEmpty();
    });
    browser.press("Replay");
    browser.shows(".map-lane.unreachable", "Node " + dead);

    open("overview");
    browser.shows("#health", "Node " + dead, "too few live replicas");
    browser.shows("#nodes", "Unreachable");
  }

  /// What the faults do to the cluster is in DemoClusterTest. This ends the quorum.
  @Test
  @Order(11)
  void aNodeIsPausedRestoredAndCutOff() throws Exception {
    int node = nodes(true).getLast();
    String state = ".faults li:nth-child(%d) .badge".formatted(node);
    open("demo");

    browser.press("Pause node " + node);
    browser.shows(state, "Paused");
    browser.press("Restore node " + node);
    browser.shows(state, "Running");
    browser.press("Cut off node " + node);
    browser.shows(state, "Cut off");
  }

  @Test
  @Order(12)
  void aSecureClusterShowsARoleOnlyWhatItMaySee() throws Exception {
    NodeProcess node = secure.get();
    try (Client admin = new Client(node.sqlAddress(), SecureNode.PASSWORD)) {
      admin.run(
          "CREATE ROLE alice LOGIN PASSWORD 'wonderland'",
          "CREATE TABLE salaries (name text PRIMARY KEY)",
          "ALTER TABLE salaries SPLIT AT VALUES ('classified')");
      String pid = admin.value("SELECT pg_backend_pid() AS classified");
      browser.open("https://" + node.httpAddress() + "/#/sessions");
      browser.shows("h1", "Log in");

      browser.type("alice", Keys.TAB, "wrong", Keys.ENTER);
      browser.shows("[role=alert]", "assword");
      browser.screenshot("login");
      browser.type("wonderland", Keys.ENTER);
      browser.shows("#sessions", pid, "<insufficient privilege>");
      assertThat(browser.find("body").getText())
          .contains("alice")
          .doesNotContain("Demo", "classified");

      browser.press("End session " + pid);
      browser.press("End session");
      browser.shows("#toasts", "superuser");
      assertThat(admin.value("SELECT pg_backend_pid()")).isEqualTo(pid);
      browser.screenshot("unprivileged");

      browser.press("Databases");
      browser.press("salaries");
      browser.shows("#definition", "name text NOT NULL");
      browser.shows(".figures", "Ranges\n2");
      assertThat(browser.find("main").getText()).doesNotContain("classified");

      admin.run(
          "CREATE SUBSCRIPTION payroll CONNECTION 'postgresql://%s/db' PUBLICATION p WITH (connect = false)"
              .formatted(FreePorts.addresses(1).getFirst()),
          "ALTER SUBSCRIPTION payroll ENABLE");
      browser.open("https://" + node.httpAddress() + "/#/jobs");
      browser.shows("#subscriptions", "payroll", "Failing", "08006", "<insufficient privilege>");
      admin.run("ALTER SUBSCRIPTION payroll DISABLE");

      String into = " TABLE salaries INTO '" + folder.resolve("classified") + "'";
      admin.run(
          "BACKUP" + into,
          "CREATE SCHEDULE classified FOR BACKUP" + into + " RECURRING '@yearly'",
          "SELECT pg_create_logical_replication_slot('audit', 'pgoutput')");
      browser.press("Backups");
      browser.shows("main", " ago", "Only superusers see schedules", "No backups that this role");
      assertThat(browser.evaluate("fetch('/api/backups').then((answer) => answer.text())"))
          .asString()
          .doesNotContain("classified");
      browser.press("Slots");
      browser.shows("#slots tbody tr", "audit", "Inactive");
      assertThat(browser.find("#slots td.number").getText()).isEqualTo("–");
    }

    browser.press("Log out");
    browser.shows("h1", "Log in");
    browser.reload();
    browser.shows("h1", "Log in");
  }

  @Test
  @Order(13)
  void withoutAQuorumHealthAndMapStillAnswer() throws Exception {
    nodes(true).stream().skip(1).forEach(node -> demo.act(node, NodeAction.KILL));

    open("overview");
    for (int node : nodes(false)) {
      browser.shows("#health.critical", "Node " + node + " does not answer", "cannot serve SQL");
    }
    browser.screenshot("no-quorum");
    open("ranges");
    browser.soon(() -> assertThat(browser.findAll(".map-range.unavailable")).isNotEmpty());
    browser.shows("#map", "stock");
    open("jobs");
    browser.shows("main [role=alert]", "quorum");
  }

  /// Other work on the machine may overload the cluster at any time.
  private static void showsNoProblem() throws Exception {
    eventually(() -> browser.find("#health"));
    browser.soon(() -> {
      assertThat(browser.findAll(OTHER_PROBLEMS)).isEmpty();
      if (browser.findAll("#health li").isEmpty()) {
        assertThat(browser.find("#health").getText()).contains("healthy");
      }
    });
  }

  private static void assertFits(String page) {
    assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .as("%s fits", page)
        .isEqualTo(true);
  }

  /// Looks at the page in a wide and in a narrow window.
  private static void screenshots(String name) throws Exception {
    browser.screenshot(name);
    browser.resize(Browser.NARROW);
    try {
      eventually(() -> assertFits(name));
      browser.screenshot(name + "-narrow");
    } finally {
      browser.resize(Browser.WIDE);
    }
  }

  private static List<Integer> nodes(boolean running) {
    return demo.state().nodes().stream()
        .filter(node -> node.state().equals("running") == running)
        .map(DemoCluster.Member::id)
        .toList();
  }

  private static void visitEveryPage(String look) throws Exception {
    for (String page : PAGES) {
      browser.press(page);
      browser.shows("h1", page);
      eventually(() -> assertThat(browser.findAll(".loading, .failed")).as(page).isEmpty());
      assertFits(page);
      if (LONG) {
        browser.screenshot(page + "-" + look);
      }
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

  /// In one step, since the page may redraw the element.
  private static Object transfers() {
    return browser.evaluate("document.querySelector('#bank .facts > :nth-child(3)').textContent");
  }

  private static Object background() {
    return browser.evaluate("getComputedStyle(document.body).backgroundColor");
  }

  /// Returns when the page before is gone, so that no check passes on that.
  private static void open(String page) throws Exception {
    browser.open("http://" + demo.httpAddress() + "/#/" + page);
    browser.shows("h1", page.substring(1).replaceFirst("\\?.*", ""));
  }

  private static Client client(int node) throws SQLException {
    return new Client(demo.cluster().sqlPort(node - 1));
  }
}
