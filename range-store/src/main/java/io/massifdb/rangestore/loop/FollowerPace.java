package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides for all groups of a store when appends are batched, and which nodes get theirs at once.
/// The groups must agree, because they share frames and syncs. If a fast node falls behind, commits
/// wait at most two periods before another node takes its place. Confined to the loop's thread.
final class FollowerPace {
  private static final Duration PERIOD = Duration.ofMillis(8);

  /// In one of this many periods nothing is held back, so that the nodes' speeds can be compared
  /// fairly.
  private static final int RACE_EVERY = 64;

  /// Appends are not batched if proposals are more than this many periods apart.
  private static final int GAP_MAX = 2;

  private final RaftLoop loop;
  private final Set<HeldAppends> due = new LinkedHashSet<>();

  /// The node that most recently overtook another has the highest rank.
  private final Map<NodeId, Long> ranks = new HashMap<>();

  private long highestRank;
  private long period;
  private boolean batching;

  FollowerPace(RaftLoop loop) {
    this.loop = loop;
  }

  /// Notes a proposal. Batching is on if another one came shortly before.
  void noteProposal() {
    long present = Math.floorDiv(loop.nowNanos(), PERIOD.toNanos());
    if (present != period) {
      batching = present - period <= GAP_MAX && present % RACE_EVERY != 0;
      period = present;
    }
  }

  boolean isBatching() {
    return batching;
  }

  boolean isFaster(NodeId node, NodeId than) {
    int order = Long.compare(ranks.getOrDefault(node, 0L), ranks.getOrDefault(than, 0L));
    return order != 0 ? order > 0 : node.compareTo(than) < 0;
  }

  void overtakes(NodeId node) {
    ranks.put(node, ++highestRank);
  }

  void atEndOfPeriod(HeldAppends appends) {
    if (due.isEmpty()) {
      var _ = loop.seams().clock().schedule(PERIOD, () -> loop.post(this::endPeriod));
    }
    due.add(appends);
  }

  private void endPeriod() {
    List<HeldAppends> ended = List.copyOf(due);
    due.clear();
    ended.forEach(HeldAppends::periodEnded);
  }
}
