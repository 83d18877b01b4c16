package io.massifdb.distribution.monitoring;

import static io.massifdb.testkit.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.metrics.CertificateMetrics;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.machine.MachineMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes, scraped by Prometheus. The last test takes their quorum away.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class MonitoringTest {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Path FOLDER = Path.of("../deploy/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(?:massif|jvm|process)_\\w+");

  private static EmbeddedCluster cluster;
  private static Prometheus prometheus;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    assumeTrue(Prometheus.isInstalled(), "SKIPPED: prometheus or promtool is not installed");
    // Prometheus takes five seconds to its first scrape, so it starts first.
    List<String> http = FreePorts.addresses(3);
    while (port(http.getLast()) != port(http.getFirst()) + 2) {
      http = FreePorts.addresses(3);
    }
    prometheus = new Prometheus(directory, http);
    cluster = EmbeddedCluster.start(3, 0, port(http.getFirst()), null);
    // The node's own first reading would take ten seconds.
    Node first = requireNonNull(cluster.nodes().getFirst().node());
    first.backupMetrics().schedules().read();
    first.slotCounts().read();
    first.ttlStatuses().read();
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }

  @AfterAll
  static void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
    if (cluster != null) {
      // The last one would wait in vain to hand over its leases.
      cluster.nodes().forEach(NodeProcess::kill);
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void everyRuleHasATestAndPassesIt() throws Exception {
    String rules = Files.readString(FOLDER.resolve("alerts.yml"));
    List<String> names = matches(Pattern.compile("(?<=- alert: )\\w+"), rules);
    assertThat(names).hasSizeGreaterThan(10);
    assertThat(Files.readString(FOLDER.resolve("alerts-test.yml"))).contains(names);
    assertThat(Files.readString(Path.of("../docs/operations/monitoring.md"))).contains(names);

    assertThat(Prometheus.promtool("", "check", "rules", FOLDER + "/alerts.yml"))
        .contains("SUCCESS");
    assertThat(Prometheus.promtool("", "test", "rules", FOLDER + "/alerts-test.yml"))
        .contains("SUCCESS");
  }

  @Test
  @Order(2)
  void metricsKeepTheConventions() throws Exception {
    assertThat(Prometheus.promtool(scrape(), "check", "metrics")).isEmpty();
  }

  @Test
  @Order(3)
  void rulesAndManualNameMetricsAndViewsThatExist() throws Exception {
    List<String> known = new ArrayList<>(matches(METRIC, scrape()));
    Metrics secure = new Metrics();
    secure.source(new CertificateMetrics(Instant.EPOCH, false, false, 0, 0));
    secure.source(new MachineMetrics(1, 0, 0, 0)); // as in a container with a limit
    known.addAll(matches(METRIC, new String(secure.text(), UTF_8)));
    known.add("massif_backup_last_success_timestamp_seconds"); // after a backup
    assertThat(matches(METRIC, Files.readString(FOLDER.resolve("alerts.yml")))).isSubsetOf(known);

    try (Connection connection = connect();
        ResultSet views = connection.getMetaData().getTables(null, "massif_internal", "%", null)) {
      known.add("massif_internal");
      while (views.next()) {
        known.add(views.getString("TABLE_NAME"));
      }
    }
    assertThat(matches(METRIC, Files.readString(Path.of("../docs/operations/monitoring.md"))))
        .isSubsetOf(known);
  }

  @Test
  @Order(4)
  void everyQueryOfTheDashboardHasNumbers() throws Exception {
    JsonNode dashboard = new ObjectMapper().readTree(FOLDER.resolve("dashboard.json").toFile());
    List<String> open = new ArrayList<>();
    for (String query : dashboard.findValuesAsText("expr")) {
      open.add(
          query
              .replace("$job", "massif")
              .replace("$instance", ".*")
              .replace("$__rate_interval", "1m"));
    }
    assertThat(open).hasSizeGreaterThan(40);
    await("Prometheus is ready").pollInterval(PAUSE).until(prometheus::isReady);

    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id bigserial PRIMARY KEY)");
      await("every query has numbers")
          .pollInterval(PAUSE)
          .untilAsserted(() -> {
            statement.execute("INSERT INTO t DEFAULT VALUES");
            while (!open.isEmpty() && hasNumbers(open.getFirst())) {
              open.removeFirst();
            }
            assertThat(open).isEmpty();
          });
    }
    assertThat(prometheus.api("label/job/values?match%5B%5D=massif_build_info"))
        .hasToString("[\"massif\"]");
    assertThat(prometheus.api("rules").findValuesAsText("health"))
        .contains("ok")
        .doesNotContain("err");
  }

  @Test
  @Order(5)
  void aFillingDiskAndALostQuorumRaiseAlerts() throws Exception {
    await("Prometheus is ready").pollInterval(PAUSE).until(prometheus::isReady);
    NodeProcess first = cluster.nodes().getFirst();
    double used = MetricValues.parse(scrape().getBytes(UTF_8)).sum("massif_disk_used_bytes");
    requireNonNull(first.node()).diskWatch().quota((long) (used / 2));
    cluster.nodes().subList(1, 3).forEach(NodeProcess::kill);

    for (String alert : List.of("DiskLow", "RangesUnavailable", "NodeCannotServe")) {
      awaitFiring(alert, first);
    }
    awaitFiring("NodeDown", cluster.nodes().getLast());

    String text = scrape();
    assertThat(Prometheus.promtool(text, "check", "metrics")).isEmpty();
    MetricValues values = MetricValues.parse(text.getBytes(UTF_8));
    assertThat(values.sum("massif_healthy")).isZero();
    assertThat(values.sum("massif_ranges_unavailable")).isEqualTo(values.sum("massif_replicas"));
    assertThat(values.sum("massif_ranges_under_replicated")).isZero();
    assertThat(values.sum("massif_rpc_failures_total")).isPositive();
  }

  private static void awaitFiring(String alert, NodeProcess node) throws Exception {
    String query =
        "ALERTS{alertname='Massif%s', alertstate='firing', instance='%s'}"
            .formatted(alert, node.httpAddress());
    await(query).pollInterval(PAUSE).until(() -> !prometheus.query(query).isEmpty());
  }

  private static Connection connect() throws SQLException {
    String url = "jdbc:massif://" + cluster.nodes().getFirst().sqlAddress() + "/massif";
    return DriverManager.getConnection(url, "massif", "");
  }

  private static String scrape() throws Exception {
    var answer = Prometheus.get(cluster.nodes().getFirst().httpAddress(), "/metrics");
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }

  private static boolean hasNumbers(String query) throws Exception {
    return prometheus.query(query).findValues("value").stream()
        .anyMatch(value -> !value.get(1).asText().equals("NaN"));
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).distinct().toList();
  }
}
