package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.Entry;
import io.massifdb.raft.EntryType;
import io.massifdb.raft.Message;
import io.massifdb.raft.Message.AppendEntries;
import io.massifdb.raft.PeerProgress;
import io.massifdb.raft.RaftNode;
import io.massifdb.rangestore.replication.MemberAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Delays a leader's appends for which no commit waits. To the core they look like slow messages.
///
/// - An append without entries only carries a commit index. It waits until the next entries replace
///   it, or for the next tick.
/// - Under load, a follower that the quorum does not need gets a tick's entries in one append, and
///   so syncs once. It gets them earlier if they fail to commit without it.
/// - Under load, the other followers learn of commits once per tick, and so apply in batches.
///
/// Nothing is delayed for a follower that is being probed, because the leader awaits its answer.
/// Confined to the loop's thread.
final class HeldAppends {
  private static final int ENTRIES_MAX = 64;
  private static final int BYTES_MAX = 64 << 10;

  private final RaftNode node;
  private final FollowerPace pace;
  private final MemberAddresses addresses;
  private final Consumer<AppendEntries> sender;
  private final SortedMap<Long, AppendEntries> held = new TreeMap<>();

  /// The commit index at the last tick.
  private long toldCommit;

  /// The index that should be committed when the period ends; 0 if no period runs.
  private long watched;

  HeldAppends(
      RaftNode node, FollowerPace pace, MemberAddresses addresses, Consumer<AppendEntries> sender) {
    this.node = node;
    this.pace = pace;
    this.addresses = addresses;
    this.sender = sender;
  }

  void add(AppendEntries next) {
    AppendEntries append = afterHeld(next);
    if (!isReplicating(append.to())) {
      sender.accept(append);
    } else if (append.entries().isEmpty()) {
      held.put(append.to(), append);
    } else if (!pace.isBatching() || !isRoutine(append.entries())) {
      sender.accept(append);
    } else if (isSpare(append)) {
      held.put(append.to(), append);
      watch();
    } else {

      sender.accept(with(append, append.entries(), Math.min(append.commit(), toldCommit)));
    }
  }

  /// Joins the append to the entries that are held for its follower, or else sends those.
  private AppendEntries afterHeld(AppendEntries next) {
    AppendEntries earlier = held.remove(next.to());
    if (earlier == null || earlier.entries().isEmpty()) {
      return next;
    }
    if (earlier.term() != next.term()
        || earlier.entries().getLast().index() != next.previousIndex()
        || !isReplicating(next.to())) {
      sender.accept(earlier);
      return next;
    }
    List<Entry> entries = new ArrayList<>(earlier.entries());
    entries.addAll(next.entries());
    return with(earlier, entries, next.commit());
  }

  private static AppendEntries with(AppendEntries append, List<Entry> entries, long commit) {
    return new AppendEntries(
        append.from(),
        append.to(),
        append.term(),
        append.previousIndex(),
        append.previousTerm(),
        entries,
        commit,
        append.stamp());
  }

  /// A membership change is never delayed or altered, because it must show that the previous one is
  /// committed.
  private static boolean isRoutine(List<Entry> entries) {
    long bytes = 0;
    for (Entry entry : entries) {
      if (entry.type() != EntryType.NORMAL) {
        return false;
      }
      bytes += entry.sizeBytes();
    }
    return entries.size() < ENTRIES_MAX && bytes < BYTES_MAX;
  }

  /// Whether the leader and faster followers make a quorum.
  private boolean isSpare(AppendEntries append) {
    ConfigurationState members = node.configuration();
    if (members.isJoint() || node.leadTransferee() != RaftNode.NONE) {
      return false;
    }
    int faster = 0;
    for (long voter : members.voters()) {
      if (voter == append.from() || (isFaster(voter, append.to()) && isReplicating(voter))) {
        faster++;
      }
    }
    return faster > members.voters().size() / 2;
  }

  /// A follower that answers before one that counted as faster takes its place.
  void heard(Message.AppendResponse answer) {
    NodeId from = addresses.of(answer.from());
    if (answer.rejected() || from == null || answer.index() <= node.commitIndex()) {
      return;
    }
    for (long voter : node.configuration().voters()) {
      PeerProgress other =
          voter != answer.to() && isFaster(voter, answer.from()) ? node.progress(voter) : null;
      if (other != null && other.match() < answer.index()) {
        pace.overtakes(from);
      }
    }
  }

  private boolean isFaster(long member, long than) {
    NodeId first = addresses.of(member);
    NodeId second = addresses.of(than);
    return first != null && second != null && pace.isFaster(first, second);
  }

  private boolean isReplicating(long member) {
    PeerProgress peer = node.progress(member);
    return peer != null && peer.state() == PeerProgress.State.REPLICATE;
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  private void watch() {
    if (watched == 0) {
      watched = node.lastIndex();
      pace.atEndOfPeriod(this);
    }
  }

  /// Sends what is held if the faster followers are late.
  void periodEnded() {
    boolean late = node.commitIndex() < watched;
    watched = 0;
    if (late) {
      sendAll();
    } else if (node.commitIndex() < node.lastIndex() && !held.isEmpty()) {
      watch();
    }
  }

  void sendAll() {
    toldCommit = node.commitIndex();
    List<AppendEntries> due = List.copyOf(held.values());
    held.clear();
    due.forEach(sender);
  }
}
