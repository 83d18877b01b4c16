package io.massifdb.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RuleVersions;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleDifferencesTest {
  private static final NodeDescriptor SELF = node(1, "2025b", "aa", "77.1");

  private static NodeDescriptor node(int number, String zones, String fingerprint, String icu) {
    return new NodeDescriptor(new NodeId(number), "", "", "", "")
        .with(new RuleVersions(zones, fingerprint, icu));
  }

  @Test
  void theFingerprintDecidesWhereBothNodesHaveOne() {
    List<NodeDescriptor> members =
        List.of(
            SELF,
            node(2, "2025b", "bb", "77.1"),
            node(3, "2025c", "aa", "78.1"),
            node(4, "2026a", "", "77.1"));
    assertThat(RuleDifferences.of(SELF, members).warnings())
        .containsExactly(
            "the time zone rules differ: node 1 has 2025b (aa), node 2 has 2025b (bb), node 4 has"
                + " 2026a",
            "the versions of ICU differ: node 1 has 77.1, node 3 has 78.1");
  }

  @Test
  void aNodeOfAnOlderReleaseIsNotKnownToDiffer() {
    assertThat(RuleDifferences.of(SELF, List.of(SELF, node(2, "", "", ""))).warnings()).isEmpty();
  }
}
