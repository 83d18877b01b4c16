package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.raft.ConfigurationChange;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.Entry;
import io.massifdb.raft.EntryType;
import io.massifdb.raft.Message;
import io.massifdb.raft.PeerProgress;
import io.massifdb.raft.ProposalAnswer;
import io.massifdb.raft.RaftConfiguration;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Ready;
import io.massifdb.raft.Role;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.Steps;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.Applier;
import io.massifdb.rangestore.replication.DurabilityOrder;
import io.massifdb.rangestore.replication.GroupStorage;
import io.massifdb.rangestore.replication.LeadershipChecks;
import io.massifdb.rangestore.replication.MemberAddresses;
import io.massifdb.rangestore.replication.PendingProposals;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.replication.ProposalSpans;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// One Raft group of the loop. It feeds the core and carries out the core's output. Confined to the
/// loop's thread, except for its [Applier], which belongs to the apply worker. Other threads use
/// the [GroupHandle].
final class Group {
  /// For how many ticks a new group keeps campaigning until it has a leader.
  private static final int EAGER_TICKS = 20;

  /// Applied entries smaller than the apply limit divided by this need not wake the loop.
  private static final int ROUTINE_PART = 64;

  private final RaftLoop loop;
  private final RangeId range;
  private final long replicaId;
  private final GroupLog log;
  private final GroupStorage storage;
  private final RaftNode node;
  private final RangeStateMachine machine;
  private final Applier applier;
  private final ApplyQueue applyQueue;
  private final GroupLease lease;
  private final LeadershipChecks checks;
  private final LeadershipTransfer handOver;
  private final GroupHandle handle;
  private final GroupPublisher publication;
  private final SnapshotInstallation installation;
  private final GroupSleep sleep;
  private final DurabilityOrder durability;
  private final HeldAppends appends;
  private final PendingProposals pending = new PendingProposals();
  private final ProposalSpans spans = new ProposalSpans();
  private final MemberAddresses addresses = new MemberAddresses();

  private int applying;
  private boolean promiseForgotten;
  private int eagerTicks;
  private boolean destroyed;

  Group(RaftLoop loop, GroupLog log, AppliedState applied) {
    this.loop = loop;
    this.range = log.range();
    this.replicaId = log.replicaId();
    this.log = log;
    this.storage = new GroupStorage(log, applied);
    this.node = new RaftNode(configuration(loop, applied.index()), storage);
    this.lease =
        new GroupLease(replicaId, loop.settings().lease().length(loop.settings().promise()));
    this.checks = new LeadershipChecks(node);
    this.handOver = new LeadershipTransfer(node, lease);
    this.applyQueue = new ApplyQueue(loop, range);
    this.promiseForgotten = !isAlone(applied.configuration());
    this.handle =
        new GroupHandle(
            loop, this, log, lease, GroupHandle.View.idle(node.term(), node.configuration()));
    this.publication = new GroupPublisher(loop, this, node, lease, pending);
    this.installation = new SnapshotInstallation(loop, this);
    this.sleep = new GroupSleep(loop, this, node, lease);
    this.appends = new HeldAppends(node, loop.pace(), addresses, this::sendAppend);
    this.durability = new DurabilityOrder(replicaId, storage.initialState().hardState());
    handle.publishApplied(applied.index());
    this.machine = loop.openMachine(handle);
    machine.descriptor().ifPresent(addresses::learn);
    this.applier =
        new Applier(range, loop.engine(), machine, applied, change -> changeMembers(change));
  }

  private RaftConfiguration configuration(RaftLoop owner, long applied) {
    LoopSettings settings = owner.settings();
    var random = owner.randomOf(range, replicaId);
    return RaftConfiguration.builder(replicaId, random::nextInt)
        .electionTicks(settings.electionTicks())
        .heartbeatTicks(settings.heartbeatTicks())
        .maxBytesPerMessage(settings.messageBytes())
        .maxInflightMessages(256)
        .maxInflightBytes(settings.inflightBytes())
        .maxUncommittedBytes(settings.uncommittedBytes())
        .maxCommittedBytesPerReady(settings.applyBytes())
        .preVote(true)
        .checkQuorum(true)
        .hostLeases(true)
        .asyncStorageWrites(true)
        .disableProposalForwarding(true)
        .stepDownOnRemoval(true)
        .applied(applied)
        .build();
  }

