package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.evaluation.BatchCheck;
import io.massifdb.rangestore.evaluation.Evaluator;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.lease.LeaseStateKeeper;
import io.massifdb.rangestore.lease.LeaseTargets;
import io.massifdb.rangestore.lease.Proposer;
import io.massifdb.rangestore.lease.TimestampCache;
import io.massifdb.rangestore.load.CommitSample;
import io.massifdb.rangestore.load.LoadMeter;
import io.massifdb.rangestore.load.RangeLoad;
import io.massifdb.rangestore.load.RequestOrigins;
import io.massifdb.rangestore.load.SplitFinder;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.services.DiskPressure;
import io.massifdb.rangestore.services.ReplicaSettings;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.MergeState;
import io.massifdb.rangestore.state.RangeState;
import io.massifdb.rangestore.state.StatePin;
import io.massifdb.rangestore.versions.RangeHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node's replica of a range. As leaseholder, it executes batches:
///
/// - It checks the lease, takes latches, checks the lease, epoch and keys again, and evaluates.
/// - A read is answered if the lease is still held.
/// - A write is proposed with the latches held, and answered once it is applied.
/// - On a conflicting lock or intent, it releases the latches, waits, pushes, recovers or resolves,
///   and starts over.
///
/// Every replica applies commands ([Applier]). The timestamp cache and record liveness belong to
/// the [LeaseState] and end with the lease. Locks move with a [LeaseTransfer]. If a lease just
/// ends, they may be lost, which can cause conflicts but never wrong results. Thread-safe.
public final class Replica {
  /// The timeout of one attempt to thaw the right side of a merge.
  static final Duration THAW_BUDGET = Duration.ofSeconds(2);

  /// Learners are not cleaned up for this long after a change, because a long change is sent as
  /// several requests.
  private static final long TIDY_AFTER_NANOS = 5_000_000_000L;

  static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final StoreServices services;
  private final ReplicaSettings settings;
  private final ReplicaGroup group;
  private final ReplicaHost host;
  private final Applier applier;
  private final LeaseStateKeeper leaseStates;
  private final Proposer proposer;
  private final Evaluator evaluator;
  private final ConcurrencyControl concurrency;
  private final CloseExecution closing;
  private final ClosingRequests closingRequests;
  private final GarbageCollection garbage;
  private final HistoryGuard historyGuard = new HistoryGuard(this);
  private final HistoryMove historyMove;
  private final RangeSize size;
  private final PiggybackedCleanup piggybackedCleanup;
  private final IntentSettler settler = new IntentSettler(this);
  private final LongAdder batches = new LongAdder();
  private final LongAdder followerReads = new LongAdder();
  private final RequestOrigins origins;
  private final LoadMeter load;
  private final AtomicBoolean merging = new AtomicBoolean();
  private final AtomicBoolean changingVoters = new AtomicBoolean();
  private volatile long changedNanos;
  private volatile boolean destroyed;

  public Replica(
      StoreServices services, ReplicaSettings settings, ReplicaGroup group, ReplicaHost host) {
    this.services = services;
    this.settings = settings;
    this.group = group;
    this.host = host;
    concurrency = new ConcurrencyControl(services.clock(), services.intents().locks());
    applier =
        new Applier(
            group.range(),
            services.engine(),
            services.caches(),
            services.intents().limits(),
            new Events());
    leaseStates = new LeaseStateKeeper(services, settings, group, applier, concurrency);
    proposer = new Proposer(group, services.closing());
    evaluator = new Evaluator(services.programs(), services.caches().rows(), services.clock());
    closing = new CloseExecution(this, applier);
    closingRequests = new ClosingRequests(this);
    changedNanos = services.clock().monotonicNanos() - TIDY_AFTER_NANOS;
    Sweeper sweeper = new Sweeper(this, services.clock());
    garbage = new GarbageCollection(this, applier, sweeper);
    historyMove = new HistoryMove(this, sweeper);
    size = new RangeSize(this, applier);
    piggybackedCleanup = new PiggybackedCleanup(this);
    origins = new RequestOrigins(services.clock().monotonicNanos());
    load =
        new LoadMeter(
            services.clock().monotonicNanos(), services.settings(), new SplitFinder(this::rowFrom));
  }

