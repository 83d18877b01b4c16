package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.Entry;
import io.massifdb.raft.HardState;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.LeaseTracker;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.replication.ReplicaFactory;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import io.massifdb.rangestore.wire.OutgoingFrames;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Drives all Raft groups of a store on one thread.
///
/// Messages, proposals, ticks and finished storage work arrive in the mailbox. Each turn takes them
/// all, steps the affected groups, and carries out their cores' output:
///
/// - one frame per node, on the channel RAFT;
/// - one submission to the log for all groups, with one sync, after which the log's thread sends
///   the responses;
/// - committed entries for the apply workers, which notify the proposers. A group uses one worker
///   at a time.
///
/// The loop never blocks. The log, the workers and snapshot transfers reply by posting to the
/// mailbox. A group's storage work runs in the order in which its core issued it.
///
/// Entries and votes are durable in the log before any message that depends on them is sent. The
/// effects of entries go to the engine with the applied index, unflushed, and after a restart each
/// group continues from the applied index that survived. For leases see [LeaseTracker] and
/// [GroupLease]. A restarted voter does not vote until its earlier promises must have expired.
public final class RaftLoop implements LeaseView, AutoCloseable {
  /// The log index that every replica of a new range starts from.
  public static final long FIRST_INDEX = 10;

  public static final long FIRST_TERM = 5;

  private final LoopSettings settings;
  private final LoopSeams seams;
  private final Engine engine;
  private final RaftLogStore log;
  private final ReplicaFactory replicas;
  private final StoreFailure failure;
  private final Mailbox mailbox = new Mailbox();
  private final RaftActivity activity = new RaftActivity();
  private final ConcurrentSkipListMap<RangeId, Group> groups = new ConcurrentSkipListMap<>();
  private final Map<RangeId, Long> leaving = new ConcurrentHashMap<>();
  private final Set<Group> leftovers = new CopyOnWriteArraySet<>();
  private final NavigableMap<RangeId, Group> awake = new TreeMap<>();
  private final ReservedSpans reserved = new ReservedSpans(this);
  private final LoopCalls calls = new LoopCalls(this);
  private final FollowerPace pace = new FollowerPace(this);
  private final Replay replay = new Replay(this);
  private final NodeLinks links = new NodeLinks(this);
  private final AtomicBoolean failed = new AtomicBoolean();
  private final Set<Group> dirty = new LinkedHashSet<>();
  private final OutgoingFrames frames;
  private final OutgoingFrames answers;
  private final Snapshots snapshots;
  private final LogTruncator keeper;
  private final LogIntake intake;
  private final StallDetector stalls;
  private volatile boolean declinesLeases;
  private final ApplyWorkers workers;
  private final GroupOpening opening;
  private final Absorptions absorptions;
  private List<RaftLogStore.Append> appends = new ArrayList<>();
  private @Nullable ApplyWorker flusher;
  private @Nullable ApplyWorker stager;
  private volatile @Nullable SnapshotReceiver receiver;
  private Scheduler.@Nullable Task task;
  private final AtomicInteger asleep = new AtomicInteger();
  private long ticks;
  private long lastStamp = LeaseTracker.NEVER;
  private volatile boolean closing;
  private volatile boolean neverPromised;
  private volatile Set<RangeId> paused = Set.of();
  private volatile DiskRoom room = DiskRoom.UNKNOWN;
  private final AtomicLong measurements = new AtomicLong();

  /// Creates a loop that runs after [#start]. The caller closes the engine and the log after the
  /// loop.
  public RaftLoop(
      LoopSettings settings,
      LoopSeams seams,
      Engine engine,
      RaftLogStore log,
      ReplicaFactory replicas,
      StoreFailure failure) {
    this.settings = settings;
    this.seams = seams;
    this.engine = engine;
    this.log = log;
    this.replicas = replicas;
    this.failure = failure;
    long incarnation = 1 | seams.random().split("incarnation").nextLong();
    this.stalls = new StallDetector(settings, seams.scheduler(), log.steps());
    this.workers = new ApplyWorkers(this, stalls);
    this.frames = new OutgoingFrames(seams.transport(), incarnation, this::takesNoLeases);
    this.answers = new OutgoingFrames(seams.transport(), incarnation, this::takesNoLeases);
    log.afterEachSync(answers::flush);
    this.snapshots =
        new Snapshots(this, seams.transport(), seams.random().split("transfers").nextLong());
    this.keeper = new LogTruncator(this);
    this.intake = new LogIntake(this);
    this.absorptions = new Absorptions(this, engine);
    this.opening = new GroupOpening(this, engine, log, replicas);
    IncomingFrames incoming = new IncomingFrames(this);
    seams
        .transport()
        .register(Transport.Channel.RAFT, (from, frame, _) -> incoming.take(from, frame));
    seams.transport().register(Transport.Channel.SNAPSHOT, this::snapshotCall);
  }

