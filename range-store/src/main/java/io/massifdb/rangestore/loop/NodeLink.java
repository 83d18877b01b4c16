package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.replication.LeaseTracker;
import io.massifdb.rangestore.wire.StoreBeat;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Tracks the liveness of another store, and the sleeping groups that depend on it.
///
/// `led` are the groups led here whose follower on the other store sleeps. An answer to a beat
/// counts for all of them, except those that it lists as woken.
///
/// `followers` are the groups led there whose follower here sleeps. `woken` are those that woke;
/// every answer lists them until the leader's store confirms that the episode has ended. An ended
/// episode never counts again, so messages may be lost, duplicated and reordered.
///
/// `ledWithout` are the groups led here that fell asleep while the other store was silent. Any
/// frame from it wakes them, and a slow beat solicits one. That is needed because a voter that
/// missed its promotion or has no state never campaigns, and the stores may have no other traffic.
///
/// Confined to the loop's thread, except [#acknowledged].
final class NodeLink {
  /// The latest beat that was answered, and the incarnation of the other store that answered it.
  record Acknowledged(long incarnation, long stamp) {}

  /// How many sleeping groups an answer names for comparison.
  private static final int COMPARED_AT_ONCE = 16;

  private static final long UNKNOWN = 0;

  final NodeId node;
  private final RaftLoop loop;
  private final NavigableMap<RangeId, GroupSleep> led = new TreeMap<>();
  private final NavigableMap<RangeId, GroupSleep> ledWithout = new TreeMap<>();
  private final NavigableMap<RangeId, GroupSleep> followers = new TreeMap<>();
  private final NavigableMap<RangeId, Long> woken = new TreeMap<>();
  private final Set<StoreBeat.Episode> ended = new LinkedHashSet<>();
  private RangeId compared = new RangeId(0);
  private long incarnation = UNKNOWN;
  private long heardTick;
  private long beatTick;
  private boolean stalled;
  private volatile Acknowledged acknowledged = new Acknowledged(UNKNOWN, LeaseTracker.NEVER);

  NodeLink(NodeId node, RaftLoop loop) {
    this.node = node;
    this.loop = loop;
    this.heardTick = loop.ticks();
    this.beatTick = loop.ticks();
  }

  Acknowledged acknowledged() {
    return acknowledged;
  }

  long incarnation() {
    return incarnation;
  }

  boolean isSilent() {
    return silentTicks() > loop.settings().electionTicks();
  }

  long silentTicks() {
    return loop.ticks() - heardTick;
  }

  /// Whether the other store reported a stall in its latest frame.
  boolean isStalled() {
    return stalled;
  }

  void setStalled(boolean said) {
    stalled = said;
  }

  /// Returns the ticks since the last beat from the other store.
  long ticksSinceBeat() {
    return loop.ticks() - beatTick;
  }

  /// Notes a frame from the given incarnation of the other store.
  void heard(long sender) {
    // Silent or not: the silence may have ended while a group was still asking for consent.
    if (!ledWithout.isEmpty()) {
      wakeAll(ledWithout);
    }
    heardTick = loop.ticks();
    if (sender != incarnation) {
      boolean anotherLife = incarnation != UNKNOWN;
      incarnation = sender;
      if (anotherLife) {
        woken.clear(); // the incarnation that may have counted on them is gone
        wakeAll(led);
        wakeAll(ledWithout);
        wakeAll(followers);
        woken.clear();
      }
    }
  }

  private static void wakeAll(NavigableMap<RangeId, GroupSleep> groups) {
    new ArrayList<>(groups.values()).forEach(GroupSleep::wake);
  }

  void tick() {
    if (!led.isEmpty() && isSilent()) {
      wakeAll(led);
    }
    if (!followers.isEmpty() && ticksSinceBeat() > loop.settings().electionTicks()) {
      wakeAll(followers);
    }
    if (isBeatDue()) {
      beat();
    }
  }

  private boolean isBeatDue() {
    if (!led.isEmpty()) {
      return loop.ticks() % loop.settings().heartbeatTicks() == 0;
    }
    return !ledWithout.isEmpty() && loop.ticks() % loop.settings().electionTicks() == 0;
  }

  private void beat() {
    loop.frames().addBeat(node, new StoreBeat(loop.stamp(), List.copyOf(ended)));
    ended.clear();
  }

  // The leaders' side

  void addLed(GroupSleep group) {
    led.put(group.range(), group);
  }

  void addLedWithout(GroupSleep group) {
    ledWithout.put(group.range(), group);
  }

  void removeLed(GroupSleep group) {
    led.remove(group.range(), group);
    ledWithout.remove(group.range(), group);
  }

  /// Wakes the groups that the answer excludes before it records the acknowledgement for the rest.
  void answered(StoreBeat.Answer answer) {
    if (answer.beaten() != loop.frames().incarnation()) {
      // it answers an earlier incarnation of this store, whose stamps came from another clock
      return;
    }
    for (StoreBeat.Episode episode : answer.woken()) {
      loop.sleepOf(episode.range()).ifPresent(group -> group.wokenElsewhere(episode.number()));
      ended.add(episode);
    }
    for (StoreBeat.Episode episode : answer.asleep()) {
      if (loop.sleepOf(episode.range())
          .filter(group -> group.mayCountOn(episode.number()))
          .isEmpty()) {
        ended.add(episode);
      }
    }
    if (!ended.isEmpty()) {
      beat();
    }
    Acknowledged before = acknowledged;
    if (before.incarnation != incarnation || before.stamp < answer.stamp()) {
      acknowledged = new Acknowledged(incarnation, answer.stamp());
    }
  }

  // The followers' side

  void addFollower(GroupSleep group) {
    woken.remove(group.range());
    followers.put(group.range(), group);
    beatTick = loop.ticks();
  }

  /// Whether this store lists the follower as woken, so that its leader does not count on it.
  boolean listsAsWoken(RangeId range) {
    return woken.containsKey(range);
  }

  /// Forgets a sleeping follower, for example one that is removed from the store and no longer
  /// votes.
  void removeFollower(GroupSleep group) {
    followers.remove(group.range(), group);
  }

  /// Lists a follower as woken, since its leader may not know.
  void woke(GroupSleep group, long episode) {
    removeFollower(group);
    woken.put(group.range(), episode);
  }

  void onBeat(StoreBeat beat) {
    beatTick = loop.ticks();
    for (StoreBeat.Episode episode : beat.ended()) {
      GroupSleep group = followers.get(episode.range());
      if (group != null) {
        group.endedElsewhere(episode.number());
      }
      woken.remove(episode.range(), episode.number());
    }
    List<StoreBeat.Episode> exceptions = new ArrayList<>(woken.size());
    woken.forEach((range, number) -> exceptions.add(new StoreBeat.Episode(range, number)));
    loop.frames()
        .addAnswer(node, new StoreBeat.Answer(incarnation, beat.stamp(), exceptions, someAsleep()));
  }

  /// Lists sleeping followers round robin, so that one whose leader no longer leads is detected.
  private List<StoreBeat.Episode> someAsleep() {
    List<StoreBeat.Episode> some = new ArrayList<>();
    for (GroupSleep group : followers.tailMap(compared, false).values()) {
      if (some.size() == COMPARED_AT_ONCE) {
        return some;
      }
      compared = group.range();
      some.add(new StoreBeat.Episode(group.range(), group.followedEpisode()));
    }
    compared = new RangeId(0);
    return some;
  }
}
