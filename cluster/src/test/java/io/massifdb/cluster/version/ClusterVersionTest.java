package io.massifdb.cluster.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.testkit.InMemoryEntries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterVersionTest {
  private final MetaEntries entries = new MetaEntries(new InMemoryEntries());
  private final Set<NodeId> left = new HashSet<>();
  private final List<String> stops = new ArrayList<>();
  private final ClusterVersion.Members members =
      new ClusterVersion.Members() {
        @Override
        public List<NodeId> all() {
          return List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        }

        @Override
        public boolean hasLeft(NodeId node) {
          return left.contains(node);
        }
      };

  private ClusterVersion start(int node, int oldest, int newest) {
    ClusterVersion version =
        new ClusterVersion(
            new NodeId(node), new VersionRange(oldest, newest), entries, members, stops::add);
    version.refresh();
    return version;
  }

  private void startAll(int oldest, int newest) {
    members.all().forEach(node -> start(node.value(), oldest, newest));
  }

  @Test
  void aNodeThatPublishedNothingCountsAsVersionOne() {
    start(1, 2, 2);
    start(2, 2, 2);
    assertThat(entries.get(Keys.ACTIVE_VERSION)).isNull();
    start(3, 2, 2);
    assertThat(entries.get(Keys.ACTIVE_VERSION)).containsExactly(0, 0, 0, 2);
    assertThat(stops).isEmpty();
  }

  @Test
  void aNodeLooksAgainBeforeItDeniesAVersion() {
    startAll(2, 2);
    ClusterVersion first = start(1, 2, 3);
    start(2, 2, 3);
    assertThat(first.confirmActive(3)).isFalse();
    start(3, 2, 3).finalizeUpgrade();
    assertThat(first.isActive(3)).isFalse();
    assertThat(first.confirmActive(3)).isTrue();
    assertThat(first.published().values()).hasSize(3).containsOnly(new VersionRange(2, 3));
    assertThat(stops).isEmpty();
  }

  @Test
  void aNewClusterHasTheNewestVersionBeforeAllFoundersRun() {
    ClusterVersion first = start(1, 2, 3);
    first.activateNewest();
    assertThat(first.isActive(3)).isTrue();
    assertThat(start(2, 2, 3).isActive(3)).isTrue();
  }

  @Test
  void aNodeThatHasLeftHoldsNothingUpAndStopsIfItReturns() {
    startAll(2, 2);
    start(1, 2, 3);
    left.add(new NodeId(3));
    start(2, 2, 3).finalizeUpgrade();
    start(3, 2, 2);
    assertThat(stops)
        .containsExactly("the active format version of the cluster is 3, and this node speaks 2");
    assertThat(start(1, 2, 3).active()).isEqualTo(3);
  }

  @Test
  void aMigrationStoresTheOldestVersionWithoutWaitingForAllMembers() {
    startAll(2, 2);
    ClusterVersion first = start(1, 4, 5);
    assertThat(entries.get(Keys.ACTIVE_VERSION)).containsExactly(0, 0, 0, 4);
    start(2, 4, 5);
    assertThatThrownBy(first::finalizeUpgrade).hasMessageEndingWith(": node 3 speaks 2");

    assertThat(start(3, 4, 5).active()).isEqualTo(4);
    assertThat(first.awaitsFinalizing()).isTrue();
    assertThat(stops).isEmpty();
  }

  @Test
  void aClusterOfVersionOneFinalizesWithItsLastMember() {
    assertThat(start(1, 4, 5).active()).isEqualTo(4);
    assertThat(start(2, 4, 5).active()).isEqualTo(4);
    assertThat(start(3, 4, 5).active()).isEqualTo(5);
  }

  @Test
  void theOperatorFinalizes() {
    startAll(2, 4);
    ClusterVersion first = start(1, 2, 5);
    start(2, 2, 5);
    assertThatThrownBy(first::finalizeUpgrade).hasMessageEndingWith(": node 3 speaks 2-4");

    start(3, 2, 5);
    assertThat(first.confirmActive(5)).isFalse();
    assertThat(first.awaitsFinalizing()).isTrue();
    start(2, 2, 4);
    assertThatThrownBy(first::finalizeUpgrade).hasMessageEndingWith(": node 2 speaks 2-4");

    left.add(new NodeId(2));
    first.finalizeUpgrade();
    assertThat(first.awaitsFinalizing()).isFalse();
    assertThat(start(3, 2, 5).active()).isEqualTo(5);
    assertThat(stops).isEmpty();
  }

  @Test
  void aClusterWithoutAnOperatorFinalizesByItself() {
    startAll(2, 4);
    startAll(2, 5);
    ClusterVersion first = start(1, 2, 5);
    first.finalizeByItself();
    assertThat(first.confirmActive(5)).isTrue();
  }
}
