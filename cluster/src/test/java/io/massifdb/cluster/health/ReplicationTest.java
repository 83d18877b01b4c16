package io.massifdb.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicationTest {
  private final Logger episodes = Logger.getLogger(TroubleLog.class.getName());
  private final List<String> log = new ArrayList<>();
  private final Replication replication = new Replication(3, () -> SpanPlacements.DEFAULT);

  @BeforeEach
  void listen() {
    Thread own = Thread.currentThread();
    episodes.setFilter(
        record -> own.equals(Thread.currentThread()) && log.add(record.getMessage()));
  }

  @AfterEach
  void stopListening() {
    episodes.setFilter(null);
  }

  /// A range on three nodes, of which those beyond `voters` are learners.
  private void check(int second, int voters, int activeNodes) {
    List<ReplicaDescriptor> replicas =
        IntStream.rangeClosed(1, 3)
            .mapToObj(node -> new ReplicaDescriptor(new NodeId(node), node, node > voters))
            .toList();
    var range = new RangeDescriptor(new RangeId(5), KeySpan.ALL, replicas, 4, new RangeEpoch(1, 1));
    replication.check(
        List.of(range), new TreeSet<>(), activeNodes, Duration.ofSeconds(second).toNanos());
  }

  @Test
  void tooFewVotersAreReportedOnceAfterAGracePeriod() {
    check(0, 1, 3);
    check(29, 1, 3);
    assertThat(log).isEmpty();
    check(30, 1, 3);
    check(31, 1, 3);
    assertThat(log).containsExactly("under-replicated ranges: 1; with fewer than 3 voters: 1");
    check(32, 3, 3);
    assertThat(log).hasSize(2).last().asString().endsWith("again");
  }

  @Test
  void aClusterWithTooFewNodesIsNotReported() {
    check(0, 1, 2);
    check(100, 1, 2);
    assertThat(log).isEmpty();
  }
}
