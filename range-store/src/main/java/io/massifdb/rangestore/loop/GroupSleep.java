package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.Message;
import io.massifdb.raft.PeerProgress;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Puts an idle group to sleep (quiescence), so that it needs no ticks or heartbeats. The beats
/// between stores ([NodeLink]) then extend the leader's lease and keep the followers from
/// campaigning.
///
/// After some idle time, the leader goes from `Awake` to `Asking`, and sends heartbeats that carry
/// a new episode number. A follower consents and becomes `Following` if its log equals the leader's
/// and is committed and applied. When all live followers have consented, the leader becomes
/// `Leading`. From then on, an answered beat counts as an answered heartbeat of this group.
///
/// Each member wakes by itself when it has work. A woken follower, even one that its leader woke,
/// is listed in its store's answers until the leader's store confirms, so that the leader never
/// counts on it. Its core is given the ticks since the last beat, so sleep neither shortens nor
/// extends its promise or its election timeout.
final class GroupSleep {
  private sealed interface State {}

  /// In use, or idle for too short a time.
  private record Awake(long sinceTick) implements State {}

  /// The leader waits for the consent of all followers in `wanted`.
  private record Asking(
      long episode,
      long sinceTick,
      ConfigurationState configuration,
      SortedMap<Long, NodeLink> wanted,
      SortedMap<Long, NodeLink> silent,
      SortedMap<Long, SleepingLease.Consent> consents)
      implements State {}

  private record Leading(Asking agreed, SleepingLease lease) implements State {}

  private record Following(long episode, NodeLink link) implements State {}

  private final RaftLoop loop;
  private final Group group;
  private final RaftNode node;
  private final GroupLease lease;
  private State state = new Awake(0);

  /// When a follower last heard its own leader.
  private long heardTick;

  GroupSleep(RaftLoop loop, Group group, RaftNode node, GroupLease lease) {
    this.loop = loop;
    this.group = group;
    this.node = node;
    this.lease = lease;
  }

  RangeId range() {
    return group.range();
  }

  boolean isAsleep() {
    return switch (state) {
      case Awake _, Asking _ -> false;
      case Leading _, Following _ -> true;
    };
  }

  /// Whether beats extend the lease, instead of the group's own messages.
  boolean extendsLease() {
    return state instanceof Leading;
  }

  /// Returns the episode to put on an outgoing heartbeat or heartbeat response, or 0.
  long episodeFor(Message message) {
    return switch (state) {
      case Asking asking when message instanceof Message.Heartbeat -> asking.episode;
      case Leading leading when message instanceof Message.Heartbeat -> leading.agreed.episode;
      case Following following when message instanceof Message.HeartbeatResponse ->
          following.episode;
      case Awake _, Asking _, Leading _, Following _ -> 0;
    };
  }

  /// Wakes a leader that sends an append, even in reply to a late message. The append wakes its
  /// follower, so the leader must stop counting on that follower's sleep.
  void sending(Message message) {
    if (message instanceof Message.AppendEntries) {
      switch (state) {
        case Awake _, Following _ -> {}
        case Asking _, Leading _ -> wake();
      }
    }
  }

  // Falling asleep

  /// Called once per tick while awake.
  void tick() {
    switch (state) {
      case Awake awake -> {
        long idleTicks = loop.ticks() - awake.sinceTick;
        if (!group.isIdle()) {
          state = new Awake(loop.ticks());
        } else if (node.role() == Role.LEADER
            && loop.settings().sleepAfterTicks() > 0
            && idleTicks >= loop.settings().sleepAfterTicks()) {
          ask();
        }
      }
      case Asking asking -> {
        boolean late = loop.ticks() - asking.sinceTick > loop.settings().electionTicks();
        if (late || !group.isIdle() || node.role() != Role.LEADER) {
          state = new Awake(loop.ticks());
        }
      }
      case Leading _, Following _ -> throw new AssertionError(range() + " ticks asleep");
    }
  }

  private void ask() {
    state = new Awake(loop.ticks());
    ConfigurationState members = node.configuration();
    if (members.isJoint() || !lease.isAnnounced(node.term())) {
      return;
    }
    SortedMap<Long, NodeLink> wanted = new TreeMap<>();
    SortedMap<Long, NodeLink> silent = new TreeMap<>();
    for (Map.Entry<Long, PeerProgress> member : node.progress().entrySet()) {
      long id = member.getKey();
      if (id == node.id()) {
        continue;
      }
      NodeId address = group.addresses().of(id);
      if (address == null) {
        return;
      }
      NodeLink link = loop.links().to(address);
      // The link wakes the group when a silent voter returns. A silent learner is still being
      // added, so the group stays awake.
      if (link.isSilent() && members.voters().contains(id)) {
        silent.put(id, link);
      } else if (!link.isSilent() && member.getValue().match() == node.lastIndex()) {
        wanted.put(id, link);
      } else {
        return;
      }
    }
    if (!isQuorum(members, wanted)) {
      return;
    }
    Asking asking =
        new Asking(loop.stamp(), loop.ticks(), members, wanted, silent, new TreeMap<>());
    state = asking;
    for (long id : wanted.keySet()) {
      group.send(
          new Message.Heartbeat(node.id(), id, node.term(), node.commitIndex(), 0, asking.episode));
    }
    consentedByAll(asking);
  }

  private boolean isQuorum(ConfigurationState members, SortedMap<Long, NodeLink> wanted) {
    long present =
        members.voters().stream().filter(id -> id == node.id() || wanted.containsKey(id)).count();
    return present > members.voters().size() / 2;
  }