  /// Adds the Raft state of a new range's replica to `into`. The caller writes it with the range's
  /// own first state, at bootstrap or for the right side of a split, and then calls [#open].
  public static void writeFirstState(RangeDescriptor descriptor, long replicaId, WriteBatch into) {
    List<Long> voters = new ArrayList<>();
    List<Long> learners = new ArrayList<>();
    for (ReplicaDescriptor replica : descriptor.replicas()) {
      (replica.learner() ? learners : voters).add(replica.replicaId());
    }
    new AppliedState(replicaId, FIRST_INDEX, FIRST_TERM, ConfigurationState.of(voters, learners))
        .write(descriptor.id(), into);
  }

  public Absorptions absorptions() {
    return absorptions;
  }

  public ReservedSpans reserved() {
    return reserved;
  }

  /// Starts the threads and opens all groups that the engine knows. On a nearly full disk it blocks
  /// until the [Replay] has proved to fit.
  public void start() {
    workers.start();
    flusher = ApplyWorker.slow(this, "raft-flush");
    stager = ApplyWorker.slow(this, "raft-snapshots");
    receiver = new SnapshotReceiver(this, seams.disk(), stager);
    opening.openAll();
    replay.measure();
    task = seams.scheduler().spawnShortLoop("raft-loop", seams.scheduler().vital(this::run));
    scheduleTick();
    replay.finish();
  }

  /// Opens the group whose first state was just written to the engine. Empty when a replica with
  /// this or a higher id was destroyed on this store: then the range's data must be deleted again.
  public Optional<ReplicaGroup> open(RangeId range) {
    return opening.open(range);
  }

  /// Declares this the store's first run, so it may vote without waiting for earlier promises to
  /// expire.
  public void firstRun() {
    neverPromised = true;
  }

  /// Sets the ranges that ignore incoming entries and snapshots, as if those were lost.
  public void pause(Set<RangeId> ranges) {
    paused = Set.copyOf(ranges);
  }

  /// Keeps snapshots and the log within the room on the disk.
  public void fitTo(DiskRoom now) {
    room = now;
    measurements.incrementAndGet();
  }

  /// Counts the calls of [#fitTo]. A [#room] that is read afterwards is at least as recent.
  long measurements() {
    return measurements.get();
  }

  LogIntake intake() {
    return intake;
  }

  DiskRoom room() {
    return room;
  }

  boolean isPaused(RangeId range) {
    return paused.contains(range);
  }

  /// The ids of the replicas that have a log and wait for their state ([LostState]).
  public Map<RangeId, Long> withoutState() {
    Map<RangeId, Long> found = new TreeMap<>();
    for (GroupLog each : log.groups()) {
      if (present(each.range()) == null
          && each.lastIndex() > 0
          && each.replicaId() > highestRemovedReplica(each.range())) {
        found.put(each.range(), each.replicaId());
      }
    }
    return found;
  }

  /// Destroys the log of a replica without state that its range has removed.
  public void forgetWithoutState(RangeId range, long replicaId) {
    post(() -> {
      if (present(range) == null && !opening.lostState().isUnderWay(range)) {
        leaving.merge(range, replicaId, Math::max);
        log.destroy(range, replicaId, () -> {});
      }
    });
  }

  /// Whether a replica with that id was here and must not come back.
  public boolean wasDestroyed(RangeId range, long replicaId) {
    return replicaId <= highestRemovedReplica(range);
  }

  /// Returns the highest replica id that was removed from this store, or 0. Until its tombstone is
  /// durable, its log and state still exist and must not be used to revive it.
  long highestRemovedReplica(RangeId range) {
    return Math.max(log.destroyedReplica(range), leaving.getOrDefault(range, 0L));
  }

  void leaves(Group group) {
    leaving.merge(group.range(), group.replicaId(), Math::max);
    leftovers.add(group);
    forget(group);
  }