  public RangeStateMachine stateMachine() {
    return applier;
  }

  public RangeId range() {
    return group.range();
  }

  public ReplicaGroup group() {
    return group;
  }

  /// Empty before the first snapshot arrived.
  public Optional<RangeDescriptor> descriptor() {
    return applier.descriptor();
  }

  public long batches() {
    return batches.sum();
  }

  /// Batches served without the lease since the replica was opened.
  public long followerReads() {
    return followerReads.sum();
  }

  /// The gateway that nearly all of many requests come from, or null.
  public @Nullable NodeId wantedBy() {
    return origins.most(services.clock().monotonicNanos());
  }

  public RangeLoad load() {
    return load.read(services.clock().monotonicNanos());
  }

  /// Whether it has had so much load lately that it should not be merged.
  public boolean wasBusy() {
    return load.wasBusy(services.clock().monotonicNanos());
  }

  /// Delays merges as if the range were busy now.
  void delayMerges() {
    load.noteBusy(services.clock().monotonicNanos());
  }

  public CommitSample sampledCommits() {
    return load.sampledCommits();
  }

  private @Nullable Key rowFrom(Key key) {
    RangeState state = applier.stateOrNull();
    if (state == null || key.compareTo(Keys.TABLES_START) < 0) {
      return null;
    }
    try (Engine.Snapshot snapshot = services.engine().snapshot()) {
      return StatisticsScan.firstRow(snapshot, key, state.span().end());
    }
  }

  public RangeSize size() {
    return size;
  }

  public int intents() {
    RangeState state = applier.stateOrNull();
    return state == null ? 0 : Math.clamp(state.statistics().intents(), 0, Integer.MAX_VALUE);
  }

  /// Runs a round of garbage collection, and returns how many versions it deleted.
  public long collectGarbage(GcThresholds thresholds) throws InterruptedException {
    return garbage.run(thresholds);
  }

  public RangeHistory history() {
    return applier.history();
  }

  public StatePin pin() {
    return applier.pin();
  }

  /// Proposes the marker; false if the replica does not hold the lease.
  public boolean proposeMarker(long marker, Duration budget) {
    LeaseState lease = leaseStates.current(budget);
    if (lease != null) {
      var _ =
          proposer.propose(
              lease, state().descriptor().epoch(), StatePin.writer(marker), Command.Effects.NONE);
    }
    return lease != null;
  }

  public HistoryMove historyMove() {
    return historyMove;
  }

  /// Returns the timestamp below which reads fail.
  public Timestamp gcThreshold() {
    RangeState state = applier.stateOrNull();
    return state == null ? Timestamp.ZERO : state.gcThreshold();
  }

  boolean isDestroyed() {
    return destroyed;
  }

  /// Returns the closed timestamp, at or below which any replica may serve reads.
  public Timestamp closed() {
    return applier.closed();
  }

  /// Executes or refuses; blocks while waiting for locks, pushes, consensus.
  public BatchResult execute(BatchRequest batch) {
    TransactionHeader header = batch.transaction();
    if (header != null && header.needsSnapshot() && !header.isBeginning()) {
      return SnapshotDraw.execute(this, batch, header);
    }
    List<Request> requests = batch.requests();
    if (!awaitRoomFor(requests, Duration.ofMillis(batch.budgetMillis()))
        && requests.stream().allMatch(Request.ResolveIntent.class::isInstance)
        && requests.getFirst() instanceof Request.ResolveIntent resolve) {
      // The sender gives up, so the range goes on by itself when there is room.
      settler.start(resolve.transaction(), resolve.committedAt());
      Answer refusal = new Answer.Refused(Answer.Reason.DEADLINE, "the disk has no room yet");
      return new BatchResult.Answers(Collections.nCopies(requests.size(), refusal));
    }
    ResolutionPage page = ResolutionPage.of(batch, applier.intents());
    if (page != null) {
      return page.complete(weighed(page.leading(), null));
    }
    PackedBatch packed = PackedBatch.of(batch);
    return packed == null ? weighed(batch, null) : packed.fold(weighed(packed.expanded(), packed));
  }