  private boolean isAlone(ConfigurationState members) {
    return !members.isJoint() && members.voters().equals(List.of(replicaId));
  }

  // Input, on the loop's thread

  /// Starts the group. A sole voter elects itself at once.
  void start() {
    if (isAlone(node.configuration())) {
      node.campaign();
    }
    loop.dirty(this);
  }

  /// Not called while the group sleeps.
  void tick() {
    if (eagerTicks > 0) {
      eagerTicks = node.leader() == RaftNode.NONE ? eagerTicks - 1 : 0;
      if (eagerTicks > 0) {
        node.campaign();
      }
    }
    appends.sendAll();
    node.tick();
    if (FailoverElection.shouldCampaign(this, node, loop)) {
      node.campaign();
    }
    pending.tick(loop.ticks());
    spans.tick();
    sleep.tick();
    loop.dirty(this);
  }

  /// Whether the group has no pending work that needs ticks.
  boolean isIdle() {
    return node.commitIndex() == node.lastIndex()
        && node.appliedIndex() == node.lastIndex()
        && pending.isEmpty()
        && checks.isEmpty()
        && appends.isEmpty()
        && applying == 0
        && eagerTicks == 0
        && installation.isIdle()
        && !handOver.isUnderWay()
        && node.leadTransferee() == RaftNode.NONE
        && !destroyed;
  }

  /// Handles a message from another member.
  ///
  /// @param sign the message's sleep episode; see [RaftMessageCodec.Envelope]
  void step(NodeId from, Message message, long sign) {
    if (message.to() > replicaId) {
      leave(); // the message is for a newer replica, so this one was removed
    }
    if (message.to() != replicaId || destroyed) {
      return;
    }
    addresses.learnIfUnknown(message.from(), from);
    if (addresses.isFromRemoved(message, node.configuration())) {
      loop.frames().addRemoval(from, range, message.from());
      return;
    }
    if (!sleep.admits(message, sign)
        || isRefusedVote(message)
        || isCandidacyWhileStalled(message)) {
      return;
    }
    lease.acknowledge(message, node);
    spans.heard(message);
    if (message instanceof Message.AppendResponse answer) {
      appends.heard(answer);
    }
    node.step(message);
    sleep.stepped(from, message, sign);
    if (FailoverElection.shouldCampaignAfter(node, message) && !sleep.isAsleep()) {
      node.campaign();
    }
    loop.dirty(this);
  }

  /// Destroys this replica and its data after its removal from the range.
  void leave() {
    destroy(true, new CompletableFuture<>());
  }

  /// Refuses votes after a restart, because a promise made before it is not recorded on disk.
  private boolean isRefusedVote(Message message) {
    if (!promiseForgotten) {
      return false;
    }
    if (loop.promisesOver()) {
      promiseForgotten = false;
      return false;
    }
    return message instanceof Message.PreVoteRequest
        || (message instanceof Message.VoteRequest vote && !vote.transfer());
  }

  /// A stalled store votes, but it neither asks for votes nor takes over a leadership.
  private boolean isCandidacyWhileStalled(Message message) {
    return loop.isStalled()
        && (message instanceof Message.TimeoutNow
            || (message instanceof Message.PreVoteRequest && message.from() == replicaId));
  }

  /// Offers a completely received snapshot for installation.
  void offer(StagedSnapshot staged) {
    sleep.wake();
    installation.offer(staged);
  }

  /// Whether a received snapshot that is not installed yet overlaps the span.
  boolean hasSnapshotIn(KeySpan span) {
    return installation.overlaps(span);
  }