  /// Called once the engine holds nothing more of a group that has left.
  void isCleanedUp(Group group) {
    leftovers.remove(group);
  }

  /// Whether a group that has left, and whose worker may still write or delete data, matches.
  boolean anyLeftover(Predicate<Group> condition) {
    return leftovers.stream().anyMatch(condition);
  }

  /// Returns the range's group, or else one that has left and may still have data. Any thread.
  @Nullable Group presentOrLeftover(RangeId range) {
    Group group = present(range);
    return group != null
        ? group
        : leftovers.stream()
            .filter(it -> it.range().equals(range) && it.machine().descriptor().isPresent())
            .findFirst()
            .orElse(null);
  }

  /// Returns the ranges that have a group or a leftover with keys in the span. Any thread.
  List<RangeId> rangesIn(KeySpan span) {
    // A group joins the leftovers before it leaves the groups, so this order misses none.
    List<Group> all = new ArrayList<>(groups.values());
    all.addAll(leftovers);
    return all.stream()
        .flatMap(group -> group.machine().descriptor().stream())
        .filter(range -> range.span().overlaps(span))
        .map(RangeDescriptor::id)
        .distinct()
        .toList();
  }

  Group add(Group group) {
    groups.put(group.range(), group);
    post(() -> {
      // A message that was waiting in the mailbox may have put it to sleep already.
      if (present(group.range()) == group && !group.sleep().isAsleep()) {
        awake.put(group.range(), group);
        group.start();
      }
    });
    return group;
  }

  @Nullable Group present(RangeId range) {
    return groups.get(range);
  }

  public Optional<ReplicaGroup> group(RangeId range) {
    return Optional.ofNullable(groups.get(range)).map(Group::handle);
  }

  public List<ReplicaGroup> groups() {
    return groups.values().stream().<ReplicaGroup>map(Group::handle).toList();
  }

  @Override
  public OptionalLong leaseTerm(RangeId range) {
    Group group = groups.get(range);
    return group == null ? OptionalLong.empty() : group.handle().leaseTerm();
  }

  @Override
  public CompletableFuture<Boolean> confirmLeadership(RangeId range, long term) {
    Group group = groups.get(range);
    return group == null
        ? CompletableFuture.completedFuture(false)
        : group.handle().confirmLeadership(term);
  }

  /// Why this store cannot serve although the loop ticks; empty while it can. Any thread.
  public Optional<String> stall() {
    return Optional.ofNullable(stalls.cause());
  }

  /// While set, other stores treat this one as stalled when they choose a lease target. Any thread.
  public void declineLeases(boolean declines) {
    declinesLeases = declines;
  }

  private boolean takesNoLeases() {
    return declinesLeases || stalls.isStalled();
  }

  public RaftActivity activity() {
    return activity;
  }

  /// Any thread.
  public RaftStatus status() {
    return RaftStatus.of(groups.values(), sleepers(), log.bytes());
  }

  // The loop

  private void run() {
    try {
      for (List<Runnable> turn = mailbox.take(); !turn.isEmpty(); turn = mailbox.take()) {
        turn.forEach(Runnable::run);
        endTurn();
      }
    } catch (RuntimeException | Error e) {
      fail("the Raft loop failed: " + e.getMessage(), e);
    } finally {
      groups.values().forEach(Group::close);
    }
  }

  private void snapshotCall(NodeId from, byte[] payload, Transport.Reply reply) {
    SnapshotReceiver present = receiver;
    if (present == null) {
      reply.error("the store is starting");
    } else {
      present.handle(from, payload, reply);
    }
  }

  private void endTurn() {
    while (!dirty.isEmpty()) {
      List<Group> concerned = List.copyOf(dirty);
      dirty.clear();
      concerned.forEach(Group::drain);
    }
    frames.flush(); // sent first, because replication takes longer than the local log write
    if (!appends.isEmpty()) {
      log.append(appends);
      appends = new ArrayList<>();
    }
  }

  private void scheduleTick() {
    if (!closing) {
      var _ = seams.clock().schedule(settings.tick(), () -> post(this::tick));
    }
  }

  /// The next tick is scheduled from this one, so ticks do not bunch up after a pause.
  private void tick() {
    ticks++;
    List.copyOf(awake.values()).forEach(Group::tick);
    links.tick();
    keeper.tick();
    stalls.tick(ticks);
    if (stalls.isStalled() && ticks % settings.electionTicks() == 0) {
      eachGroup(group -> LeaseShedding.shed(this, group));
    }
    scheduleTick();
  }

