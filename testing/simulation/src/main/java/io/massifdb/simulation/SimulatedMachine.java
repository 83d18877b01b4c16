package io.massifdb.simulation;

import io.massifdb.cluster.membership.AddressExchange;
import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.MigrationGate;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.repair.Ballast;
import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.cluster.repair.Repairs;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.log.NoRoomToStart;
import io.massifdb.server.lifecycle.Readiness;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSeams;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.server.node.StartRoom;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.RecordingTracer;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.SimulatedTransport;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A machine with a disk and an engine that outlive the node running on it. Each [#start] begins a
/// new life over what the last [#crash] left: threads, timers, messages and connections of the old
/// life are void, unsynced bytes and unflushed batches may be lost.
final class SimulatedMachine {
  private static final long TRANSFER_MILLIS = 2_000;
  private static final long MERGE_MILLIS = 5_000;
  private static final long CHANGE_MILLIS = 5_000;

  private NodeDescriptor descriptor;
  private final RecordingTracer tracer;
  private final Identity identity;
  private final Timeline timeline;
  private final SimulatedNetwork network;
  private final SeededRandom random;
  private final InjectedBug bug;
  private final double clockRate;
  private final NodeSettings settings;
  private final SimulatedDisk disk = new SimulatedDisk();
  private final MemoryEngine engine = new MemoryEngine();
  private SimulatedDestinations destinations = new SimulatedDestinations();
  private List<SimulatedMachine> peers = List.of();
  private List<String> join = List.of();
  private Duration syncMax = Duration.ofNanos(100_000);
  private double stall;
  private Duration wallOffset = Duration.ZERO;
  private boolean diskFails;
  private final List<Repairs> repairs = new ArrayList<>();
  private final Probes probes = new Probes();
  private Metrics metrics = new Metrics();
  private @Nullable KeyRing ring;

  /// Null unless the disk is small.
  private @Nullable EngineFiles engineFiles;

  private long foreignBytes;
  private @Nullable SlowWorkers slowWorkers;
  private int lives;
  private @Nullable Life life;
  private @Nullable String brokenBecause;

  /// For each call of [#setStanding] that has not returned, the life that made it.
  private final List<Life> settingStandings = new ArrayList<>();

  /// From one start to the crash that ends it.
  private record Life(
      SimulatedScheduler scheduler,
      VirtualClock clock,
      SimulatedSqlPort sql,
      SimulatedPublishers publishers) {}

  SimulatedMachine(
      NodeDescriptor descriptor,
      Identity identity,
      Timeline timeline,
      SimulatedNetwork network,
      SeededRandom random,
      double clockRate,
      NodeSettings settings,
      InjectedBug bug) {
    this.descriptor = descriptor;
    this.tracer = new RecordingTracer(descriptor.id());
    this.identity = identity;
    this.timeline = timeline;
    this.network = network;
    this.random = random;
    this.clockRate = clockRate;
    this.settings = settings;
    this.bug = bug;
    if (bug == InjectedBug.LYING_SYNC) {
      disk.lieFromNow();
    }
  }

  NodeId id() {
    return descriptor.id();
  }

  Locality locality() {
    return descriptor.locality();
  }

  String rpcAddress() {
    return descriptor.rpcAddress();
  }

  /// Takes effect at the next start.
  void setRpcAddress(String address) {
    descriptor =
        new NodeDescriptor(
            id(),
            address,
            descriptor.sqlAddress(),
            descriptor.httpAddress(),
            descriptor.version(),
            locality());
  }

  /// Without a join list the node reaches the others by their numbers alone.
  void setJoin(List<String> addresses) {
    join = addresses;
  }

  boolean isRunning() {
    return life != null;
  }

  /// How long syncs take from now on.
  void setDisk(Duration newSyncMax, double newStall) {
    syncMax = newSyncMax;
    stall = newStall;
  }

  /// Encrypts the Raft log, snapshots and spill files. Before the first start.
  void encrypt() {
    ring = KeyRing.generate(random.split("keys"));
  }

  /// Gives the disk a size, which the engine shares, and the node its guard. Before the first
  /// start.
  void useSmallDisk(long capacityBytes) {
    EngineFiles files = new EngineFiles(disk);
    engineFiles = files;
    disk.limit(capacityBytes, () -> files.bytes() + foreignBytes);
  }

  /// Another program takes all of the small disk but so much, or gives back what it has.
  void leaveFree(long bytes) {
    foreignBytes = 0;
    foreignBytes = Math.max(0, freeBytes() - bytes);
  }

  long freeBytes() {
    return disk.space().orElseThrow().availableBytes();
  }

  long historyBytes() {
    return engine.approximateBytes(Family.HISTORY, Key.MIN.bytes(), Key.MAX.bytes());
  }

  /// Where the machine finds backups, from its next start on.
  void setDestinations(SimulatedDestinations storage) {
    destinations = storage;
  }

  /// The machines that this one's subscriptions connect to, from its next start on.
  void setPublishers(List<SimulatedMachine> machines) {
    peers = machines;
  }

  /// The SQL port of the present life, if the machine runs.
  @Nullable SimulatedSqlPort sql() {
    return life == null ? null : life.sql;
  }

  /// The clock on the wall jumps, and stays wrong.
  void setWallOffset(Duration offset) {
    wallOffset = offset;
    if (life != null) {
      life.clock.setWallOffset(offset);
    }
  }

  /// Writes and syncs fail from now on: the node has to stop by itself.
  void failDisk() {
    if (life != null) {
      diskFails = true;
      disk.failFromNow();
    }
  }

  /// The same for want of room: what fits into what was given to a file before goes on.
  void fillDisk() {
    if (life != null) {
      diskFails = true;
      disk.fillFromNow();
    }
  }

  /// A node whose disk failed is of no use any more.
  void recoverFromDiskFailure() {
    if (diskFails) {
      crash();
    }
  }

  /// How often this machine came up.
  int lives() {
    return lives;
  }

  /// Asks for another leader of a range, if this node leads it.
  void transfer(RangeDescriptor range, NodeId target) {
    Life running = life;
    Node node = running == null ? null : running.sql.node();
    if (running != null && node != null) {
      BatchRequest request =
          new BatchRequest(
              range.id(),
              range.epoch(),
              null,
              List.of(new Request.TransferLease(range.span().start(), target)),
              TRANSFER_MILLIS);
      running.scheduler.spawn("transfer", () -> node.store().execute(request));
    }
  }

  /// Asks for the merge of a range with its right neighbour, if this node leads it.
  void merge(RangeDescriptor range) {
    Life running = life;
    Node node = running == null ? null : running.sql.node();
    if (running != null && node != null) {
      BatchRequest request =
          new BatchRequest(
              range.id(),
              range.epoch(),
              null,
              List.of(new Request.Merge(range.span().start())),
              MERGE_MILLIS);
      running.scheduler.spawn("merge", () -> node.store().execute(request));
    }
  }

  /// Asks for other voters of a range, if this node leads it.
  void changeVoters(RangeDescriptor range, List<NodeId> present, List<NodeId> wanted) {
    Life running = life;
    Node node = running == null ? null : running.sql.node();
    if (running != null && node != null) {
      BatchRequest request =
          new BatchRequest(
              range.id(),
              range.epoch(),
              null,
              List.of(new Request.Upkeep.ChangeVoters(range.span().start(), present, wanted)),
              CHANGE_MILLIS);
      running.scheduler.spawn("change of voters", () -> node.store().execute(request));
    }
  }

  /// Tells the cluster what to make of a node; whether it hears that or not.
  void setStanding(NodeId concerned, NodeStanding standing) {
    Life running = life;
    Node node = running == null ? null : running.sql.node();
    if (running != null && node != null) {
      settingStandings.add(running);
      running.scheduler.spawn(
          "standing",
          () -> {
            try {
              node.setStanding(concerned, standing);
            } catch (RuntimeException _) {
              // The system range was not reached.
            }
            settingStandings.remove(running);
          });
    }
  }

  boolean isSettingAStanding() {
    return settingStandings.contains(life);
  }

  /// Returns the status of the running node's replicas.
  List<ReplicaStatus> replicas() {
    Node node = life == null ? null : life.sql.node();
    return node == null ? List.of() : node.store().replicas();
  }

  /// Returns the metrics of the latest life.
  Metrics metrics() {
    return metrics;
  }

  /// Returns the tracer, which outlives restarts.
  RecordingTracer tracer() {
    return tracer;
  }

  /// Returns the repairs of all incarnations that compared replicas.
  List<Repairs> repairs() {
    return repairs;
  }

  /// Adds what the engine, the row cache and the catalog have met in all lives.
  void countProbes(Probes into) {
    probes.counts().forEach(into::count);
    countOfThisLife(into);
  }

  private void countOfThisLife(Probes into) {
    Node node = life == null ? null : life.sql.node();
    if (node != null) {
      into.count(Probe.EVICTION, Math.toIntExact(node.catalog().timesEvicted()));
      into.count(Probe.MIRROR_LOADED, Math.toIntExact(node.mirrors().loads()));
      into.count(Probe.MIRROR_READ, Math.toIntExact(node.mirrors().hits()));
      into.count(Probe.DELTA_READ, Math.toIntExact(node.store().rowCacheDeltaReads()));
      into.count(Probe.DELTA_FOLDED, Math.toIntExact(node.store().rowCacheFolds()));
    }
  }

  Identity identity() {
    return identity;
  }

  SimulatedDisk disk() {
    return disk;
  }

  MemoryEngine engine() {
    return engine;
  }

  /// Why a node cannot go on, or which of its threads failed; null while all is well.
  @Nullable String trouble() {
    if (life != null && brokenBecause == null) {
      Throwable failure = life.scheduler.failure();
      if (failure != null) {
        brokenBecause = "a thread of " + descriptor.id() + " failed: " + Failures.text(failure);
      }
    }
    return diskFails ? null : brokenBecause;
  }

  /// Ends a node that cannot go on, as an operator does who has removed the cause.
  void crashAfterTrouble() {
    crash();
    brokenBecause = null;
  }

  /// Boots; with `initialise` the node also writes the cluster's first catalog.
  void start(boolean initialise) {
    lives++;
    String name = "n" + descriptor.id().value();
    SeededRandom lifeRandom = random.split("life " + lives);
    SimulatedScheduler scheduler = new SimulatedScheduler(timeline, name + "." + lives);
    VirtualClock clock = new VirtualClock(timeline, scheduler, clockRate);
    SimulatedSqlPort sql = new SimulatedSqlPort(timeline, scheduler, lifeRandom.split("sql"));
    clock.setWallOffset(wallOffset);
    SimulatedPublishers publishers =
        new SimulatedPublishers(timeline, clock, lifeRandom.split("publishers"), peers);
    Life started = new Life(scheduler, clock, sql, publishers);
    life = started;
    disk.beforeSync(new SyncTime(clock, lifeRandom.split("disk")));
    SimulatedTransport transport = network.join(descriptor.id(), scheduler, clock);
    Engine traced =
        new TracedEngine(
            engine,
            timeline,
            name,
            bug == InjectedBug.LOST_BATCH && descriptor.id().value() == 1,
            lifeRandom.split("engine"),
            probes,
            scheduler::preempt);
    NodeSeams seams =
        new NodeSeams(
                clock,
                lifeRandom.split("node"),
                scheduler,
                transport,
                EncryptedDisk.over(disk, ring),
                engineFiles == null ? traced : engineFiles.around(traced, clock),
                tracer)
            .with(destinations.through(clock, lifeRandom.split("destinations")))
            .with(publishers);
    scheduler.spawn("start", () -> run(started, seams, transport, initialise));
  }

  private void run(
      Life started, NodeSeams seams, SimulatedTransport transport, boolean initialise) {
    try {
      Ballast.releaseIfNeeded(disk);
      StartRoom.make(seams.disk(), settings.log());
      Node node = join.isEmpty() ? open(seams) : openWithExchange(seams, transport);
      Readiness readiness = new Readiness(node, () -> false, seams.clock(), lives > 1);
      node.start();
      if (node.settings().source(RepairSettings.CHECK_INTERVAL) != ClusterSettings.Source.DEFAULT) {
        repairs.add(node.repairs());
        node.repairs().start();
      } else if (engineFiles != null) {
        node.repairs().guardDisk();
      }
      if (initialise) {
        node.completeInitialisation("", "", "15");
      }
      node.awaitReady();
      node.awaitSettings();
      started.sql.serve(node);
      if (lives > 1) {
        readiness.catchUp(() -> {});
      }
    } catch (IOException | NoRoomToStart e) {
      brokenBecause = descriptor.id() + " cannot open its store: " + Failures.text(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Node open(NodeSeams seams) throws IOException {
    NodeAddresses addresses = new NodeAddresses();
    addresses.learn(identity.founders());
    return open(seams, descriptor, addresses);
  }

  /// Takes the steps of a node of production.
  private Node openWithExchange(NodeSeams seams, SimulatedTransport transport)
      throws IOException, InterruptedException {
    NodeAddresses addresses = new NodeAddresses();
    transport.routeBy(addresses::rpcAddress);
    AddressExchange exchange =
        new AddressExchange(
            transport,
            (address, _, payload, timeout) -> transport.probe(address, payload, timeout),
            addresses,
            disk,
            seams.clock(),
            join);
    Optional<MigrationGate> gate =
        MigrationGate.of(identity, disk, addresses, transport, seams.clock());
    ClusterReply migrated = new ClusterReply.Versions(StoreFormat.LEAST_WRITTEN, Map.of());
    transport.register(
        Channel.CLUSTER,
        (_, payload, reply) ->
            reply.ok(
                ClusterMessageCodec.encode(
                    ClusterMessageCodec.decodeRequest(payload) instanceof ClusterRequest.Exchange it
                        ? exchange.answer(it)
                        : gate.<ClusterReply>map(MigrationGate::versions).orElse(migrated))));
    exchange.prepare(identity, descriptor);
    NodeDescriptor self = exchange.claim(seams.random());
    if (gate.isPresent() && gate.get().await(() -> false)) {
      gate.get().pass();
    }
    Node node = open(seams, self, addresses);
    exchange.start(seams.scheduler(), node::standings, reason -> brokenBecause = reason);
    return node;
  }

  private Node open(NodeSeams seams, NodeDescriptor self, NodeAddresses addresses)
      throws IOException {
    metrics = new Metrics();
    return new Node(
        seams,
        identity,
        self,
        addresses,
        settings,
        metrics,
        (message, cause) ->
            brokenBecause =
                "the store of " + descriptor.id() + " stops: " + message + Failures.text(cause));
  }

  /// Power is gone.
  void crash() {
    Life ended = life;
    if (ended == null) {
      return;
    }
    countOfThisLife(probes);
    life = null;
    if (diskFails) {
      diskFails = false;
      brokenBecause = null;
    }
    ended.scheduler.kill();
    ended.sql.crash();
    ended.publishers.crash();
    SeededRandom lost = random.split("crash " + lives);
    disk.crash(lost);
    engine.crash(lost);
  }

  /// The process gets no processor until [#resume].
  void pause() {
    if (life != null) {
      life.scheduler.pause();
    }
  }

  void resume() {
    if (life != null) {
      life.scheduler.resume();
    }
  }

  /// Delays the workers of the present life, in place of an earlier such fault.
  void slowDown(SlowWorkers slow) {
    if (life != null) {
      slowWorkers = slow;
      life.scheduler.delay(slow::delayOf);
    }
  }

  /// Ends the fault, unless a later one has replaced it.
  void speedUp(SlowWorkers slow) {
    if (slow.equals(slowWorkers)) {
      speedUp();
    }
  }

  void speedUp() {
    if (life != null) {
      life.scheduler.endDelays();
    }
  }

  /// How long a sync takes: a crash may come in between.
  private final class SyncTime implements Runnable {
    private final VirtualClock clock;
    private final SeededRandom draws;

    SyncTime(VirtualClock clock, SeededRandom draws) {
      this.clock = clock;
      this.draws = draws;
    }

    @Override
    public void run() {
      Duration most = draws.chance(stall) ? Duration.ofSeconds(1) : syncMax;
      try {
        clock.sleep(Duration.ofNanos((long) (draws.nextDouble() * most.toNanos())));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