  boolean takesSnapshots() {
    return applying == 0 && !destroyed;
  }

  void stepAndDrain(Message message) {
    node.step(message);
    drain();
  }

  // Output, on the loop's thread

  /// Carries out all pending output of the core.
  void drain() {
    if (destroyed) {
      return;
    }
    checks.ask();
    while (node.hasReady()) {
      Ready ready = node.ready();
      ready.messages().forEach(this::carryOut);
      ready.readStates().forEach(checks::confirmed);
    }
    if (handOver.watch()) {
      loop.dirty(this);
    }
    boolean leaving = handOver.isUnderWay() || node.leadTransferee() != RaftNode.NONE;
    publication.publish(!leaving && storage.applied().term() == node.term());
  }

  private void carryOut(Message message) {
    switch (message) {
      case Message.StorageAppend append -> installation.store(append);
      case Message.StorageApply apply -> {
        applying++;
        List<PendingProposals.Pending> proposals = pending.among(apply.entries());
        applyQueue.postEntries(
            apply.entries(), machine::isSlowToApply, steps -> apply(apply, proposals, steps));
      }
      case Message.InstallSnapshot install -> sendSnapshot(install);
      case Message.AppendEntries append -> appends.add(append);
      case Message.Heartbeat heartbeat -> send(heartbeat.withStamp(loop.stamp()));
      default -> send(message);
    }
  }

  private void sendAppend(Message.AppendEntries append) {
    if (!destroyed) {
      send(append.withStamp(loop.stamp()));
    }
  }

  void send(Message message) {
    NodeId to = addresses.of(message.to());
    if (to != null && !isCandidacyWhileStalled(message)) {
      sleep.sending(message);
      loop.frames().add(to, range, message, sleep.episodeFor(message));
    }
  }

  private void sendSnapshot(Message.InstallSnapshot install) {
    NodeId to = addresses.of(install.to());
    if (to == null) {
      node.reportSnapshot(install.to(), false);
    } else {
      loop.snapshots().send(this, to, install.to(), install.term());
    }
  }

  /// Sends a snapshot to a member that asks for one. It has kept its log, so the core's view of its
  /// progress stays valid.
  void sendState(NodeId to, long peer) {
    boolean member = to.equals(addresses.of(peer)) && node.configuration().contains(peer);
    if (member && node.role() == Role.LEADER && !loop.snapshots().isUnderWay(this, peer)) {
      loop.snapshots().send(this, to, peer, node.term());
    }
  }

  void store(Message.StorageAppend append) {
    if (destroyed) {
      return; // a successor may have a log already
    }
    switch (durability.add(append)) {
      case DurabilityOrder.Decision.Sync sync -> {
        // On a follower nothing waits for the loop, because the log's thread answers the leader.
        boolean awaited = node.role() != Role.FOLLOWER || append.entries().isEmpty();
        loop.append(range, append.hardState(), append.entries(), true, () -> synced(sync, awaited));
      }
      case DurabilityOrder.Decision.Later later -> {
        if (append.hardState() != null || !append.entries().isEmpty()) {
          loop.append(range, append.hardState(), append.entries(), false, Group::nothing);
        }
        deliver(later.answers());
      }
    }
  }

  /// On the log's thread.
  private void synced(DurabilityOrder.Decision.Sync sync, boolean awaited) {
    for (Message answer : sync.answers()) {
      NodeId to = addresses.of(answer.to());
      if (to != null) {
        loop.answers().add(to, range, answer, 0);
      }
    }
    Runnable step = () -> deliver(durability.durable(sync.write()));
    if (awaited) {
      loop.post(step);
    } else {
      loop.postForLater(step);
    }
  }

  private static void nothing() {}

  private void deliver(List<Message> responses) {
    if (destroyed) {
      return; // the log below the core may be gone
    }
    for (Message response : responses) {
      if (response.to() == replicaId) {
        spans.heard(response);
        node.step(response);
      } else {
        send(response);
      }
    }
    loop.dirty(this);
  }

