package io.massifdb.rangestore.replication;

import io.massifdb.raft.RaftNode;
import io.massifdb.raft.ReadState;
import io.massifdb.raft.Role;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/// Callers that wait for a quorum to confirm that this member still leads (Ongaro's thesis, 6.4).
/// All callers within one turn of the loop share a round of heartbeats that starts after they
/// asked. Confined to the loop's thread.
public final class LeadershipChecks {
  private record Check(long round, long term, CompletableFuture<Boolean> leads) {}

  private final RaftNode node;
  private final Deque<Check> waiting = new ArrayDeque<>();
  private long roundsBegun;

  public LeadershipChecks(RaftNode node) {
    this.node = node;
  }

  public void add(long term, CompletableFuture<Boolean> leads) {
    if (leadsIn(term)) {
      waiting.add(new Check(roundsBegun + 1, term, leads));
    } else {
      leads.complete(false);
    }
  }

  /// Starts a round if one is needed. Call it before taking the core's output.
  public void ask() {
    while (!waiting.isEmpty() && !leadsIn(waiting.getFirst().term)) {
      waiting.removeFirst().leads.complete(false);
    }
    if (!waiting.isEmpty() && waiting.getLast().round > roundsBegun) {
      node.readIndex(ByteBuffer.allocate(Long.BYTES).putLong(++roundsBegun).array());
    }
  }

  public void confirmed(ReadState state) {
    long round = ByteBuffer.wrap(state.context()).getLong();
    while (!waiting.isEmpty() && waiting.getFirst().round <= round) {
      waiting.removeFirst().leads.complete(true);
    }
  }

  public void failAll() {
    waiting.forEach(check -> check.leads.complete(false));
    waiting.clear();
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  private boolean leadsIn(long term) {
    return node.role() == Role.LEADER && node.term() == term;
  }
}
