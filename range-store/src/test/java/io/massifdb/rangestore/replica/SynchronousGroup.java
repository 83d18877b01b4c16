package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.PeerProgress;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.replication.ApplyResult;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.replication.ReplicaChange;
import io.massifdb.rangestore.replication.ReplicaGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A group of one that commits and applies at once, or holds proposals back when told to.
final class SynchronousGroup implements ReplicaGroup {
  private final ReentrantLock lock = new ReentrantLock();
  private final RangeId range;
  private final Engine engine;
  private final List<Runnable> heldBack = new ArrayList<>();
  private @Nullable RangeStateMachine machine;
  private long index;
  private final AtomicLong term = new AtomicLong(RaftLoop.FIRST_TERM + 1);
  private volatile boolean leads = true;
  private volatile boolean holdsBack;
  final AtomicBoolean dropsNext = new AtomicBoolean();
  volatile boolean refusesTransfers;
  final AtomicInteger proposals = new AtomicInteger();
  volatile byte[] lastCommand = {};
  final List<byte[]> applied = new CopyOnWriteArrayList<>();

  SynchronousGroup(RangeId range, Engine engine) {
    this.range = range;
    this.engine = engine;
  }

  void connect(RangeStateMachine stateMachine) {
    machine = stateMachine;
  }

  /// The lease is lost and won again in the next term.
  void changeLease() {
    machine().leadershipChanged(term.incrementAndGet(), true);
  }

  /// Another range took the state over: nothing applies any more.
  void end() {
    leads = false;
    machine = null;
  }

  void loseLease() {
    leads = false;
  }

  /// Another one leads.
  void tellLost() {
    machine().leadershipChanged(term.get(), false);
  }

  /// In the next term.
  void winLease() {
    leads = true;
    changeLease();
  }

  void holdBack(boolean holds) {
    if (holds) {
      holdsBack = true;
      return;
    }
    for (Runnable next = nextHeldBack(); next != null; next = nextHeldBack()) {
      next.run();
    }
  }

  /// Later proposals queue until the earlier ones are applied, since a log keeps their order.
  private @Nullable Runnable nextHeldBack() {
    synchronized (heldBack) {
      holdsBack = !heldBack.isEmpty();
      return heldBack.isEmpty() ? null : heldBack.removeFirst();
    }
  }

  /// Applies bytes as an entry of a term, as the log would.
  ApplyResult applyEntry(long entryTerm, byte[] command) {
    lock.lock();
    try {
      WriteBatch into = new WriteBatch();
      ApplyResult application = machine().apply(++index, entryTerm, command, into);
      if (application.accepted()) {
        engine.write(into);
        applied.add(command);
        application.afterWrite().run();
      }
      return application;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public CompletableFuture<ProposalOutcome> propose(long proposedTerm, byte[] command) {
    CompletableFuture<ProposalOutcome> outcome = new CompletableFuture<>();
    lastCommand = command; // before the count, for which tests wait
    proposals.incrementAndGet();
    if (!leads || proposedTerm != term.get() || dropsNext.getAndSet(false)) {
      outcome.complete(new ProposalOutcome.Dropped("not leader of term " + proposedTerm));
      return outcome;
    }
    Runnable commit =
        () -> {
          ApplyResult application = applyEntry(proposedTerm, command);
          outcome.complete(new ProposalOutcome.Applied(index, application.result()));
        };
    synchronized (heldBack) {
      if (holdsBack) {
        heldBack.add(commit);
        return outcome;
      }
    }
    commit.run();
    return outcome;
  }

  @Override
  public RangeId range() {
    return range;
  }

  @Override
  public long replicaId() {
    return 1;
  }

  @Override
  public long term() {
    return term.get();
  }

  @Override
  public boolean isLeader() {
    return leads;
  }

  @Override
  public Optional<NodeId> leader() {
    return leads ? Optional.of(new NodeId(1)) : Optional.of(new NodeId(2));
  }

  @Override
  public OptionalLong leaseTerm() {
    return leads ? OptionalLong.of(term.get()) : OptionalLong.empty();
  }

  @Override
  public CompletableFuture<Boolean> confirmLeadership(long term) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public long appliedIndex() {
    return index;
  }

  @Override
  public CompletableFuture<ProposalOutcome> changeReplicas(
      long proposedTerm, List<ReplicaChange> changes, byte[] command) {
    return propose(proposedTerm, command);
  }

  @Override
  public CompletableFuture<Boolean> transferLeadership(NodeId target) {
    leads &= refusesTransfers;
    return CompletableFuture.completedFuture(!refusesTransfers);
  }

  @Override
  public ConfigurationState configuration() {
    return ConfigurationState.of(List.of(1L), List.of());
  }

  @Override
  public SortedMap<Long, PeerProgress> progress() {
    long applied = appliedIndex();
    PeerProgress upToDate =
        new PeerProgress(
            applied, applied + 1, PeerProgress.State.REPLICATE, false, true, false, 0, 0, false);
    return new TreeMap<>(Map.of(2L, upToDate));
  }

  @Override
  public void campaign() {}

  @Override
  public long logBytes() {
    return 0;
  }

  @Override
  public CompletableFuture<Void> destroy(boolean deleteData) {
    return CompletableFuture.completedFuture(null);
  }

  private RangeStateMachine machine() {
    RangeStateMachine connected = machine;
    if (connected == null) {
      throw new AssertionError("no state machine");
    }
    return connected;
  }
}