  // Applying

  /// Runs on the apply worker. Proposers are notified from here, so that they do not wait for the
  /// loop.
  private void apply(
      Message.StorageApply work, List<PendingProposals.Pending> proposals, Steps steps) {
    Applier.Applied applied = applier.apply(work.entries(), steps::begin);
    handle.publishApplied(applied.state().index());
    PendingProposals.tell(proposals, applied.results());
    loop.activity().add(RaftActivity.Event.ENTRY_APPLIED, work.entries().size());
    if (isRoutine(work.entries())) {
      loop.postForLater(() -> applied(work, applied));
    } else {
      loop.post(() -> applied(work, applied));
    }
  }

  /// Whether the loop may learn of these applied entries later: they only advance the applied
  /// index, and by too little to delay others. A leader's first entry, which is empty, is urgent
  /// because it starts the lease.
  private boolean isRoutine(List<Entry> entries) {
    long bytes = 0;
    for (Entry entry : entries) {
      if (entry.type() != EntryType.NORMAL || entry.data().length == 0) {
        return false;
      }
      bytes += entry.sizeBytes();
    }
    return bytes < loop.settings().applyBytes() / ROUTINE_PART;
  }

  private void applied(Message.StorageApply work, Applier.Applied applied) {
    applying--;
    applied.descriptor().ifPresent(addresses::learn);
    storage.applied(applied.state());
    pending.settled(applied.state().index());
    if (destroyed) {
      return;
    }
    deliver(work.responses());
    installation.proceed();
    boolean described =
        applied.descriptor().map(each -> each.replica(replicaId).isPresent()).orElse(true);
    if (!described && !applied.state().configuration().contains(replicaId)) {
      drain(); // a leader that removed itself tells the others first
      appends.sendAll();
      leave();
    }
  }

  /// Called by the worker, waits for the loop.
  private ConfigurationState changeMembers(ConfigurationChange change) {
    Optional<RangeDescriptor> descriptor = machine.descriptor();
    return loop.call(() -> {
      descriptor.ifPresent(addresses::learn);
      sleep.wake();
      loop.dirty(this);
      return node.applyConfigurationChange(change);
    });
  }

  /// Called by the worker of a range that absorbs this one; see [Applier#end].
  void endApplying() {
    applier.end();
  }

  // Snapshots

  /// Writes a snapshot's state to the engine, on the worker. Returns false if the range was
  /// absorbed.
  boolean replaceState(Runnable work) {
    return applier.unlessEnded(work);
  }

  /// Called on the worker once the engine holds a snapshot's state.
  void installedInEngine(AppliedState state) {
    applier.installed(state);
    machine.installed(state.index(), state.term());
  }

  void installed(
      AppliedState state, Optional<RangeDescriptor> descriptor, List<Message> responses) {
    descriptor.ifPresent(addresses::learn);
    storage.applied(state);
    handle.publishApplied(state.index());
    pending.covered(state.index());
    deliver(responses);
  }

  void snapshotSent(long peer, boolean succeeded) {
    node.reportSnapshot(peer, succeeded);
    loop.dirty(this);
  }

  /// Runs work on the group's worker, between two batches of entries.
  void onWorker(Runnable work) {
    applyQueue.post(work);
  }

  void onWorker(ApplyWorker ifIdle, Consumer<Steps> work) {
    applyQueue.post(ifIdle, work);
  }

  // Requests, posted by the handle

