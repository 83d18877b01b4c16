package io.massifdb.rangestore.replication;

import io.massifdb.raft.HardState;
import io.massifdb.raft.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides when Raft responses that depend on a group's storage may be sent, with as few syncs as
/// possible.
///
/// A response vouches for entries, a term or a vote, so it waits until all earlier ones are
/// durable. A commit index needs no sync, because it is rediscovered after a crash. So the
/// responses to a write with only a new commit index, which follows each proposal, wait only for a
/// sync that is already in progress.
///
/// The responses of a synced write to other members are sent from the log's thread as soon as the
/// sync ends. All others go through the loop, in order. Confined to the loop's thread.
public final class DurabilityOrder {
  public sealed interface Decision {
    /// Sync the write, then send the answers and pass its number to [#durable].
    record Sync(long write, List<Message> answers) implements Decision {}

    /// The write may become durable with a later one. The answers may be sent now.
    record Later(List<Message> answers) implements Decision {}
  }

  private record Waiting(long write, List<Message> answers) {}

  private final long self;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long term;
  private long vote;
  private long lastWrite;

  /// The last write for which a sync was requested.
  private long lastSynced;

  /// The last write with entries, a term or a vote, on which later responses depend.
  private long lastPromise;

  private long durable;

  /// @param state the hard state that the core was started with
  public DurabilityOrder(long self, HardState state) {
    this.self = self;
    this.term = state.term();
    this.vote = state.vote();
  }

  public Decision add(Message.StorageAppend append) {
    lastWrite++;
    if (!append.entries().isEmpty() || promises(append.hardState())) {
      lastPromise = lastWrite;
    }
    List<Message> answers = append.responses();
    if (answers.isEmpty()) {
      return new Decision.Later(List.of());
    }
    if (lastPromise > lastSynced) {
      lastSynced = lastWrite;
      waiting.addLast(new Waiting(lastWrite, addressed(answers, true)));
      return new Decision.Sync(lastWrite, addressed(answers, false));
    }
    if (durable < lastSynced) {
      waiting.addLast(new Waiting(lastSynced, answers));
      return new Decision.Later(List.of());
    }
    return new Decision.Later(answers);
  }

  private List<Message> addressed(List<Message> answers, boolean toSelf) {
    List<Message> found = new ArrayList<>(answers.size());
    for (Message answer : answers) {
      if ((answer.to() == self) == toSelf) {
        found.add(answer);
      }
    }
    return found;
  }

  private boolean promises(@Nullable HardState state) {
    if (state == null || (state.term() == term && state.vote() == vote)) {
      return false;
    }
    term = state.term();
    vote = state.vote();
    return true;
  }

  /// Notes that everything up to the write is durable, and returns the responses that may now be
  /// sent.
  public List<Message> durable(long write) {
    durable = write;
    List<Message> answers = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.getFirst().write <= write) {
      answers.addAll(waiting.removeFirst().answers);
    }
    return answers;
  }
}
