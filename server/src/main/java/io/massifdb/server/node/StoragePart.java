package io.massifdb.server.node;

import io.massifdb.cluster.health.RuleDifferences;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.InitialRanges;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeCondition;
import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.rangecall.RangeCallServer;
import io.massifdb.cluster.rangecall.TransportRangeClient;
import io.massifdb.cluster.relay.RelayingTransport;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.ddl.definition.EarlierBehaviour;
import io.massifdb.ddl.gc.DroppedData;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.program.ScanProgramEvaluator;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.StoreConfiguration;
import io.massifdb.rangestore.StorePorts;
import io.massifdb.rangestore.StoreSeams;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.loop.StoreFailure;
import io.massifdb.server.metrics.DiskWatch;
import io.massifdb.server.placement.CatalogPlacements;
import io.massifdb.server.placement.CatalogRetention;
import io.massifdb.txnlayer.changes.ChangeReader;
import io.massifdb.txnlayer.coordinator.GatewayTransactions;
import io.massifdb.txnlayer.coordinator.SnapshotHandover;
import io.massifdb.txnlayer.coordinator.TransactionRegistry;
import io.massifdb.txnlayer.deadlock.DeadlockClient;
import io.massifdb.txnlayer.deadlock.DeadlockServer;
import io.massifdb.txnlayer.oracle.DrawCombiner;
import io.massifdb.txnlayer.oracle.EvictionTiming;
import io.massifdb.txnlayer.oracle.OracleClient;
import io.massifdb.txnlayer.oracle.OracleServer;
import io.massifdb.txnlayer.oracle.PoolMember;
import io.massifdb.txnlayer.oracle.PoolPlanner;
import io.massifdb.txnlayer.oracle.SpareIds;
import io.massifdb.txnlayer.oracle.VoterClocks;
import io.massifdb.txnlayer.peers.LockLosses;
import io.massifdb.txnlayer.peers.LockReclaim;
import io.massifdb.txnlayer.peers.NearestReplica;
import io.massifdb.txnlayer.peers.WatchedGateways;
import io.massifdb.txnlayer.routing.PeerWatch;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.snapshots.SnapshotClient;
import io.massifdb.txnlayer.snapshots.SnapshotServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The lowest part of a [Node]: its store, the way to all ranges with transactions over them, and
/// what the system range says of the catalog, the members and the format version.
final class StoragePart {
  final ClusterSettings clusterSettings = new ClusterSettings(KnownSettings.all());
  final NodeCondition condition = new NodeCondition();
  final NodeSeams seams;
  final RelayingTransport relay;
  final Admission admission;
  final Identity identity;
  final NodeAddresses addresses;
  final LocalRanges localRanges;
  final PeerWatch peers;
  final TransportRangeClient nodes;
  final RangeSender sender;
  final OracleServer oracleServer;
  final OracleClient oracle;
  final GatewayTransactions transactions;
  final CatalogStore catalog;
  final NodeRegistry registry;
  final ChangeReader changes;
  final Holds holds;
  final Store store;
  final CatalogPlacements placements;
  final DroppedData dropped;
  final DiskWatch diskWatch;
  final ClusterStatus status;
  final NodeDirectory directory;
  final ClusterVersion version;
  private final RangeCache ranges;
  private final SpareIds spareIds;
  private final VoterClocks clocks;
  private final DrawCombiner combiner;
  private final DeadlockServer deadlockServer;
  private final TransactionRegistry liveTransactions;
  private final SnapshotServer snapshotServer;
  private final SnapshotClient snapshots;

