package io.massifdb.rangestore.loop;

import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import io.massifdb.rangestore.replication.PendingProposals;
import io.massifdb.rangestore.replication.RaftActivity;
import java.util.Collections;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes a group's state after each turn to its handle, its state machine and its lease.
final class GroupPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(GroupPublisher.class);

  /// After losing leadership, a proposal has this long to be settled by the log.
  private static final int AMBIGUOUS_AFTER_TICKS = 20;

  private final RaftLoop loop;
  private final Group group;
  private final RaftNode node;
  private final GroupLease lease;
  private final PendingProposals pending;

  GroupPublisher(
      RaftLoop loop, Group group, RaftNode node, GroupLease lease, PendingProposals pending) {
    this.loop = loop;
    this.group = group;
    this.node = node;
    this.lease = lease;
    this.pending = pending;
  }

  /// @param mayHoldLease false for a leader that is transferring leadership or has not applied an
  ///   entry of its term
  void publish(boolean mayHoldLease) {
    boolean leading = node.role() == Role.LEADER;
    GroupHandle.View before = group.handle().view();
    group
        .handle()
        .publish(
            new GroupHandle.View(
                node.term(),
                leading,
                Optional.ofNullable(group.addresses().of(node.leader())),
                node.configuration(),
                leading ? node.progress() : Collections.emptySortedMap()));
    boolean sameLeadership =
        before.leading() == leading && (!leading || before.term() == node.term());
    if (!sameLeadership) {
      notifyLeadershipChange(before, leading);
    }
    if (group.sleep().extendsLease()) {
      return;
    }
    if (!leading || !mayHoldLease) {
      lease.drop();
    } else if (lease.extend(node, loop.nowNanos())) {
      group.machine().leaseAcquired(node.term());
    }
  }

  private void notifyLeadershipChange(GroupHandle.View before, boolean leading) {
    LOG.debug("leadership changed: range={} term={} leads={}", group.range(), node.term(), leading);
    if (before.leading()) {
      lease.drop();
      loop.activity().add(RaftActivity.Event.LEADERSHIP_LOST);
      pending.leadershipLost(before.term(), loop.ticks() + AMBIGUOUS_AFTER_TICKS);
      group.machine().leadershipChanged(before.term(), false);
    }
    if (leading) {
      loop.activity().add(RaftActivity.Event.LEADERSHIP_WON);
      group.machine().leadershipChanged(node.term(), true);
    }
  }

  /// Publishes that the group was removed.
  void end() {
    lease.drop();
    GroupHandle.View before = group.handle().view();
    group.handle().publish(GroupHandle.View.idle(before.term(), before.members()));
    pending.failAll("the replica was removed");
    if (before.leading()) {
      group.machine().leadershipChanged(before.term(), false);
    }
  }
}
