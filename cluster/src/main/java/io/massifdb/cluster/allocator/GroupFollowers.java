package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.allocator.GroupView.Bundle;
import io.massifdb.cluster.allocator.GroupView.Member;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Evens out the work that nodes do as followers of tenant groups. A follower costs a small part of
/// what a lease does, so making up for every difference between leases would copy much data for
/// little gain. Only the oracle's node and overloaded ones get fewer followers.
final class GroupFollowers {
  /// A follower with less than 1/N of its node's work as a follower is not worth moving.
  private static final int WORTHWHILE_PART = 200;

  /// Two nodes must differ by this many times a follower's work, so no move reverses a difference
  /// between equal followers.
  private static final double GAP_MIN = 1.5;

  private final AllocationDraft draft;
  private final Map<NodeId, Double> work;
  private final Map<NodeId, List<Member>> movable = new HashMap<>();
  private final double strictness;
  private final double slack;

  private GroupFollowers(AllocationDraft draft, Map<NodeId, Double> excess) {
    this.draft = draft;
    GroupView groups = draft.view().groups();
    work = new TreeMap<>(groups.otherFollowers());
    for (Bundle bundle : groups.bundles()) {
      bundle.members().forEach(member -> count(member, bundle.isFirm()));
    }
    double mean = draft.live().stream().mapToDouble(this::work).average().orElse(0);
    excess.forEach((node, more) -> work.merge(node, more, Double::sum));
    strictness = groups.strictness();
    slack = mean * draft.view().thresholds().loadTolerance() * strictness;
  }

  /// @param excess other work, which counts against each node
  static void decide(AllocationDraft draft, Map<NodeId, Double> excess) {
    GroupFollowers followers = new GroupFollowers(draft, excess);
    List<NodeId> givers = new ArrayList<>(draft.live());
    while (!givers.isEmpty()) {
      NodeId giver = Collections.max(givers, Comparator.comparingDouble(followers::work));
      if (!followers.relieve(giver)) {
        givers.remove(giver);
      }
    }
  }

  private void count(Member member, boolean isFirm) {
    for (NodeId voter : draft.nextVoters(member.range())) {
      if (!voter.equals(member.leaseholder())) {
        work.merge(voter, member.follower(), Double::sum);
        if (isFirm && draft.view().hasQuorum(member.range())) {
          movable.computeIfAbsent(voter, _ -> new ArrayList<>()).add(member);
        }
      }
    }
  }

  private double work(NodeId node) {
    return work.getOrDefault(node, 0.0);
  }

  private boolean relieve(NodeId giver) {
    List<NodeId> takers =
        draft.live().stream()
            .filter(node -> work(giver) - work(node) > slack)
            .sorted(Comparator.comparingDouble(this::work))
            .toList();
    List<Member> heaviestFirst =
        movable.getOrDefault(giver, List.of()).stream()
            .filter(it -> draft.isFree(it.range()) && it.follower() * WORTHWHILE_PART >= slack)
            .sorted(Comparator.comparingDouble(Member::follower).reversed())
            .toList();
    for (NodeId taker : takers) {
      if (!draft.mayGetMore(taker)) {
        return false; // A node with more work would have to pass the replica on later.
      }
      for (Member member : heaviestFirst) {
        if (work(giver) - work(taker) >= GAP_MIN * strictness * member.follower()
            && move(member, giver, taker)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean move(Member member, NodeId giver, NodeId taker) {
    Range range = member.range();
    Optional<Set<NodeId>> wanted =
        draft.disks().hasRoom(taker, range)
            ? draft.exchanged(range, giver, taker)
            : Optional.empty();
    wanted.ifPresent(voters -> {
      String why = giver + " has more work as a follower than " + taker;
      draft.add(new Move.Change(range.id(), range.start(), range.voters(), voters, why));
      work.merge(giver, -member.follower(), Double::sum);
      work.merge(taker, member.follower(), Double::sum);
    });
    return wanted.isPresent();
  }
}
