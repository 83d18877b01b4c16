package io.massifdb.distribution.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.LoadBalancer;
import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.testkit.Await;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Unmodified applications on three nodes behind `deploy/haproxy.cfg`, at the default settings.
///
/// Each is installed and loaded on PostgreSQL 18 and then on MassifDB. There at most 2 % of the
/// requests may fail, and no process may exit. It is then loaded again while a node is killed. It
/// must go on, and the database must have every write that it has acknowledged. Last come the test
/// suites of Django and SQLAlchemy.
///
/// | flag `-Dmassif.applications…` | does |
/// |---|---|
/// | `=gitea,django` | chooses applications and suites |
/// | `.clients=8` | sets the number of clients |
/// | `.scale=1` | multiplies the number of their rounds |
/// | `.alone=true` | runs the applications only on MassifDB |
/// | `.trace=true` | attaches each SQL error with the statements of its transaction |
@Tag("long")
@Tag("applications")
class ApplicationsIT {
  private static final Map<String, Supplier<Application>> APPLICATIONS =
      new TreeMap<>(
          Map.of(
              "gitea", Gitea::new,
              "keycloak", Keycloak::new,
              "airflow", Airflow::new,
              "prefect", Prefect::new,
              "parse", ParseServer::new));
  private static final List<String> SUITES = List.of("django", "sqlalchemy");
  private static final Path SCRIPTS = Path.of("src/test/sh/tools").toAbsolutePath();
  private static final double FAILED_PERCENT_MAX = 2;
  private static final Duration SUITE_PATIENCE = Duration.ofMinutes(45);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<AutoCloseable> servers = new ArrayList<>();
  private final Results results = new Results();
  private Report report;
  private Cluster cluster;
  private Database massifdb;
  private Database postgresql;

  @TestFactory
  Stream<DynamicTest> runUnchanged() throws Exception {
    List<String> all = Stream.concat(APPLICATIONS.keySet().stream(), SUITES.stream()).toList();
    List<String> chosen =
        List.of(System.getProperty("massif.applications", String.join(",", all)).split(","));
    assertThat(all).containsAll(chosen);
    report = new Report(Results.NAME);
    Program.assumeInstalled("haproxy", "micromamba", "npm", "psql");
    // An application may run as another user.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    startPostgresql();
    startMassifdb();
    return chosen.stream().map(name -> dynamicTest(name, () -> run(name)));
  }

  /// The settings with which other tests save time are put back to PostgreSQL's own.
  private void startPostgresql() throws Exception {
    ThrowawayPostgres server =
        ThrowawayPostgres.start(18).orElseGet(() -> abort("SKIPPED: no PostgreSQL 18"));
    servers.add(server);
    postgresql = new Database(server.port(), "massif");
    for (String setting : List.of("fsync = on", "jit = on", "shared_buffers = '128MB'")) {
      postgresql.execute("ALTER SYSTEM SET " + setting);
    }
    server.kill();
    server.restart();
  }

  private void startMassifdb() throws Exception {
    cluster = new Cluster(directory, Program.javaOptions("-Xmx1g"), "--insecure");
    servers.add(cluster);
    cluster.foundThrough(Program.MASSIF);
    massifdb = new Database(Ports.reserve(1), "massif");
    servers.add(LoadBalancer.start(cluster, massifdb.port(), null));
    Await.await("HAProxy serves").ignoreExceptions().until(() -> massifdb.number("SELECT 1") == 1);
  }

  private void run(String name) throws Exception {
    try {
      Supplier<Application> application = APPLICATIONS.get(name);
      if (application == null) {
        runSuite(name);
      } else {
        runApplication(name, application);
      }
      cluster.assertRunning();
    } catch (Exception | AssertionError e) {
      results.failed(name, e);
      throw e;
    }
  }

  private void runApplication(String name, Supplier<Application> application) throws Exception {
    Path software = Path.of(Program.run(directory, Map.of(), script("install", name)).succeeded());
    Optional<Trial.Figures> reference = Optional.empty();
    if (!Boolean.getBoolean("massif.applications.alone")) {
      try (Trial trial = trial(application.get(), software, name, "postgresql", postgresql)) {
        trial.install();
        reference = Optional.of(trial.load());
        assertThat(trial.lost()).as("the checks hold on PostgreSQL").isEmpty();
      }
    }
    try (Trial trial = trial(application.get(), software, name, "massifdb", massifdb)) {
      trial.install();
      Trial.Figures calm = trial.load();
      String release = software.getFileName().toString();
      results.withoutFaults(release, calm, reference);
      Trial.Figures killed;
      try {
        killed = trial.loadThrough(() -> cluster.kill(busiestNode(name)));
      } finally {
        restartKilledNode();
      }
      List<String> lost = trial.lost();
      results.withKill(release, killed, trial.acknowledged(), lost.size());
      assertSoftly(softly -> {
        softly.assertThat(lost).as("acknowledged writes that are lost").isEmpty();
        softly.assertThat(calm.exited()).as("processes that exit without faults").isEmpty();
        softly.assertThat(calm.unfinished()).as("unfinished background work").isZero();
        softly
            .assertThat(calm.load().percentFailed())
            .as("percent of requests that fail without faults")
            .isLessThanOrEqualTo(FAILED_PERCENT_MAX);
      });
    }
  }

  private Trial trial(
      Application application, Path software, String name, String serverName, Database server)
      throws Exception {
    Path folder = directory.resolve(name + "-" + serverName);
    return new Trial(application, software, folder, server.create(name), report);
  }

  /// The node with the most sessions in this database. A process id begins with its node's id.
  private int busiestNode(String database) throws Exception {
    long id =
        massifdb.number(
            """
            SELECT pid >> 20 FROM pg_stat_activity WHERE datname = '%s'
            GROUP BY 1 ORDER BY count(*) DESC LIMIT 1
            """
                .formatted(database));
    for (int node : Cluster.FOUNDERS) {
      if (Long.parseLong(cluster.query(node, "SELECT pg_backend_pid() >> 20")) == id) {
        return node;
      }
    }
    throw new AssertionError("no node has the id " + id);
  }

  private void restartKilledNode() throws Exception {
    for (int node : Cluster.FOUNDERS) {
      if (!cluster.node(node).isMeantToRun()) {
        cluster.start(List.of(node));
        var _ = cluster.awaitHealthy(node);
      }
    }
  }

  private void runSuite(String name) throws Exception {
    Instant start = Instant.now();
    String[] command = script(name, Cluster.HOST, massifdb.port(), postgresql.port());
    Map<String, String> environment =
        Map.of("WORK", report.attachment(name).toString(), "PGUSER", Database.USER);
    try (Program suite = new Program(directory, environment, List.of(command))) {
      Program.Result result = suite.await(SUITE_PATIENCE);
      results.suite(name, result.out().strip(), Duration.between(start, Instant.now()));
      assertThat(result.status()).as("%s", result.err()).isZero();
    }
  }

  private static String[] script(String name, Object... arguments) {
    return Stream.concat(Stream.of("bash", SCRIPTS.resolve(name + ".sh")), Stream.of(arguments))
        .map(Object::toString)
        .toArray(String[]::new);
  }

  @AfterEach
  void stop() throws Exception {
    try {
      if (cluster != null) {
        report.attachLogs(cluster);
      }
    } finally {
      for (AutoCloseable server : servers.reversed()) {
        server.close();
      }
    }
  }
}
