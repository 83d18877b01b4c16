package io.massifdb.rangestore;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.Entry;
import io.massifdb.raft.EntryType;
import io.massifdb.rangestore.changes.StoreHistory;
import io.massifdb.rangestore.check.ReplicaChecks;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.erasures.ErasingEngine;
import io.massifdb.rangestore.lease.TimestampCache;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.log.LogShrinking;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.loop.DiskRoom;
import io.massifdb.rangestore.loop.LoopSeams;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.loop.RaftStatus;
import io.massifdb.rangestore.loop.StoreFailure;
import io.massifdb.rangestore.mvcc.StoreCaches;
import io.massifdb.rangestore.replica.DirectoryPublisher;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.replica.ReplicaHost;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.replication.ReplicaFactory;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.services.ClosingTarget;
import io.massifdb.rangestore.services.DiskPressure;
import io.massifdb.rangestore.services.StoreIntents;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.FirstState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/// One node's storage: all its replicas over one engine and one Raft loop. Its engine and disk are
/// either empty or hold the state of an earlier run. [#bootstrap] creates the first replicas of a
/// new cluster; all others come from splits and snapshots. Thread-safe.
public final class Store implements RangeService, LeaseView, AutoCloseable {
  public static final String LOG_DIRECTORY = "raft";

  private final StoreConfiguration configuration;
  private final StoreServices services;
  private final Map<RangeId, Replica> replicas = new ConcurrentSkipListMap<>();
  private final RaftLogStore log;
  private final RaftLoop loop;
  private final SplitQueue splits;
  private final DirectoryPublisher directory;
  private final StoreUpkeep upkeep;
  private final MergeQueue merges;
  private final StrayReplicas strays;
  private final LocalRows localRows;
  private final ReplicaChecks checks;
  private final Compactions compactions;
  private final SpaceReclaim reclaim;
  private volatile boolean closed;

  private Store(
      StoreConfiguration configuration,
      StoreSeams seams,
      StorePorts ports,
      RaftLogStore log,
      StoreFailure failure) {
    this.configuration = configuration;
    StoreSettings.takeDefaults(configuration);
    this.log = log;
    ErasingEngine engine = new ErasingEngine(seams.engine());
    services =
        new StoreServices(
            configuration.node(),
            engine,
            new StoreCaches(seams.clock(), configuration.rows(), engine),
            seams.clock(),
            seams.scheduler(),
            ports.sender(),
            ports.nodes(),
            ports.timestamps(),
            ports.waits(),
            ports.statuses(),
            ports.programs(),
            new ClosingTarget(ports.timestamps(), configuration.mvcc().closedLag()),
            new StoreIntents(configuration.mvcc().intents()),
            new StoreHistory(
                ports.keepers(),
                () -> configuration.settings().get(StoreSettings.GC_TTL),
                seams.clock(),
                configuration.settings()),
            new DiskPressure(),
            configuration.settings());
    localRows = new LocalRows(ports.programs());
    checks = new ReplicaChecks(services, replicas::get);
    compactions = new Compactions(seams.engine(), seams.scheduler(), seams.clock());
    reclaim = new SpaceReclaim(seams.engine(), seams.clock(), compactions, replicas::values);
    splits = new SplitQueue(services, replicas::values, configuration);
    directory = new DirectoryPublisher(ports.sender(), seams.clock());
    merges =
        new MergeQueue(
            services, this::present, configuration.merges(), configuration.splitCheckInterval());
    strays = new StrayReplicas(services, this::present, configuration.splitCheckInterval());
    upkeep =
        new StoreUpkeep(
            services,
            ports.horizon(),
            configuration.mvcc(),
            configuration.replicas().readsKept(),
            compactions,
            replicas::values);
    loop =
        new RaftLoop(
            configuration.loop(),
            new LoopSeams(
                seams.clock(), seams.random(), seams.scheduler(), seams.transport(), seams.disk()),
            engine.asStored(),
            log,
            new Factory(),
            failure);
  }

  /// Reads what engine and log hold; no replica runs before [#start]. Registers its channels with
  /// the transport. The engine is closed by the caller, after the store.
  ///
  /// @throws IOException when the log cannot be read, is damaged or was lost
  public static Store open(
      StoreConfiguration configuration, StoreSeams seams, StorePorts ports, StoreFailure failure)
      throws IOException {
    StoreMark mark = new StoreMark(seams.disk(), LOG_DIRECTORY);
    mark.check();
    RaftLogStore log =
        RaftLogStore.open(
            seams.disk(), LOG_DIRECTORY, configuration.log(), seams.scheduler(), failure::failed);
    mark.set();
    return new Store(configuration, seams, ports, log, failure);
  }

  /// Gives back the space that the log of a closed store holds without need.
  public static LogShrinking.Needs shrinkLog(Disk disk, LogSettings settings) throws IOException {
    return LogShrinking.run(disk, LOG_DIRECTORY, settings, Store::derivedBytes);
  }