  void propose(
      long term,
      Function<RaftNode, ProposalAnswer> proposal,
      CompletableFuture<ProposalOutcome> outcome,
      Span span) {
    boolean leads = node.role() == Role.LEADER && node.term() == term;
    if (destroyed || !leads || handOver.isUnderWay()) {
      outcome.complete(new ProposalOutcome.Dropped("not the leader of term " + term));
      return;
    }
    sleep.wake();
    loop.pace().noteProposal();
    switch (proposal.apply(node)) {
      case ProposalAnswer.Appended appended -> {
        pending.add(appended.index(), appended.term(), outcome);
        if (span.isRecording()) {
          spans.appended(
              span, appended, outcome, replicaId, node.configuration().voters(), addresses);
        }
      }
      case ProposalAnswer.Dropped dropped ->
          outcome.complete(new ProposalOutcome.Dropped(dropped.reason().toString()));
      case ProposalAnswer.ChangeRefused refused ->
          outcome.complete(new ProposalOutcome.Dropped(refused.refusal().toString()));
      case ProposalAnswer.Forwarded _ ->
          outcome.complete(new ProposalOutcome.Ambiguous("forwarded"));
    }
    loop.dirty(this);
  }

  void confirmLeadership(long term, CompletableFuture<Boolean> leads) {
    if (destroyed) {
      leads.complete(false);
      return;
    }
    sleep.wake();
    checks.add(term, leads);
    loop.dirty(this);
  }

  void campaign() {
    sleep.wake();
    eagerTicks = EAGER_TICKS;
    node.campaign();
    loop.dirty(this);
  }

  void transfer(NodeId target, CompletableFuture<Boolean> outcome) {
    sleep.wake();
    long peer = RaftNode.NONE;
    for (long voter : node.configuration().voters()) {
      if (target.equals(addresses.of(voter)) && voter != replicaId && !destroyed) {
        peer = voter;
      }
    }
    boolean stalled = peer != RaftNode.NONE && loop.links().to(target).isStalled();
    appends.sendAll();
    handOver.begin(stalled ? RaftNode.NONE : peer, outcome);
    loop.dirty(this);
  }

  void destroy(boolean deleteData, CompletableFuture<Void> done) {
    if (destroyed) {
      done.complete(null);
      return;
    }
    destroyed = true;
    checks.failAll();
    spans.close();
    installation.end();
    sleep.end();
    publication.end();
    loop.leaves(this);
    // If the data stays, another range absorbed it. That must be durable before the tombstone.
    applyQueue.post(() -> {
      if (!deleteData) {
        loop.engine().flush();
      }
      loop.log()
          .destroy(range, replicaId, () -> applyQueue.post(() -> afterTombstone(deleteData, done)));
    });
  }

  private void afterTombstone(boolean deleteData, CompletableFuture<Void> done) {
    if (deleteData) {
      applier.unlessEnded(() -> {
        machine.leaving();
        StagedSnapshot.deleteState(loop.engine(), range, machine);
      });
    }
    loop.post(() -> {
      machine.destroyed();
      loop.isCleanedUp(this);
      done.complete(null);
    });
  }

  // For the loop

  void close() {
    pending.failAll("the store was closed");
    spans.close();
    checks.failAll();
  }

  MemberAddresses addresses() {
    return addresses;
  }

  GroupSleep sleep() {
    return sleep;
  }

  GroupHandle handle() {
    return handle;
  }

  RangeId range() {
    return range;
  }

  long replicaId() {
    return replicaId;
  }

  RangeStateMachine machine() {
    return machine;
  }

  GroupLog groupLog() {
    return log;
  }

  /// Returns the index up to which no live follower needs the log. On a follower, that is the
  /// applied index.
  long neededByFollowers() {
    long needed = storage.applied().index();
    if (node.role() == Role.LEADER) {
      for (PeerProgress peer : node.progress().values()) {
        if (peer.recentlyActive()) {
          needed = Math.min(needed, Math.max(peer.match(), peer.pendingSnapshot()));
        }
      }
    }
    return needed;
  }

  /// Returns the end of the log, with the entries that are not durable yet.
  long lastIndex() {
    return node.lastIndex();
  }

  /// Whether the entry is a command that writes far more than its size.
  boolean isSlowToApply(Entry entry) {
    return entry.type() == EntryType.NORMAL
        && entry.data().length > 0
        && machine.isSlowToApply(entry.data());
  }

  long termAt(long index) {
    return log.term(index);
  }
}