  StoragePart(
      NodeSeams given,
      Identity identity,
      NodeDescriptor self,
      NodeAddresses addresses,
      NodeSettings settings,
      Metrics metrics,
      StoreFailure failure)
      throws IOException {
    this.admission = new Admission(settings.admission(), given.clock(), given.scheduler());
    this.relay =
        new RelayingTransport(
            given.transport(), given.clock(), given.random().split("relay"), this::presentMembers);
    this.seams = given.through(relay).under(admission, metrics);
    this.identity = identity;
    this.addresses = addresses;
    Clock clock = seams.clock();
    Scheduler scheduler = seams.scheduler();
    clusterSettings.override(MemberSettings.DEAD_AFTER, settings.allocator().deadAfter());
    settings.overrides().forEach(it -> it.applyTo(clusterSettings));
    List<RangeDescriptor> first = InitialRanges.of(identity.founders());
    this.ranges = new RangeCache(first.getFirst());
    this.localRanges = new LocalRanges(ranges);
    Transport transport = seams.transport();
    this.peers = new PeerWatch(transport, clock);
    this.nodes =
        new TransportRangeClient(
            transport, localRanges, clock, seams.random().split("calls"), peers);
    this.sender =
        new RangeSender(
            self.id(),
            nodes,
            clock,
            scheduler,
            seams.random().split("sender"),
            ranges,
            new NearestReplica(self, addresses::locality, peers, clock));
    this.clocks = new VoterClocks(transport, clock, localRanges::systemVoters);
    EvictionTiming timing =
        EvictionTiming.of(settings.catalogLease(), settings.loop().lease()::length);
    this.oracleServer = new OracleServer(localRanges, sender, clock, clocks, scheduler, timing);
    this.combiner = new DrawCombiner(transport, clock, ranges);
    PoolMember member = new PoolMember(transport, clock, peers, combiner);
    this.oracle =
        new OracleClient(transport, clock, scheduler, ranges, oracleServer, timing, peers, member);
    this.deadlockServer = new DeadlockServer(localRanges, clock);
    this.liveTransactions = new TransactionRegistry();
    this.snapshotServer = new SnapshotServer(localRanges, clock, settings.snapshotLease());
    this.snapshots =
        new SnapshotClient(
            transport, clock, ranges, liveTransactions, snapshotServer, settings.snapshotLease());
    this.transactions =
        new GatewayTransactions(
            self.id(),
            sender,
            oracle,
            clock,
            scheduler,
            liveTransactions,
            new SnapshotHandover(snapshots, liveTransactions.statusSource(transport, clock)),
            settings.transactions(),
            feature -> version().isActive(feature));

    this.spareIds = new SpareIds(self.id(), oracle, sender, clock);
    transactions.useSpareIds(spareIds);
    DeadlockClient deadlocks = new DeadlockClient(transport, clock, ranges, deadlockServer);
    this.catalog =
        new CatalogStore(
            self.id(),
            transactions,
            oracle,
            sender,
            settings.catalogLease(),
            clock,
            scheduler,
            this::askCatalog,
            deadlocks,
            this::version);
    oracle.whenEvicted(catalog::evicted);
    this.registry =
        new NodeRegistry(
            catalog.entries(),
            addresses,
            self,
            identity.founders(),
            clock,
            new KnownClusterFile(seams.disk()),
            () -> ranges.system().descriptor());
    recall(self);
    this.changes = new ChangeReader(sender, transactions, clock, clusterSettings);
    this.holds = new Holds(sender, changes);
    this.store =
        Store.open(
            configuration(self.id(), settings),
            new StoreSeams(
                seams.engine(),
                seams.disk(),
                clock,
                seams.random().split("store"),
                scheduler,
                transport),
            new StorePorts(
                sender,
                nodes,
                oracle,
                deadlocks,
                new WatchedGateways(
                    liveTransactions.statusSource(transport, clock),
                    peers,
                    new LockReclaim(liveTransactions, transport, clock, addresses::all),
                    new LockLosses(sender)),
                new ScanProgramEvaluator(),
                snapshots,
                holds),
            failure);
    localRanges.set(store, transactions.withDelegatedCommits(store));
    this.placements = new CatalogPlacements(catalog::latest);
    store.keepBoundaries(placements::isBoundary);
    this.dropped =
        new DroppedData(
            transactions,
            sender,
            snapshots,
            holds,
            localRanges,
            clock,
            clusterSettings,
            StoreSettings.GC_TTL,
            settings.mvcc().gcInterval(),
            settings.catalogLease());
    CatalogRetention retention =
        new CatalogRetention(
            placements, catalog::latest, dropped::spans, clock, settings.mvcc().gcInterval());
    holds.retainBy(retention::current);
    this.diskWatch = new DiskWatch(seams.disk(), given.clock());
    this.status =
        new ClusterStatus(
            transport,
            clock,
            addresses,
            store::replicas,
            registry::standings,
            () -> store.stall().isPresent(),
            self,
            () -> condition.report(diskWatch.space().orElse(null)));
    this.directory =
        new NodeDirectory(
            identity.clusterId(),
            transport,
            clock,
            addresses,
            peers,
            registry::standings,
            () -> store.stall().isPresent());
    this.version =
        new ClusterVersion(
            self.id(),
            VersionRange.THIS_BUILD,
            catalog.entries(),
            new RegisteredMembers(registry, identity.founders(), status),
            reason -> failure.failed(reason, new IllegalStateException(reason)));
    clusterSettings.followVersion(version::active);
    version.findLeftoversWith(from ->
        from <= EarlierBehaviour.LAST_FORMAT
            ? EarlierBehaviour.ofCluster(catalog.latest())
            : List.of());
  }