  private static long derivedBytes(Entry entry) {
    boolean derives =
        entry.type() == EntryType.NORMAL
            && entry.data().length > 0
            && Command.hasDerivedWrites(entry.data());
    return derives ? DiskRoom.STEP_BYTES_MAX : 0;
  }

  /// Prevents merges across the keys that match the predicate. Call it before [#start].
  public void keepBoundaries(Predicate<Key> boundaries) {
    merges.keepBoundaries(boundaries);
  }

  public void start() {
    loop.start();
    splits.start();
    upkeep.start();
    merges.start();
    strays.start();
  }

  /// Creates those of the first replicas of a cluster that belong to this node. Idempotent: a range
  /// that the engine knows, or that has left this node, is left alone. After [#start].
  public void bootstrap(List<RangeDescriptor> first) {
    for (RangeDescriptor range : first) {
      Optional<ReplicaDescriptor> own = range.replicaOn(configuration.node());
      if (own.isEmpty()
          || FirstState.exists(services.engine(), range.id())
          || loop.withoutState().containsKey(range.id())
          || loop.wasDestroyed(range.id(), own.get().replicaId())) {
        continue;
      }
      WriteBatch batch = new WriteBatch();
      FirstState.write(range, batch);
      RaftLoop.writeFirstState(range, own.get().replicaId(), batch);
      services.engine().write(batch);
      services.engine().flush();
      loop.open(range.id());
    }
  }

  /// Saves a new cluster the election timeout: this store votes at once, and campaigns in the
  /// ranges where it has the first replica. Call it after [#bootstrap], and only on the store's
  /// first run.
  public void electFirstLeaders(List<RangeDescriptor> first) {
    loop.firstRun();
    for (RangeDescriptor range : first) {
      if (range.replicas().size() > 1
          && range.replicas().getFirst().node().equals(configuration.node())) {
        loop.group(range.id()).ifPresent(ReplicaGroup::campaign);
      }
    }
  }

  @Override
  public BatchResult execute(BatchRequest request) {
    if (closed) {
      return new BatchResult.Unavailable("the node is shutting down");
    }
    Replica replica = replicas.get(request.range());
    if (replica == null) {
      return absent(request.range());
    }
    try {
      return localRows.addTo(replica.execute(request), request);
    } catch (EngineFailure e) {
      if (!e.isCorruption()
          || replica.descriptor().filter(it -> it.replicas().size() > 1).isEmpty()) {
        throw e;
      }
      // The node is transferring its leases, so the sender's retry will find a healthy replica.
      String message = "a file of node " + configuration.node() + " is corrupt";
      return request.isReadOnly()
          ? new BatchResult.Unavailable(message)
          : new BatchResult.Ambiguous(message);
    }
  }

  public ReplicaChecks checks() {
    return checks;
  }

  public DiskPressure disks() {
    return services.disks();
  }

  /// Fits the store's own writes to its disk. Call it several times a second, from one thread.
  ///
  /// @return whether clean-ups should wait for this store's compactions
  public boolean fitTo(DiskRoom room) {
    services.engine().fitCompactions(room.availableBytes(), room.reserveBytes());
    loop.fitTo(room);
    if (room.isScarce()) {
      upkeep.followLowerTtl();
      disks().allowCopies(room.copyBytes(services.engine().unflushedBytes()));
    } else {
      disks().allowCopies(Long.MAX_VALUE);
    }
    // What is left of the reserve sets the pace of the compactions.
    return reclaim.step(room.isScarce(), Math.min(room.reserveBytes(), room.availableBytes()));
  }

  /// See [RaftLoop#pause].
  public void pause(Set<RangeId> ranges) {
    loop.pause(ranges);
  }

  /// The ids of the replicas whose state was lost and has not come back.
  public Map<RangeId, Long> replicasWithoutState() {
    return loop.withoutState();
  }

  /// The caller must have checked that the range no longer relies on that replica.
  public void forgetReplicaWithoutState(RangeId range, long replicaId) {
    loop.forgetWithoutState(range, replicaId);
  }

  /// Answers for a range without a replica here. If it was merged away, names the ranges that
  /// replaced it.
  private BatchResult absent(RangeId range) {
    List<RangeDescriptor> present =
        loop.absorptions().of(range).stream()
            .flatMap(
                gone -> descriptors().stream().filter(each -> each.span().overlaps(gone.span())))
            .toList();
    return present.isEmpty()
        ? new BatchResult.RangeNotFound()
        : new BatchResult.RangeMismatch(present);
  }

  @Override
  public OptionalLong leaseTerm(RangeId range) {
    return loop.leaseTerm(range);
  }

