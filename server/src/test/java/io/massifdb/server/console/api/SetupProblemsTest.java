package io.massifdb.server.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.NodeSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SetupProblemsTest {
  @Test
  void whatANodeDoesNotReportIsNoProblem() {
    assertThat(problems("", "massif_store_encrypted 1")).isEmpty();
    assertThat(problems("massif_store_encrypted 0", "massif_store_encrypted 0")).isEmpty();
  }

  @Test
  void certificatesNameTheirNode() {
    assertThat(
            problems(
                "massif_certificate_expiry_timestamp_seconds 1209600",
                "massif_certificate_expiry_timestamp_seconds 1209599",
                "massif_certificate_reload_failed 1\nmassif_certificate_revoked 0",
                "massif_certificate_revoked 1"))
        .containsExactly(
            "warning: A certificate of node 2 is valid only until 1970-01-14T23:59:59Z",
            "warning: Node 3 refuses its new certificate files; its log says why",
            "critical: The certificate of node 4 is revoked");
  }

  @Test
  void differencesBetweenNodesAreToldOnce() {
    String rules = "\nmassif_peers_with_other_time_zone_rules 1\nmassif_peers_with_other_icu 1";
    assertThat(problems("massif_store_encrypted 1" + rules, "massif_store_encrypted 0" + rules))
        .containsExactly(
            "warning: Node 2 is not encrypted, but others are",
            "warning: The nodes have different time-zone rules",
            "warning: The nodes have different versions of ICU");
  }

  private static List<String> problems(String... scrapes) {
    Map<NodeId, NodeSetup> nodes = new HashMap<>();
    for (String scrape : scrapes) {
      nodes.put(
          new NodeId(nodes.size() + 1), NodeSetup.of(MetricValues.parse(scrape.getBytes(UTF_8))));
    }
    return SetupProblems.of(nodes, 0).stream().map(it -> it.severity() + ": " + it.text()).toList();
  }
}