  // For the groups

  boolean post(Runnable work) {
    return mailbox.post(work);
  }

  /// Posts work without waking the loop. It runs in the next turn, at the latest with the next
  /// tick.
  void postForLater(Runnable work) {
    mailbox.postForLater(work);
  }

  <T> T call(Supplier<T> work) {
    return calls.call(work);
  }

  void append(
      RangeId range,
      @Nullable HardState state,
      List<Entry> entries,
      boolean urgent,
      Runnable onDurable) {
    appends.add(new RaftLogStore.Append(range, state, entries, urgent, onDurable));
    for (Entry entry : entries) {
      keeper.appended(entry.sizeBytes());
    }
  }

  void dirty(Group group) {
    dirty.add(group);
  }

  private void forget(Group group) {
    groups.remove(group.range(), group);
    appends.removeIf(append -> append.range().equals(group.range()));
    awake.remove(group.range(), group);
    dirty.remove(group);
    snapshots.forget(group);
    intake.forget(group);
  }

  boolean anyGroup(Predicate<Group> condition) {
    return groups.values().stream().anyMatch(condition);
  }

  void eachGroup(Consumer<Group> action) {
    groups.values().forEach(action);
  }

  RangeStateMachine openMachine(ReplicaGroup group) {
    return replicas.open(group);
  }

  ApplyWorkers workers() {
    return workers;
  }

  void onFlusher(Runnable work) {
    if (flusher != null) {
      flusher.post(work);
    }
  }

  RandomSource randomOf(RangeId range, long replicaId) {
    return seams.random().split("raft-" + range + "-" + replicaId);
  }

  /// Whether promises from before a restart have expired. It counts ticks, which a clock jump
  /// cannot shorten.
  boolean promisesOver() {
    return neverPromised || ticks >= settings.electionTicks();
  }

  long nowNanos() {
    return seams.clock().monotonicNanos();
  }

  long ticks() {
    return ticks;
  }

  /// Returns the current time, made strictly increasing.
  long stamp() {
    lastStamp = Math.max(nowNanos(), lastStamp + 1);
    return lastStamp;
  }

  boolean isStalled() {
    return stalls.isStalled();
  }

  FollowerPace pace() {
    return pace;
  }

  NodeLinks links() {
    return links;
  }

  /// Resumes ticking a group that has woken.
  void awake(Group group) {
    asleep.decrementAndGet();
    awake.put(group.range(), group);
    dirty(group);
  }

  /// Stops ticking a group that has fallen asleep.
  void asleep(Group group) {
    asleep.incrementAndGet();
    awake.remove(group.range(), group);
  }

  Optional<GroupSleep> sleepOf(RangeId range) {
    return Optional.ofNullable(groups.get(range)).map(Group::sleep);
  }

  /// Returns the number of sleeping groups. Any thread.
  int sleepers() {
    return asleep.get();
  }

  boolean isAllAsleep() {
    return sleepers() == groups.size();
  }

  GroupOpening opening() {
    return opening;
  }

  LoopSeams seams() {
    return seams;
  }

  boolean hasFailed() {
    return failed.get();
  }

  LoopSettings settings() {
    return settings;
  }

  Engine engine() {
    return engine;
  }

  RaftLogStore log() {
    return log;
  }

  OutgoingFrames frames() {
    return frames;
  }

  /// Returns the frames for responses that follow a sync. Only the log's thread may use them.
  OutgoingFrames answers() {
    return answers;
  }

  Snapshots snapshots() {
    return snapshots;
  }

  /// Deletes a received snapshot that is no longer needed.
  void discard(StagedSnapshot staged) {
    SnapshotReceiver present = receiver;
    if (present != null) {
      present.discard(staged);
    }
  }

  Scheduler scheduler() {
    return seams.scheduler();
  }

  /// Stops the store with a fatal error. Only the first one is reported.
  void fail(String message, Throwable cause) {
    if (!failed.compareAndSet(false, true)) {
      return;
    }
    mailbox.close();
    calls.fail();
    failure.failed(replay.explain(message, cause), cause);
  }

  @Override
  public void close() {
    closing = true;
    mailbox.close();
    try {
      if (task != null) {
        task.join();
      }
      workers.close();
      if (flusher != null) {
        flusher.close();
      }
      if (stager != null) {
        stager.close();
      }
      snapshots.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