  private void consentedByAll(Asking asking) {
    if (!asking.consents.keySet().equals(asking.wanted.keySet())) {
      return;
    }
    SleepingLease consents =
        new SleepingLease(node.id(), asking.configuration, asking.consents, loop.stamp());
    state = new Leading(asking, consents);
    lease.sleep(node.term(), consents);
    asking.wanted.values().forEach(link -> link.addLed(this));
    asking.silent.values().forEach(link -> link.addLedWithout(this));
    loop.asleep(group);
  }

  /// After the core was stepped with a message.
  void stepped(NodeId from, Message message, long sleep) {
    switch (message) {
      case Message.Heartbeat heartbeat when sleep != 0 -> askedTo(from, heartbeat, sleep);
      case Message.HeartbeatResponse response when sleep != 0 -> consented(response, sleep);
      default -> {}
    }
  }

  private void askedTo(NodeId from, Message.Heartbeat heartbeat, long episode) {
    boolean follows =
        node.role() == Role.FOLLOWER
            && node.term() == heartbeat.term()
            && node.leader() == heartbeat.from();
    boolean level =
        node.lastIndex() == heartbeat.commit() && node.appliedIndex() == heartbeat.commit();
    if (state instanceof Awake && follows && level && group.isIdle()) {
      NodeLink link = loop.links().to(from);
      state = new Following(episode, link);
      heardTick = loop.ticks();
      link.addFollower(this);
      loop.asleep(group);
    }
  }

  private void consented(Message.HeartbeatResponse response, long episode) {
    if (state instanceof Asking asking && asking.episode == episode) {
      NodeLink link = asking.wanted.get(response.from());
      if (link != null && response.term() == node.term()) {
        asking.consents.put(
            response.from(), new SleepingLease.Consent(link, link.incarnation(), response.stamp()));
        consentedByAll(asking);
      }
    }
  }

  // Waking up

  /// Wakes the group if the message requires it. Called before the core is stepped.
  ///
  /// @return false if the message must be dropped, because it was sent before the sleep began
  boolean admits(Message message, long sleep) {
    return switch (state) {
      case Awake _, Asking _ -> true;
      case Leading _ -> {
        if (!isQuietAnswer(message)) {
          wake();
        }
        yield true;
      }
      case Following following -> admits(message, sleep, following);
    };
  }

  private boolean admits(Message message, long sleep, Following following) {
    boolean fromLeader = message.from() == node.leader() && message.term() == node.term();
    return switch (message) {
      case Message.Heartbeat heartbeat when fromLeader ->
          sleep == following.episode ? heard() : wakeBy(heartbeat.stamp(), following);
      case Message.AppendEntries append when fromLeader -> wakeBy(append.stamp(), following);
      default -> {
        if (!isQuietAnswer(message)) {
          wake();
        }
        yield true;
      }
    };
  }

  private boolean heard() {
    heardTick = loop.ticks();
    return true;
  }

  private boolean wakeBy(long stamp, Following following) {
    if (stamp < following.episode) {
      return false;
    }
    following.link.woke(this, following.episode);
    awake();
    return true;
  }

  /// Whether the message is only a late response to one sent before the sleep.
  private boolean isQuietAnswer(Message message) {
    boolean present = message.term() <= node.term();
    return switch (message) {
      case Message.HeartbeatResponse _, Message.Ballot _ -> present;
      case Message.AppendResponse response -> present && !response.rejected();
      default -> false;
    };
  }

  /// Wakes the group. If it is already awake, restarts its idle time.
  void wake() {
    switch (state) {
      case Awake _, Asking _ -> state = new Awake(loop.ticks());
      case Leading leading -> {
        leave(leading.agreed);
        awake();
        lease.wake(node, leading.lease, loop.nowNanos());
      }
      case Following following -> {
        long ticks = Math.min(following.link.ticksSinceBeat(), loop.ticks() - heardTick);
        following.link.woke(this, following.episode);
        awake();
        catchUp(Math.min(ticks, 2L * loop.settings().electionTicks()));
      }
    }
  }

  private void leave(Asking agreed) {
    agreed.wanted.values().forEach(link -> link.removeLed(this));
    agreed.silent.values().forEach(link -> link.removeLed(this));
  }

  private void awake() {

    state = new Awake(loop.ticks());
    loop.awake(group);
  }

  /// Replays to the core a heartbeat as of the last beat, and the ticks since.
  private void catchUp(long ticks) {
    if (node.leader() != RaftNode.NONE && node.role() == Role.FOLLOWER) {
      node.step(new Message.Heartbeat(node.leader(), node.id(), node.term(), 0, 0, 0));
      for (long i = 0; i < ticks; i++) {
        node.tick();
      }
    }
    loop.dirty(group);
  }

  /// Handles a follower's report that it has left the episode.
  void wokenElsewhere(long episode) {
    if (mayCountOn(episode)) {
      wake();
    }
  }

  /// Whether the leader relies on this episode's followers, or will once all have consented. Until
  /// that is ruled out, the episode must not be reported as ended.
  boolean mayCountOn(long episode) {
    return leads(episode) || (state instanceof Asking asking && asking.episode == episode);
  }

  private boolean leads(long episode) {
    return state instanceof Leading leading && leading.agreed.episode == episode;
  }

  /// Handles the report of the leader's store that the episode has ended.
  void endedElsewhere(long episode) {
    if (state instanceof Following following && following.episode == episode) {
      wake();
    }
  }

  long followedEpisode() {
    return state instanceof Following following ? following.episode : 0;
  }

  /// Unregisters a group that is removed from the store.
  void end() {
    switch (state) {
      case Awake _, Asking _ -> {}
      case Leading leading -> {
        leave(leading.agreed);
        awake();
      }
      case Following following -> {
        following.link.removeFollower(this);
        awake();
      }
    }
  }
}