  /// Restores the last known members and system range, since none of the founders may be left.
  private void recall(NodeDescriptor self) {
    KnownCluster known = registry.known();
    RuleDifferences.warnOfChange(self, known.members());
    addresses.setOwn(self);
    addresses.learn(known.members());
    RangeDescriptor systemRange = known.systemRange();
    if (systemRange != null) {
      ranges.insert(systemRange);
    }
  }

  private StoreConfiguration configuration(NodeId self, NodeSettings settings) {
    StoreConfiguration defaults = StoreConfiguration.defaults(self);
    return new StoreConfiguration(
        self,
        defaults.replicas().with(settings.recordTimeout(), settings.timestampCacheEntries()),
        settings.loop(),
        settings.log(),
        settings.rangeSplitBytes(),
        /* merges= */ true,
        settings.splitCheckInterval(),
        settings.mvcc(),
        settings.rows(),
        clusterSettings);
  }

  private List<NodeId> presentMembers() {
    Map<NodeId, NodeStanding> standings = registry.standings();
    return addresses.all().stream()
        .map(NodeDescriptor::id)
        .filter(node -> standings.get(node) != NodeStanding.RETIRED)
        .toList();
  }

  private ClusterVersion version() {
    return version;
  }

  private CompletableFuture<byte[]> askCatalog(NodeId node, byte[] message, Duration timeout) {
    return seams.transport().call(node, Channel.CATALOG, message, timeout);
  }

  /// Answers the calls of other nodes from now on.
  void serve() {
    Transport transport = seams.transport();
    Supplier<@Nullable NodeId> systemLeader =
        () -> store.leaderOf(RangeId.SYSTEM).orElseGet(this::systemLeaderElsewhere);
    new RangeCallServer(localRanges, admission, seams.clock(), seams.scheduler(), seams.tracer())
        .register(transport);
    PoolPlanner planner = new PoolPlanner(seams.clock(), clusterSettings, addresses::locality);
    transport.register(Channel.ORACLE, oracleServer.handler(systemLeader, planner, combiner));
    transport.register(Channel.WALL_CLOCK, clocks.handler());
    transport.register(Channel.WAITS, deadlockServer.handler(systemLeader));
    transport.register(Channel.PROTECTED_SNAPSHOTS, snapshotServer.handler(systemLeader));
    transport.register(Channel.TRANSACTION_STATUS, liveTransactions.handler());
    transport.register(Channel.STATUS, status.handler(directory));
    relay.serve();
  }

  private @Nullable NodeId systemLeaderElsewhere() {
    NodeId leader = ranges.system().leaseholder();
    return leader == null || leader.equals(identity.self()) ? null : leader;
  }

  void start() {
    store.start();
    store.bootstrap(InitialRanges.of(identity.founders()));
    store.descriptors().stream()
        .filter(range -> range.id().equals(RangeId.SYSTEM))
        .forEach(ranges::insert);
    registry.start(seams.scheduler());
    version.start(seams.scheduler(), seams.clock());
    snapshots.start(seams.scheduler());
    dropped.start(seams.scheduler());
    oracle.start();
    spareIds.start(seams.scheduler());
    catalog.start();
  }

  /// Admits no more work and ends the heartbeats. The parts above can still reach the store.
  void stop() {
    diskWatch.close();
    admission.close();
    registry.close();
    version.close();
    snapshots.close();
    spareIds.close();
    oracle.close();
  }

  void close() {
    dropped.close();
    catalog.close();
    store.close();
    relay.stop();
  }
}