  /// Delays the resolution of a committed span or of many keys, which copies their values, until
  /// the disk has room for that. A span also waits while a replica on a scarce disk has not
  /// compacted away the earlier intents. Call it before taking any latch.
  ///
  /// @return false if this store has no room for the copies
  boolean awaitRoomFor(List<Request> requests, Duration budget) {
    if (requests.isEmpty()
        || !(requests.getFirst() instanceof Request.ResolveIntent resolve)
        || resolve.committedAt() == null
        || (resolve.span().isPoint() && requests.size() <= services.intents().limits().many())) {
      return true;
    }
    RangeState state = applier.stateOrNull();
    if (state == null) {
      return true;
    }
    Deadline deadline = Deadline.in(services.clock(), budget.dividedBy(2));
    DiskPressure disks = services.disks();
    RangeStatistics statistics = state.statistics();
    long held = statistics.isEstimate() ? Long.MAX_VALUE : statistics.intentBytes();
    try {
      if (!resolve.span().isPoint()) {
        disks.awaitCompactions(
            state.descriptor(), services.clock(), deadline.remainingUpTo(DiskPressure.DELAY_MAX));
      }
      // A replica without the lease will redirect the request.
      return !isLeaseholder()
          || disks.awaitRoomToCopy(Math.min(held, IntentLimits.PAGE_BYTES), deadline);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private BatchResult weighed(BatchRequest batch, @Nullable PackedBatch packed) {
    BatchResult result = execute(batch, packed);
    if (batch.transaction() != null && result instanceof BatchResult.Answers answered) {
      load.noteAnswers(answered.answers(), batch.isReadOnly());
    }
    return result;
  }

  /// @param packed the batch as it was sent, if it had runs of writes
  private BatchResult execute(BatchRequest batch, @Nullable PackedBatch packed) {
    batches.increment();
    Deadline deadline =
        Deadline.in(services.clock(), Duration.ofMillis(Math.max(0, batch.budgetMillis())));
    try {
      String malformed = BatchCheck.malformed(batch);
      if (malformed != null) {
        return refused(batch, Answer.Reason.INVALID, malformed);
      }
      Request first = batch.requests().getFirst();
      return switch (first) {
        case Request.Get _,
            Request.Scan _,
            Request.Refresh _,
            Request.PrepareLock _,
            Request.LockPredicate _,
            Request.Write _,
            Request.WriteRun _,
            Request.PointWrite _,
            Request.EndTransaction _,
            Request.PushTransaction _,
            Request.QueryIntent _,
            Request.RecoverTransaction _,
            Request.HeartbeatTransaction _,
            Request.ResolveIntent _,
            Request.TrimIntents _,
            Request.RemoveRecord _,
            Request.DecidePrepared _,
            Request.ReopenTransaction _,
            Request.ReleaseLocks _,
            Request.MetaGet _,
            Request.MetaScan _,
            Request.MetaPut _ ->
            evaluate(batch, packed, deadline);
        case Request.Split split -> new SplitExecution(this, split, deadline).run();
        case Request.Merge _ -> merge(deadline);
        case Request.TransferLease transfer -> transferLease(transfer, deadline);
        case Request.Upkeep.AnnounceCommit commit -> CommitAnnouncement.receive(this, commit);
        case Request.Upkeep.Merging asked when isOfOneNode(asked.step()) ->
            new MergeRightSide(this, applier, asked, deadline).run();
        case Request.Upkeep upkeep -> upkeep(batch, upkeep, deadline);
      };
    } catch (TimestampUnavailableException unavailable) {
      return new BatchResult.Unavailable("no timestamp: " + unavailable.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return batch.isReadOnly()
          ? refused(batch, Answer.Reason.CANCELLED, "cancelled")
          : new BatchResult.Ambiguous("interrupted");
    }
  }

  /// Executes a batch that reads or writes the range's keys or transaction records.
  private BatchResult evaluate(BatchRequest batch, @Nullable PackedBatch packed, Deadline deadline)
      throws InterruptedException {
    TransactionHeader header = batch.transaction();
    if (header != null) {
      origins.note(header.gateway());
      load.note(batch.requests(), batch.isReadOnly());
      load.noteGateway(header.gateway(), batch.requests());
      size.note(batch);
      if (header.isBeginning()) {
        return begin(batch, header, deadline);
      }
    }
    if (!isLeaseholder()) {
      BatchResult served = FollowerRead.serve(this, applier, batch, deadline);
      if (served != null) {
        followerReads.increment();
        return served;
      }
    }
    Request first = batch.requests().getFirst();
    settler.observe(first);
    HeartbeatRecorder.note(this, first);
    size.makeRoom(batch, deadline);
    if (first instanceof Request.MetaPut) {
      CounterWriteBack.runIfFull(this, deadline);
    }
    if (packed != null) {
      packed.resolveFinishedRuns(this);
      return new BatchExecution(this, batch, deadline).sentAs(packed.asSent()).run();
    }
    return piggybackedCleanup.accepts(batch)
        ? piggybackedCleanup.execute(batch, deadline)
        : ReadTimestampAdvance.after(
            new BatchExecution(this, batch, deadline).run(), this, batch, deadline);
  }

  /// Executes a transaction's first read. It allocates a unique B after the request has arrived
  /// (R1, R6), which saves the gateway a round trip to the oracle.
  private BatchResult begin(BatchRequest batch, TransactionHeader header, Deadline deadline) {
    if (!isLeaseholder()) {
      return notLeaseholder();
    }
    long since = services.clock().monotonicNanos();
    Timestamp begin =
        header.patient()
            ? services.timestamps().allocatePatiently(deadline.remaining())
            : services.timestamps().allocate(deadline.remaining());
    long oracleNanos = services.clock().monotonicNanos() - since;
    if (services.timestamps().evictions().concern(header.gateway(), begin)) {
      // The gateway then draws B itself, and so learns of its eviction (R13).
      return refused(batch, Answer.Reason.LOCK_NOT_AVAILABLE, "the gateway was evicted");
    }
    BatchRequest begun =
        new BatchRequest(
            batch.range(),
            batch.epoch(),
            header.begunAt(begin),
            batch.requests(),
            batch.budgetMillis());
    BatchResult result =
        BatchExecution.beginning(this, begun, deadline).withOracleWait(oracleNanos).run();
    if (result instanceof BatchResult.Answers(List<Answer> answers, var _, Waits waits, var met)) {
      return new BatchResult.Answers(answers, begin, waits, met);
    }
    // the gateway will never learn this B
    concurrency.release(new TransactionId(begin), KeySpan.ALL);
    return result;
  }

  /// Reads on behalf of a scan that this store has served. Waits for no transaction.
  ///
  /// @return no answers when this replica cannot serve the batch
  public List<Answer> readUnlessHeldUp(BatchRequest batch) {
    if (!isLeaseholder()) {
      return List.of();
    }
    batches.increment();
    origins.note(Objects.requireNonNull(batch.transaction()).gateway());
    load.note(batch.requests(), true);
    Deadline deadline = Deadline.in(services.clock(), Duration.ofMillis(batch.budgetMillis()));
    return BatchExecution.beginning(this, batch, deadline).run() instanceof BatchResult.Answers read
        ? read.answers()
        : List.of();
  }

  private static boolean isOfOneNode(MergeStep step) {
    return step == MergeStep.PROBE || step == MergeStep.CONFIRM;
  }

  private BatchResult merge(Deadline deadline) throws InterruptedException {
    if (!merging.compareAndSet(false, true)) {
      return new BatchResult.Unavailable("another merge is under way");
    }
    try {
      return MergeExecution.run(this, deadline);
    } finally {
      merging.set(false);
    }
  }

  /// Rolls back a merge that its coordinator left unfinished, if this is the leaseholder. Call it
  /// periodically.
  public void recoverMerge() throws InterruptedException {
    RangeState state = applier.stateOrNull();
    boolean leftHalfDone =
        state != null
            && (state.merge() instanceof MergeState.Preparing
                || state.merge() instanceof MergeState.Aborting);
    if (!leftHalfDone || !isLeaseholder() || !merging.compareAndSet(false, true)) {
      return;
    }
    try {
      new MergeRecovery(this, Deadline.in(services.clock(), THAW_BUDGET)).run();
    } finally {
      merging.set(false);
    }
  }

  /// Returns the merge state that this node's engine holds.
  MergeState mergeInEngine() {
    return applier.mergeInEngine();
  }

  /// Whether this replica is frozen for a merge that the left side's replica on this store has yet
  /// to apply or to abort.
  public boolean isAwaitedByMerge() {
    return mergeInEngine() instanceof MergeState.Frozen(RangeId left, Timestamp attempt)
        && host.replicaOf(left)
            .map(Replica::mergeInEngine)
            .equals(Optional.of(new MergeState.Preparing(range(), attempt)));
  }

  /// Whether the range's start is a manual split point.
  public boolean hasManualSplitPoint() {
    RangeState state = applier.stateOrNull();
    return state != null && state.kept();
  }

  /// Whether the range is either side of a merge in progress.
  public boolean isMerging() {
    RangeState state = applier.stateOrNull();
    return state != null && !(state.merge() instanceof MergeState.None);
  }

  private BatchResult upkeep(BatchRequest batch, Request.Upkeep upkeep, Deadline deadline)
      throws InterruptedException {
    if (leaseStates.current(deadline.remaining()) == null) {
      return notLeaseholder();
    }
    BatchResult mismatch = mismatch(batch);
    if (mismatch != null) {
      return mismatch;
    }
    return switch (upkeep) {
      case Request.Upkeep.CloseTimestamps close -> closing.run(close.upTo(), deadline);
      case Request.Upkeep.ClearSpan clear ->
          BatchResult.of(garbage.clear(clear.span(), clear.droppedAt(), clear.hurried()));
      case Request.Upkeep.Merging asked -> new MergeRightSide(this, applier, asked, deadline).run();
      case Request.Upkeep.AnnounceCommit _ -> throw new AssertionError("it needs no lease");
      // The node's gateway runs these, so a store by itself leaves all the parts to the sender.
      case Request.Upkeep.DelegatedCommit commit ->
          BatchResult.of(new Answer.Partial(commit.anchor()));
      case Request.Upkeep.Ingest ingest -> new IngestExecution(this, batch, ingest, deadline).run();
      case Request.Upkeep.Erase erase -> new EraseExecution(this, batch, erase, deadline).run();
      case Request.Upkeep.ReadChanges read ->
          new ChangeExecution(this, batch, read, deadline).run();
      case Request.Upkeep.KeepHistory keep -> historyGuard.keep(batch, keep, deadline);
      case Request.Upkeep.MeasureSpan measure ->
          BatchResult.of(Answer.Size.of(size.of(measure.span())));
      case Request.Upkeep.Unsplit release -> unsplit(release, deadline);
      case Request.Upkeep.ChangeVoters change -> changeVoters(change, deadline);
    };
  }

  private BatchResult unsplit(Request.Upkeep.Unsplit release, Deadline deadline)
      throws InterruptedException {
    LeaseState lease = leaseStates.current(deadline.remaining());
    if (lease == null) {
      return notLeaseholder();
    }
    RangeState state = state();
    if (!state.kept() || !state.span().start().equals(release.at())) {
      return BatchResult.done();
    }
    return AdministrativeOutcome.await(
        this,
        proposer.propose(
            lease, state.descriptor().epoch(), new MvccWriter(), Command.Effects.unsplit()),
        deadline);
  }

  private BatchResult transferLease(Request.TransferLease transfer, Deadline deadline)
      throws InterruptedException {
    if (!group.isLeader()) {
      return notLeaseholder();
    }
    // A sender that has missed a split means the range on its right. The epoch does not matter.
    RangeState state = applier.stateOrNull();
    if (state != null && !state.span().contains(transfer.key())) {
      return mismatch();
    }
    if (transfer.target().equals(services.node())) {
      return BatchResult.done();
    }
    boolean hasReplica =
        state != null && state.descriptor().replicaOn(transfer.target()).isPresent();
    while (hasReplica && !LeaseTransfer.keepsUp(this, transfer.target(), deadline)) {
      if (!group.isLeader()) {
        return notLeaseholder();
      }
      if (deadline.hasPassed()) {
        return new BatchResult.Unavailable(transfer.target() + " has not caught up with the range");
      }
    }
    var moved = LeaseTransfer.begin(this, transfer.target());
    if (!services.clock().await(moved, deadline.remaining())) {
      return new BatchResult.Ambiguous("the lease has not moved in time");
    }
    return moved.join()
        ? BatchResult.done()
        : new BatchResult.Unavailable("the lease did not move");
  }

  /// Transfers the lease to another voter. Returns empty if this replica has no lease or there is
  /// no eligible voter. If running evaluations outlast the budget, the lease moves without its
  /// locks.
  public Optional<CompletableFuture<Boolean>> handOver(
      Duration latchBudget, Predicate<NodeId> targets) throws InterruptedException {
    RangeState state = applier.stateOrNull();
    if (state == null || !isLeaseholder()) {
      return Optional.empty();
    }
    List<ReplicaDescriptor> others =
        state.descriptor().replicas().stream()
            .filter(other -> !other.learner() && other.replicaId() != group.replicaId())
            .filter(other -> targets.test(other.node()))
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            LeaseTransfer.begin(
                this, LeaseTargets.best(others, group.progress()).node(), latchBudget));
  }

  /// Replicates the counters that this replica serves from memory, so that a stop leaves no gap.
  public void writeBackCounters(Duration budget) throws InterruptedException {
    CounterWriteBack.run(this, budget);
  }

  private static BatchResult refused(BatchRequest batch, Answer.Reason reason, String message) {
    Answer answer = new Answer.Refused(reason, message);
    return new BatchResult.Answers(
        new ArrayList<>(batch.requests().stream().map(_ -> answer).toList()));
  }

  private BatchResult changeVoters(Request.Upkeep.ChangeVoters change, Deadline deadline)
      throws InterruptedException {
    boolean tidies = Set.copyOf(change.present()).equals(Set.copyOf(change.wanted()));
    boolean changedLately = services.clock().monotonicNanos() - changedNanos < TIDY_AFTER_NANOS;
    if ((tidies && changedLately) || !changingVoters.compareAndSet(false, true)) {
      return new BatchResult.Unavailable("another change of members is under way");
    }
    try {
      return new VoterChangeExecution(this, change, deadline).run();
    } finally {
      if (!tidies) {
        changedNanos = services.clock().monotonicNanos();
      }
      changingVoters.set(false);
    }
  }

  BatchResult notLeaseholder() {
    if (group.isLeader()) {
      return new BatchResult.Unavailable("the lease is not in force yet");
    }
    return new BatchResult.NotLeaseholder(
        group.leader().orElse(null), applier.descriptor().orElse(null));
  }

  /// Returns a RangeMismatch if the batch's epoch or keys do not match the range, and otherwise
  /// null.
  @Nullable BatchResult mismatch(BatchRequest batch) {
    RangeDescriptor descriptor = state().descriptor();
    boolean fits = batch.epoch().span() == descriptor.epoch().span();
    for (Request request : batch.requests()) {
      fits &= descriptor.span().contains(request.span());
    }
    return fits ? null : mismatch();
  }

  BatchResult mismatch() {
    RangeDescriptor descriptor = state().descriptor();
    List<RangeDescriptor> known = new ArrayList<>();
    known.add(descriptor);
    known.addAll(host.neighboursOf(descriptor));
    return new BatchResult.RangeMismatch(known);
  }

  ClosingRequests closingRequests() {
    return closingRequests;
  }

  HistoryGuard historyGuard() {
    return historyGuard;
  }

  PiggybackedCleanup piggybackedCleanup() {
    return piggybackedCleanup;
  }

  IntentSettler settler() {
    return settler;
  }

  IntentIndex intentIndex() {
    return applier.intents();
  }

  MvccReader reader() {
    return applier.reader();
  }

  ReplicaHost host() {
    return host;
  }

  RangeState state() {
    return applier.state();
  }

  StoreServices services() {
    return services;
  }

  ReplicaSettings settings() {
    return settings;
  }

  public ConcurrencyControl concurrency() {
    return concurrency;
  }

  public Optional<TimestampCache> timestampCache() {
    return leaseStates.lastCache();
  }

  LeaseStateKeeper leaseStates() {
    return leaseStates;
  }

  Proposer proposer() {
    return proposer;
  }

  Evaluator evaluator() {
    return evaluator;
  }

  public boolean isLeaseholder() {
    return group.leaseTerm().isPresent();
  }

  /// Handles events from the applier and the group. Nothing here blocks.
  private final class Events implements Applier.Listener {
    @Override
    public void commandApplied() {
      host.checkSize(Replica.this);
    }

    @Override
    public void intentGone(Key key) {
      concurrency.intentGone(key);
    }

    @Override
    public void runGone(KeySpan span) {
      // The intents of other transactions, and those that shadowed the run, are still there.
      for (Key key : concurrency.awaitedIntents(span)) {
        if (reader().intent(key) == null) {
          concurrency.intentGone(key);
        }
      }
    }

    @Override
    public void cleared(byte[] lower, byte[] upper) {
      host.cleared(new KeySpan(new Key(lower), new Key(upper)));
      services
          .scheduler()
          .spawn("give back files of " + range(), () -> services.engine().dropFiles(lower, upper));
    }

    @Override
    public void splitting(RangeDescriptor right, WriteBatch into) {
      host.splitting(right, into);
    }

    @Override
    public void split(RangeDescriptor left, RangeDescriptor right) {
      concurrency.retainLocks(left.span());
      load.restart(services.clock().monotonicNanos());
      host.split(left, right);
      publishIfLeaseholder(List.of(right, left));
    }

    @Override
    public void descriptorChanged(RangeDescriptor next) {
      publishIfLeaseholder(List.of(next));
    }

    @Override
    public void absorbing(RangeDescriptor right, Timestamp attempt, WriteBatch into) {
      host.absorbing(right, into);
      RangeState other = host.replicaOf(right.id()).map(Replica::state).orElse(null);
      if (other == null
          || !other.descriptor().equals(right)
          || !other.merge().equals(new MergeState.Frozen(range(), attempt))) {
        throw new AssertionError(right + " is not frozen for " + attempt + " but " + other);
      }
    }

    @Override
    public void absorbed(RangeDescriptor whole, RangeDescriptor right) {
      host.absorbed(right);
      publishIfLeaseholder(List.of(whole));
    }

    private void publishIfLeaseholder(List<RangeDescriptor> descriptors) {
      if (group.isLeader()) {
        host.publish(Replica.this, descriptors);
      }
    }

    @Override
    public void leadershipChanged(long term, boolean leader) {
      if (!leader) {
        services.scheduler().spawn("forget locks of " + range(), leaseStates::forgetLocks);
      }
    }

    @Override
    public void leaseAcquired(long term) {
      services.scheduler().spawn("begin lease of " + range(), Replica.this::beginLease);
    }

    @Override
    public void leaving() {
      destroyed = true;
    }

    @Override
    public void destroyed() {
      destroyed = true;
      services.scheduler().spawn("forget locks of " + range(), concurrency::clearLocks);
      host.destroyed(Replica.this);
    }
  }

  private void beginLease() {
    load.restart(services.clock().monotonicNanos());
    try {
      leaseStates.current(settings.proposalWait());
    } catch (TimestampUnavailableException unavailable) {
      // The first request tries again.
      LOG.debug("no low-water mark yet: range={}", range());
    }
    applier.descriptor().ifPresent(descriptor -> host.publish(this, List.of(descriptor)));
    host.checkSize(this);
    try {
      recoverMerge();
    } catch (TimestampUnavailableException _) {
      // The merge queue retries periodically.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