  @Override
  public CompletableFuture<Boolean> confirmLeadership(RangeId range, long term) {
    return loop.confirmLeadership(range, term);
  }

  /// The node that leads a range, as far as this store knows.
  public Optional<NodeId> leaderOf(RangeId range) {
    return loop.group(range).flatMap(ReplicaGroup::leader);
  }

  /// Why this store cannot serve although its Raft loop ticks; empty while it can.
  public Optional<String> stall() {
    return loop.stall();
  }

  public RaftActivity activity() {
    return loop.activity();
  }

  public RaftStatus raftStatus() {
    return loop.status();
  }

  public List<ReplicaStatus> replicas() {
    List<ReplicaStatus> statuses = new ArrayList<>();
    for (Replica replica : present()) {
      replica.descriptor().ifPresent(descriptor -> statuses.add(status(replica, descriptor)));
    }
    return statuses;
  }

  /// Returns up to `heldMax` held locks in key order, followed by all lock waits.
  public List<KeyLock> locks(int heldMax) {
    List<KeyLock> waiting = new ArrayList<>();
    Map<Key, Replica> leased = new TreeMap<>();
    for (Replica replica : present()) {
      replica.concurrency().addWaiting(waiting);
      if (heldMax > 0 && replica.isLeaseholder()) {
        replica.descriptor().ifPresent(range -> leased.put(range.span().start(), replica));
      }
    }
    List<KeyLock> all = new ArrayList<>();
    leased.values().forEach(replica -> replica.concurrency().addHeld(all, heldMax));
    all.addAll(waiting);
    return all;
  }

  /// Returns how many keys the reads of changes have visited on this store.
  public long keysVisitedForChanges() {
    return services.history().visited().sum();
  }

  public long timestampCacheEntries() {
    return replicas.values().stream()
        .flatMap(replica -> replica.timestampCache().stream())
        .mapToLong(TimestampCache::size)
        .sum();
  }

  public long rowCacheBytes() {
    return services.caches().bytes();
  }

  public long rowCacheFolds() {
    return services.caches().rows().folds();
  }

  public long rowCacheDeltaReads() {
    return services.caches().rows().deltaReads();
  }

  /// Batches that replicas without a lease served, since they were opened.
  public long followerReads() {
    return replicas.values().stream().mapToLong(Replica::followerReads).sum();
  }

  private ReplicaStatus status(Replica replica, RangeDescriptor descriptor) {
    ReplicaGroup group = replica.group();
    return new ReplicaStatus(
        descriptor,
        group.replicaId(),
        group.leader().orElse(null),
        replica.isLeaseholder(),
        group.term(),
        group.appliedIndex(),
        bytes(replica.size().statistics(), descriptor.span()),
        replica.intents(),
        replica.batches(),
        replica.wantedBy(),
        replica.load());
  }

  /// A range that was never counted holds at least what the engine stores for it.
  private long bytes(RangeStatistics statistics, KeySpan span) {
    long stored =
        statistics.isEstimate()
            ? services.engine().approximateVersionBytes(span.start().bytes(), span.end().bytes())
            : 0;
    return Math.max(stored, statistics.totalBytes());
  }

  /// Returns the descriptors known here, by range id. The local gateway uses them as routing hints.
  public List<RangeDescriptor> descriptors() {
    return present().stream().flatMap(replica -> replica.descriptor().stream()).toList();
  }

  /// Empty without a replica of the range, or while that waits for its first state.
  public Optional<RangeDescriptor> descriptor(RangeId range) {
    return Optional.ofNullable(replicas.get(range)).flatMap(Replica::descriptor);
  }

  /// Returns all replicas except those that were merged into another range and are about to be
  /// destroyed.
  private Collection<Replica> present() {
    return replicas.values().stream()
        .filter(replica -> loop.absorptions().of(replica.range()).isEmpty())
        .toList();
  }

  /// While set, other stores hand no lease to this one. It still stands for election.
  public void declineLeases(boolean declines) {
    loop.declineLeases(declines);
  }

  /// Tries to transfer every lease held here to a node that `targets` accepts, within the budget.
  /// Returns the number of transfers attempted.
  public int handOverLeases(Duration budget, Predicate<NodeId> targets)
      throws InterruptedException {
    long until = services.clock().monotonicNanos() + budget.toNanos();
    // Half the budget is for waiting on busy ranges one by one, and half for the transfers.
    long latchesUntil = until - budget.toNanos() / 2;
    List<CompletableFuture<Boolean>> moves = new ArrayList<>();
    for (Replica replica : present()) {
      long left = Math.max(0, latchesUntil - services.clock().monotonicNanos());
      replica.handOver(Duration.ofNanos(left), targets).ifPresent(moves::add);
    }
    for (CompletableFuture<Boolean> move : moves) {
      long left = Math.max(0, until - services.clock().monotonicNanos());
      var _ = services.clock().await(move, Duration.ofNanos(left));
    }
    return moves.size();
  }

