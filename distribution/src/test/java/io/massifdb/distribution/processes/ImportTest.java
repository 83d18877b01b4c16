package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import io.massifdb.importer.Import;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.shell.Shell;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `massif import` beside a real PostgreSQL. The first test runs the commands of its page.
@Tag("slow")
@Timeout(120)
class ImportTest {
  private static final String PAGE = "docs/guide/moving-from-postgresql.md";
  private static final String ODD_TABLE = "\"Sales Dept\".\"Odd; \"\"Name\"\" it's\ntwo lines\"";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private static Path directory;
  private static ImportSource source;
  private static EmbeddedCluster cluster;

  @BeforeAll
  static void start() throws SQLException {
    source = new ImportSource(directory);
    cluster = EmbeddedCluster.start(1, 0, 0, null);
  }

  @AfterAll
  static void stop() {
    if (source != null) {
      source.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void thePageMovesAnApplication() throws Exception {
    source.sql("massif", "CREATE DATABASE shop");
    source.load("shop", "application.sql");
    List<CodeBlock> blocks = CodeBlock.of(PAGE);
    // The first block names the servers, and another test runs the last.
    assertThat(blocks).hasSize(7);
    assertThat(blocks.getFirst().code()).matches("source=.*\nnodes=.*\n");

    String everything =
        "SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles ORDER BY 1";
    String before = target("massif", everything);
    assertThat(paste(blocks.get(1), "shop"))
        .contains("unlogged table public.sessions", "publication reports is left out")
        .endsWith("Nothing blocks the import");
    assertThat(target("massif", everything)).isEqualTo(before);
    assertThat(source.slots("shop")).isEmpty();

    FutureTask<Long> orders = new FutureTask<>(ImportTest::placeOrdersUntilTheSourceCloses);
    Thread.ofPlatform().daemon().start(orders);
    assertThat(paste(blocks.get(2), "shop"))
        .contains("The checksums are equal: 5 tables", "goes on following");
    source.sql(
        "shop",
        """
        INSERT INTO customers (email, name) VALUES ('late@example.org', 'late');
        DELETE FROM customers WHERE id = 50; INSERT INTO sessions VALUES ('third', 3);
        ALTER ROLE clerk PASSWORD 'changed meanwhile'; REVOKE pg_read_all_stats FROM clerk;
        CREATE TEMPORARY TABLE scratch (id serial PRIMARY KEY); ANALYZE\
        """);
    source.sql("shop", "REINDEX TABLE CONCURRENTLY customers");
    assertThat(paste(blocks.get(3), "shop")).contains("Writes paused for", "import is complete");
    assertThat(paste(blocks.get(4), "shop")).isEqualTo(blocks.get(4).output().strip());

    assertThatThrownBy(() -> source.sql("shop", "SELECT 1"))
        .hasMessageContaining("not currently accepting connections");
    assertThat(Long.parseLong(target("shop", "SELECT count(*) FROM orders WHERE total = 77.77")))
        .isGreaterThanOrEqualTo(orders.get())
        .isPositive();
    assertThat(run("shop", "--cut-over").succeeded()).startsWith("The import is complete");
    assertThat(run("shop", "--abandon").failed(1)).contains("cannot be abandoned");
    paste(blocks.get(5), "shop");
    assertThat(run("shop", "--cut-over").failed(1)).contains("the source was opened again");
    assertTheApplicationArrived();
  }

  private static long placeOrdersUntilTheSourceCloses() throws InterruptedException {
    long acknowledged = 0;
    try (Connection session = ImportSource.connect(source.port(), "shop");
        Statement statement = session.createStatement()) {
      statement.execute("SET synchronous_commit = off");
      while (true) {
        statement.execute(
            "INSERT INTO orders (placed, customer, status, total) VALUES ('2025-03-01', 1, 'paid',"
                + " 77.77); UPDATE customers SET tags = ARRAY[clock_timestamp()::text] WHERE id ="
                + " 1");
        acknowledged++;
        Thread.sleep(50);
      }
    } catch (SQLException _) {
      return acknowledged;
    }
  }

  private static void assertTheApplicationArrived() throws SQLException {
    source.sql("shop", "REFRESH MATERIALIZED VIEW totals; REFRESH MATERIALIZED VIEW best");
    for (String query :
        List.of(
            "SELECT * FROM customers ORDER BY id",
            "SELECT tableoid::regclass, * FROM orders ORDER BY id",
            "SELECT * FROM audit ORDER BY at, what",
            "SET extra_float_digits = 3; SELECT * FROM " + ODD_TABLE + " ORDER BY 1",
            "SELECT * FROM sessions ORDER BY 1",
            "SELECT * FROM best",
            "SELECT matviewname, ispopulated FROM pg_matviews ORDER BY 1",
            "SELECT md5(lo_get(oid)), pg_get_userbyid(lomowner), lomacl FROM"
                + " pg_largeobject_metadata",
            "SELECT evtname, evtevent, evtenabled FROM pg_event_trigger",
            "SELECT 'high'::urgency::int",
            "SELECT tgenabled FROM pg_trigger WHERE tgname = 'noted' AND tgrelid ="
                + " 'customers'::regclass",
            "SELECT convalidated FROM pg_constraint WHERE conname = 'at_least_ten'",
            "SELECT relacl, obj_description(oid, 'pg_class') FROM pg_class WHERE relname ="
                + " 'customers'",
            "SELECT rolpassword, rolconnlimit, rolvaliduntil FROM pg_authid WHERE rolname ="
                + " 'clerk'",
            "SELECT pg_get_userbyid(roleid), admin_option FROM pg_auth_members WHERE member ="
                + " 'clerk'::regrole",
            "SELECT setconfig FROM pg_db_role_setting WHERE setrole = 'clerk'::regrole ORDER BY"
                + " setdatabase",
            "SELECT pg_get_userbyid(datdba), has_database_privilege('clerk', oid, 'CREATE'),"
                + " has_database_privilege('clerk', oid, 'TEMPORARY') FROM pg_database WHERE"
                + " datname = 'shop'",
            "SELECT current_setting('lock_timeout'), current_setting('intervalstyle')",
            "SELECT nspname FROM pg_namespace WHERE nspname ~* 'import|sales'",
            "SET ROLE clerk; SELECT count(*) FROM customers",
            "SELECT nextval('never_used'), nextval('orders_id_seq'), spent(2)",
            "INSERT INTO " + ODD_TABLE + " DEFAULT VALUES RETURNING \"Key Col\"",
            "INSERT INTO customers (email, name) VALUES ('n', 'n') RETURNING id, shouted",
            "SELECT count(*) FROM audit")) {
      assertThat(target("shop", query)).as(query).isNotEmpty().isEqualTo(source.sql("shop", query));
    }
    assertThat(source.slots("shop")).isEmpty();
    assertThat(source.sql("shop", "SELECT pubname FROM pg_publication")).isEqualTo("reports");
    assertThat(target("shop", "SELECT pubname FROM pg_publication")).isEmpty();
    assertThat(target("shop", "SELECT subname FROM pg_subscription")).isEmpty();
  }

  @Test
  void theReportNamesWhatWouldNotWork() throws Exception {
    source.sql(
        "massif",
        "CREATE DATABASE odd TEMPLATE template0 ENCODING LATIN1 LOCALE 'C' LOCALE_PROVIDER icu"
            + " ICU_LOCALE 'de'");
    source.load("odd", "obstacles.sql");
    target("massif", "CREATE DATABASE odd");
    target("odd", "CREATE TABLE mine (id int)");

    String[] report = run("odd").failed(1).split("Blocks the import:", -1);

    assertThat(report[0])
        .contains("LATIN1", "unlogged table public.cache", "large objects")
        .contains("view public.summary", "publication downstream", "subscription upstream")
        .contains("pg_read_server_files");
    assertThat(report[1])
        .contains("extension \"seg\"", "CREATE RULE keep", "FOREIGN TABLE public.far")
        .contains("public.in_c()", "EVENT TRIGGER watch", "\"No Key\" has no replica identity")
        .contains("public.computed has a generated column", "ICU_LOCALE 'de', and the target")
        .contains("is not empty (public.mine)", "nothing was changed")
        .doesNotContain("CREATE INDEX", "INHERITS");
    assertThat(source.slots("odd")).isEmpty();
    assertThat(target("massif", "SELECT datname FROM pg_database")).doesNotContain("trial");
    assertThat(run("odd?user=reader", "--check", "--pg-dump", "false").failed(1))
        .contains("lacks REPLICATION", "does not own table public.parent", "false failed")
        .contains("row security hides rows of table public.secrets", "no superuser");
  }

  @Test
  void theTargetSortsTextAsTheSourceDoes() throws Exception {
    source.sql(
        "massif", "CREATE DATABASE sorted TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de'");
    source.sql(
        "sorted",
        """
        CREATE TABLE words (w text PRIMARY KEY) PARTITION BY RANGE (w);
        CREATE TABLE early PARTITION OF words FOR VALUES FROM ('a') TO ('M');
        CREATE TABLE late PARTITION OF words DEFAULT;
        INSERT INTO words VALUES ('Zebra'), ('Banane'), ('apfel'), ('Äther')\
        """);
    run("sorted", "--cut-over").succeeded();
    assertThat(target("sorted", "SELECT w, tableoid::regclass FROM words ORDER BY w"))
        .isEqualTo("apfel|early\nÄther|early\nBanane|early\nZebra|late");
  }

  @Test
  void theReportNamesTheRolesThatHostRulesConfine() throws Exception {
    createLedger("fenced");
    source.sql(
        "massif",
        """
        CREATE ROLE roams LOGIN; CREATE ROLE barred; CREATE ROLE indoors LOGIN IN ROLE barred;
        CREATE ROLE narrow LOGIN\
        """);
    // The view reads the file, so the server need not load these rules.
    Path file = Path.of(source.sql("massif", "SHOW hba_file"));
    String rules = Files.readString(file);
    try {
      Files.writeString(
          file,
          rules
              + """
              host all +barred 0.0.0.0/0 reject
              host fenced narrow 0.0.0.0/0 scram-sha-256
              host all roams,indoors all scram-sha-256
              """);
      List<String> findings =
          run("fenced", "--check").succeeded().lines().filter(it -> it.contains("pg_hba")).toList();
      assertThat(findings)
          .anyMatch(it -> it.contains("role indoors (") && it.contains("line 3: host all 0.0.0.0/"))
          .anyMatch(it -> it.contains("role narrow (") && it.contains("line 4: host fenced"))
          .anyMatch(it -> it.contains("role mover (line 1: host all 127.0.0.1/"))
          .noneMatch(it -> it.contains("roams"));
    } finally {
      Files.writeString(file, rules);
      source.sql("massif", "DROP ROLE roams, indoors, barred, narrow");
    }
  }

  @Test
  void aSourceThatTheNodesCannotReachBlocksTheImport() throws Exception {
    createLedger("far");
    source.sql("massif", "CREATE ROLE twin; CREATE ROLE follower IN ROLE twin");
    target("massif", "CREATE ROLE twin SUPERUSER");
    try {
      assertThat(run("far", "--source-for-nodes", "port=" + Ports.reserve(1)).failed(1))
          .contains("pass --source-for-nodes", "could not connect to the publisher")
          .contains("role \"twin\" is a superuser at the target only", "nothing was changed")
          .doesNotContain("Trying again");
    } finally {
      source.sql("massif", "DROP ROLE follower, twin");
    }
    assertThat(source.sql("far", "SELECT pubname FROM pg_publication")).isEmpty();
    assertThat(target("massif", "SELECT datname FROM pg_database")).doesNotContain("far");
  }

  @Test
  void changesThatWouldBeLostStopTheImport() throws Exception {
    createLedger("drift");
    run("drift").succeeded();

    source.sql("drift", "ALTER TABLE ledger ADD note text");
    assertThat(run("drift", "--cut-over").failed(1)).contains("table public.ledger has changed");
    source.sql("drift", "ALTER TABLE ledger DROP note");

    Program.Result late =
        runWith(
            "Cutting over",
            () -> source.sql("drift", "CREATE TABLE late ()"),
            "drift",
            "--cut-over");
    assertThat(late.failed(1)).contains("table public.late is new", "accepts connections again");
    source.sql("drift", "DROP TABLE late");

    String prepare = "BEGIN; INSERT INTO ledger VALUES (0, 0); PREPARE TRANSACTION 'open'";
    assertThat(
            runWith("Cutting over", () -> source.sql("drift", prepare), "drift", "--cut-over")
                .failed(1))
        .contains("prepared transactions first: 'open'", "accepts connections again");
    source.sql("drift", "COMMIT PREPARED 'open'");

    String rewrite = "ALTER TABLE ledger ALTER amount TYPE int USING amount * 100";
    assertThat(
            runWith("Cutting over", () -> source.sql("drift", rewrite), "drift", "--cut-over")
                .failed(1))
        .contains(
            "a column was altered", "public.ledger has 11 rows on both sides, but other values");
    assertThat(source.isOpen("drift")).isTrue();

    target("drift", "INSERT INTO ledger VALUES (99, 1)");
    source.sql("drift", "INSERT INTO ledger VALUES (99, 2)");
    assertThat(run("drift").failed(1)).contains("the subscription has stopped", "ledger", "99");
    target("drift", "DELETE FROM ledger WHERE id = 99; UPDATE ledger SET amount = amount * 100");
    assertThat(run("drift").succeeded()).contains("The checksums are equal: 1 table, 12 rows");

    assertThat(run("drift", "-d", "second").failed(1)).contains("an import into another target");
    paste(CodeBlock.of(PAGE).getLast(), "drift");
    assertThat(source.slots("drift")).isEmpty();
    assertThat(source.sql("drift", "SELECT pubname FROM pg_publication")).isEmpty();
    assertThat(target("drift", "SELECT subname FROM pg_subscription")).isEmpty();
  }

  @Test
  void aCutOverThatWasKilledIsFinishedAtTheTerminal() throws Exception {
    String name = "A \"b\"\nc's ü";
    String database = URLEncoder.encode(name, UTF_8).replace("+", "%20");
    source.sql("massif", "CREATE DATABASE \"" + name.replace("\"", "\"\"") + "\"");
    source.sql(
        database,
        "CREATE TABLE ledger (id serial PRIMARY KEY); CREATE UNLOGGED TABLE cache (id int)");
    run(database).succeeded();
    List<String> command = new ArrayList<>(ImportSource.COMMAND);
    command.addAll(arguments(database, "--cut-over"));

    // The lock holds the cut-over at the point where the source is closed.
    try (Connection holder = ImportSource.connect(cluster.sqlPort(0), database);
        Statement statement = holder.createStatement()) {
      statement.execute("BEGIN; LOCK TABLE cache");
      try (Program killed = new Program(directory, ImportSource.ENVIRONMENT, command)) {
        killed.await(
            "the source is closed", PATIENCE, () -> !source.isOpen(name.replace("'", "''")));
      }
    }
    Prompter person =
        (_, _) -> {
          unchecked(() -> source.sql(database, "INSERT INTO ledger DEFAULT VALUES"));
          return "cut over";
        };
    String printed = execute(arguments(database), new ByteArrayOutputStream(), person).succeeded();

    assertThat(printed).contains("A cut-over was interrupted", "The import is complete");
    assertThat(
            target(database, "INSERT INTO ledger DEFAULT VALUES; SELECT id FROM ledger ORDER BY 1"))
        .isEqualTo("1\n2");
  }

  @Test
  void anImportWhoseTargetIsLostCanBeAbandoned() throws Exception {
    createLedger("orphan");
    run("orphan").succeeded();
    List<String> arguments =
        List.of(source.url("orphan"), "-h", "127.0.0.1:" + Ports.reserve(1), "--abandon");

    assertThat(execute(arguments, new ByteArrayOutputStream(), Prompter.NOBODY).failed(1))
        .contains("the target was not cleaned up");

    assertThat(source.slots("orphan")).isEmpty();
    assertThat(run("orphan", "--cut-over").failed(1)).contains("no longer publishes");
    run("orphan", "--abandon").succeeded();
  }

  @Test
  void thePartitionedTablesOfTenantsAreGrouped() throws Exception {
    createLedger("tenants");
    assertThat(run("tenants", "--tenant-group=").failed(2)).contains("needs a name");
    assertThat(run("tenants", "--check", "--tenant-group=x").out()).contains("there is none");
    source.sql(
        "tenants",
        """
        CREATE TABLE audit (day date PRIMARY KEY) PARTITION BY RANGE (day);
        CREATE TABLE audit_2 (LIKE audit INCLUDING ALL) PARTITION BY RANGE (day);
        CREATE TABLE audit_3 (LIKE audit INCLUDING ALL) PARTITION BY RANGE (day);
        CREATE TABLE "Orders" (tenant int, id int, PRIMARY KEY (tenant, id)) PARTITION BY HASH (tenant);
        CREATE TABLE lines (tenant bigint, id int, PRIMARY KEY (tenant, id),
          FOREIGN KEY (tenant, id) REFERENCES "Orders") PARTITION BY HASH (tenant);
        CREATE TABLE orders_0 PARTITION OF "Orders" FOR VALUES WITH (MODULUS 1, REMAINDER 0);
        CREATE TABLE lines_0 PARTITION OF lines FOR VALUES WITH (MODULUS 1, REMAINDER 0);
        INSERT INTO "Orders" SELECT id, id FROM ledger; INSERT INTO lines TABLE "Orders"\
        """);

    assertThat(run("tenants", "--tenant-group=it's").succeeded())
        .contains("public.audit stays out of the tenant groups", "The checksums are equal");
    assertThat(run("tenants", "--tenant-group=other").failed(1)).contains("begun without that");
    source.sql("tenants", "DELETE FROM lines WHERE id = 1");
    run("tenants", "--cut-over", "--tenant-group=it's").succeeded();

    assertThat(target("tenants", "SELECT count(*) FROM lines")).isEqualTo("9");
    assertThat(
            target(
                "tenants",
                "SELECT relname FROM pg_class WHERE 'tenant_group=it''s' = ANY (reloptions)"
                    + " ORDER BY 1"))
        .isEqualTo("Orders\nlines");
  }

  @Test
  void badUsageShowsNoPassword() {
    for (List<String> arguments :
        List.of(
            List.<String>of(),
            List.of("shop"),
            List.of("postgres://me:hidden@127.0.0.1/a", "postgres://me:hidden@127.0.0.1/b"),
            List.of("postgres://me:hidden/slash@127.0.0.1/a"),
            List.of("postgres://me:at@hidden@127.0.0.1/a"),
            List.of("host=127.0.0.1 port=" + source.port() + " dbname= password=hidden"),
            List.of(source.url("massif"), "--check", "--abandon"))) {
      assertThat(execute(arguments, new ByteArrayOutputStream(), Prompter.NOBODY).failed(2))
          .doesNotContain("hidden");
    }
  }

  private static void createLedger(String database) throws SQLException {
    source.sql("massif", "CREATE DATABASE " + database);
    source.sql(
        database,
        "CREATE TABLE ledger (id int PRIMARY KEY, amount int);"
            + " INSERT INTO ledger SELECT g, g FROM generate_series(1, 10) g");
  }

  private static String target(String database, String sql) throws SQLException {
    return ImportSource.sql(cluster.sqlPort(0), database, sql);
  }

  /// Runs a block of the page in bash, which must succeed.
  private static String paste(CodeBlock block, String database) throws Exception {
    String script =
        """
        massif() { case $1 in import) shift; %s "$@" ;; sql) shift; env -u PGPASSWORD %s "$@" ;; esac; }
        source=%s nodes=127.0.0.1:%d
        %s\
        """
            .formatted(
                words(ImportSource.COMMAND),
                words(ImportSource.java(Shell.class)),
                source.url(database),
                cluster.sqlPort(0),
                block.code());
    return Program.run(directory, ImportSource.ENVIRONMENT, "bash", "-ec", script).succeeded();
  }

  private static String words(List<String> command) {
    return command.stream().map(Host::quoted).collect(Collectors.joining(" "));
  }

  private static List<String> arguments(String database, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of(source.url(database), "-h", "127.0.0.1:" + cluster.sqlPort(0)));
    arguments.addAll(List.of(options));
    return arguments;
  }

  private static Program.Result run(String database, String... options) {
    return execute(arguments(database, options), new ByteArrayOutputStream(), Prompter.NOBODY);
  }

  /// Does something at the moment when the command prints a text.
  private static Program.Result runWith(
      String text, Callable<?> action, String database, String... options) {
    AtomicBoolean done = new AtomicBoolean();
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public void flush() {
            if (toString(UTF_8).contains(text) && !done.getAndSet(true)) {
              unchecked(action);
            }
          }
        };
    return execute(arguments(database, options), out, Prompter.NOBODY);
  }

  private static Program.Result execute(
      List<String> arguments, ByteArrayOutputStream out, Prompter terminal) {
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        Import.run(
            arguments,
            new Import.Surroundings(
                ImportSource.ENVIRONMENT,
                out,
                errors,
                terminal,
                !terminal.equals(Prompter.NOBODY)));
    Program.Result result = new Program.Result(status, out.toString(UTF_8), errors.toString(UTF_8));
    assertThat(result.toString()).doesNotContain(ImportSource.PASSWORD, "SCRAM-SHA-256$");
    return result;
  }

  private static void unchecked(Callable<?> action) {
    try {
      action.call();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
