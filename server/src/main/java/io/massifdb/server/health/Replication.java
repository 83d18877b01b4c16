package io.massifdb.server.health;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;

/** Logs when ranges of this node have voters on nodes that are down. It wakes no range. */
final class Replication {
  private final Episode underReplicated =
      new Episode(
          "all ranges of this node have all their replicas on live nodes again", Duration.ZERO);
  private final Episode quorumLost =
      new Episode("all ranges of this node have a quorum again", Duration.ZERO);

  void check(List<RangeDescriptor> ranges, SortedSet<NodeId> down, long now) {
    int reduced = 0;
    int lost = 0;
    for (RangeDescriptor range : ranges) {
      List<NodeId> voters =
          range.replicas().stream()
              .filter(it -> !it.learner())
              .map(ReplicaDescriptor::node)
              .toList();
      long live = voters.stream().filter(node -> !down.contains(node)).count();
      reduced += live < voters.size() ? 1 : 0;
      lost += live <= voters.size() / 2 ? 1 : 0;
    }
    underReplicated.update(
        reduced == 0 ? null : "under-replicated ranges: " + reduced + "; nodes down: " + down, now);
    quorumLost.update(
        lost == 0 ? null : "ranges that lost their quorum: " + lost + "; nodes down: " + down, now);
  }
}