  /// Replicates the exact positions of the sequences that this store serves from memory.
  public void writeBackCounters(Duration budget) throws InterruptedException {
    Replica system = replicas.get(RangeId.SYSTEM);
    if (system != null) {
      system.writeBackCounters(budget);
    }
  }

  @Override
  public void close() {
    closed = true;
    checks.close();
    splits.close();
    upkeep.close();
    merges.close();
    strays.close();
    loop.close();
    log.close();
  }

  private final class Factory implements ReplicaFactory {
    @Override
    public RangeStateMachine open(ReplicaGroup group) {
      Replica replica = new Replica(services, configuration.replicas(), group, new Host());
      replicas.put(group.range(), replica);
      return replica.stateMachine();
    }

    @Override
    public boolean admits(RangeDescriptor descriptor, long replicaId, Optional<RangeId> absorbed) {
      boolean elsewhere =
          descriptor
              .replica(replicaId)
              .filter(replica -> !replica.node().equals(configuration.node()))
              .isPresent();
      return !elsewhere
          && replicas.values().stream()
              .flatMap(replica -> replica.descriptor().stream())
              .filter(present -> !present.id().equals(descriptor.id()))
              .filter(present -> !absorbed.equals(Optional.of(present.id())))
              .noneMatch(present -> present.span().overlaps(descriptor.span()));
    }
  }

  private final class Host implements ReplicaHost {
    @Override
    public List<RangeDescriptor> neighboursOf(RangeDescriptor range) {
      return descriptors().stream()
          .filter(other ->
              other.span().start().equals(range.span().end())
                  || other.span().end().equals(range.span().start()))
          .toList();
    }

    @Override
    public void splitting(RangeDescriptor right, WriteBatch into) {
      loop.reserved().reserve(right.span());
      right
          .replicaOn(configuration.node())
          .ifPresentOrElse(
              own -> RaftLoop.writeFirstState(right, own.replicaId(), into),
              // This replica was removed before the split and is about to learn that.
              () -> FirstState.deleteAll(right, into));
    }

    @Override
    public void split(RangeDescriptor left, RangeDescriptor right) {
      if (right.replicaOn(configuration.node()).isPresent()) {
        openRightSide(left, right);
      }
      loop.reserved().release(right.span());
    }

    private void openRightSide(RangeDescriptor left, RangeDescriptor right) {
      loop.activity().add(RaftActivity.Event.SPLIT);
      // The group starts voting and logging at once, and its log survives a power failure. Its
      // state must too: if two of three nodes lost it, no replica could lead and restore it.
      services.engine().flush();
      Optional<ReplicaGroup> group = loop.open(right.id());
      boolean leads = loop.group(left.id()).map(ReplicaGroup::isLeader).orElse(false);
      if (group.isPresent() && leads) {
        // The old range's leader campaigns at once, which saves the election timeout.
        group.get().campaign();
      }
      if (group.isEmpty()) {
        WriteBatch batch = new WriteBatch();
        FirstState.deleteAll(right, batch);
        services.engine().write(batch);
      }
    }

    @Override
    public void publish(Replica replica, List<RangeDescriptor> descriptors) {
      localRows.leads(replica);
      services
          .scheduler()
          .spawn(
              "publish " + replica.range(),
              () -> {
                try {
                  directory.publish(descriptors, () -> !closed && replica.group().isLeader());
                } catch (InterruptedException stop) {
                  Thread.currentThread().interrupt();
                }
              });
    }

    @Override
    public Optional<Replica> replicaOf(RangeId range) {
      return Optional.ofNullable(replicas.get(range));
    }

    @Override
    public Optional<RangeDescriptor> rightOf(RangeDescriptor range) {
      return descriptors().stream()
          .filter(other -> other.span().start().equals(range.span().end()))
          .findFirst();
    }

    @Override
    public void absorbing(RangeDescriptor right, WriteBatch into) {
      loop.absorptions().take(right, into);
    }

    @Override
    public void absorbed(RangeDescriptor right) {
      loop.activity().add(RaftActivity.Event.MERGE);
      loop.absorptions().finish(right.id());
    }

    @Override
    public void checkSize(Replica replica) {
      splits.consider(replica);
    }

    @Override
    public boolean isNearlyFull(Replica replica) {
      return splits.isNearlyFull(replica);
    }

    @Override
    public boolean isOverdueForSplit(Replica replica) {
      return splits.isOverdue(replica);
    }

    @Override
    public void destroyed(Replica replica) {
      replicas.remove(replica.range(), replica);
      localRows.destroyed(replica);
      replica.descriptor().ifPresent(range -> compactions.removed(range.span()));
    }

    @Override
    public void cleared(KeySpan span) {
      checks.cleared(span);
      compactions.cleared(span);
    }
  }
}
