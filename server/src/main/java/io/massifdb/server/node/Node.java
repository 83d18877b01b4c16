package io.massifdb.server.node;

import io.massifdb.backup.BackupCommands;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.Backups;
import io.massifdb.backup.restore.RestoreRunner;
import io.massifdb.backup.restore.RestoreServices;
import io.massifdb.backup.schedule.Schedules;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.changefeed.NodeStreams;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.changefeed.slot.SlotUpkeep;
import io.massifdb.changefeed.slot.Slots;
import io.massifdb.cluster.allocator.Allocator;
import io.massifdb.cluster.allocator.Surroundings;
import io.massifdb.cluster.health.HealthMonitor;
import io.massifdb.cluster.health.SqlProbe;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.ClusterService;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.InitialRanges;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeCondition;
import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.placement.Conformance;
import io.massifdb.cluster.rangecall.RangeCallServer;
import io.massifdb.cluster.rangecall.TransportRangeClient;
import io.massifdb.cluster.repair.RepairParts;
import io.massifdb.cluster.repair.Repairs;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.ddl.gc.DroppedData;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.FirstCatalog;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.flow.worker.FragmentFlow;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.program.ScanProgramEvaluator;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.StoreConfiguration;
import io.massifdb.rangestore.StorePorts;
import io.massifdb.rangestore.StoreSeams;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.loop.StoreFailure;
import io.massifdb.rangestore.mvcc.SpanCuts;
import io.massifdb.server.metrics.AdmissionMetrics;
import io.massifdb.server.metrics.DiskWatch;
import io.massifdb.server.metrics.EngineMetrics;
import io.massifdb.server.metrics.HealthMetrics;
import io.massifdb.server.metrics.JobMetrics;
import io.massifdb.server.metrics.RaftMetrics;
import io.massifdb.server.metrics.ReplicaMetrics;
import io.massifdb.server.placement.CatalogPlacements;
import io.massifdb.server.placement.PlacementMetrics;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.DefaultIsolation;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.notification.NotificationHub;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.sequence.RowIds;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.sqlengine.statement.ddl.job.IndexJobs;
import io.massifdb.sqlengine.statement.telemetry.Telemetry;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.sqlengine.transaction.usage.StatisticsCollection;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.txnlayer.changes.ChangeReader;
import io.massifdb.txnlayer.coordinator.GatewayTransactions;
import io.massifdb.txnlayer.coordinator.SnapshotHandover;
import io.massifdb.txnlayer.coordinator.TransactionRegistry;
import io.massifdb.txnlayer.deadlock.DeadlockClient;
import io.massifdb.txnlayer.deadlock.DeadlockServer;
import io.massifdb.txnlayer.oracle.DrawnTimestamps;
import io.massifdb.txnlayer.oracle.OracleClient;
import io.massifdb.txnlayer.oracle.OracleServer;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a cluster from storage to sessions, built by plain constructors:
 *
 * <pre>
 * sessions -> catalog store -> transactions -> range sender -> transport and own store
 *                                    ^                               |
 *                              oracle client <- oracle server <- lease of the system range
 * </pre>
 *
 * <p>Everything with an effect comes in through {@link NodeSeams}: the same class runs in
 * production and in simulation.
 */
public final class Node implements ClusterService, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final Duration READY_PAUSE = Duration.ofMillis(50);
  private static final String SETTINGS_CHANGED = "settings-changed";

  private final NodeSeams seams;
  private final Admission admission;
  private final Identity identity;
  private final RangeCache ranges;
  private final LocalRanges localRanges;
  private final RangeSender sender;
  private final OracleServer oracleServer;
  private final GatewayTransactions transactions;
  private final CatalogStore catalog;
  private final NodeRegistry registry;
  private final ClusterStatus status;
  private final NodeDirectory directory;
  private final ClusterVersion version;
  private final ClusterSettings clusterSettings = new ClusterSettings(KnownSettings.all());
  private final StoredSettings storedSettings;
  private final SnapshotClient snapshots;
  private final ChangeReader changes;
  private final Holds holds;
  private final DroppedData dropped;
  private final Store store;
  private final ClusterBackends backends;
  private final SqlServices services;
  private final StatisticsCollection statistics;
  private final IndexJobs indexJobs;
  private final SlotUpkeep slotUpkeep;
  private final Schedules schedules;
  private final StreamServices streams;
  private final BackupServices backups;
  private final RangeMoves moves;
  private final CatalogPlacements placements;
  private final Allocator allocator;
  private final HealthMonitor health;
  private final DiskWatch diskWatch;
  private final Repairs repairs;
  private final ClusterMetrics clusterMetrics;
  private final NodeCondition condition = new NodeCondition();
  private volatile boolean closed;

  /**
   * Opens what the seams hold; nothing runs before {@link #start}.
   *
   * @param addresses is kept up to date from the registry
   * @param failure the store cannot go on: the process should end
   */
  public Node(
      NodeSeams given,
      Identity identity,
      NodeDescriptor self,
      NodeAddresses addresses,
      NodeSettings settings,
      Metrics metrics,
      StoreFailure failure)
      throws IOException {
    this.admission = new Admission(settings.admission(), given.clock(), given.scheduler());
    this.seams = given.under(admission, metrics);
    this.identity = identity;
    clusterSettings.override(MemberSettings.DEAD_AFTER, settings.allocator().deadAfter());
    settings.overrides().forEach(it -> it.applyTo(clusterSettings));
    List<RangeDescriptor> first = InitialRanges.of(identity.founders());
    this.ranges = new RangeCache(first.getFirst());
    this.localRanges = new LocalRanges(ranges);
    Transport transport = seams.transport();
    PeerWatch peers = new PeerWatch(transport, seams.clock());
    TransportRangeClient nodes =
        new TransportRangeClient(
            transport, localRanges, seams.clock(), seams.random().split("calls"), peers);
    this.sender =
        new RangeSender(
            self.id(),
            nodes,
            seams.clock(),
            seams.scheduler(),
            seams.random().split("sender"),
            ranges,
            new NearestReplica(self, addresses::locality, peers, seams.clock()));
    VoterClocks clocks = new VoterClocks(transport, seams.clock(), localRanges::systemVoters);
    this.oracleServer =
        new OracleServer(localRanges, sender, seams.clock(), clocks, seams.scheduler());
    OracleClient oracle =
        new OracleClient(transport, seams.clock(), seams.scheduler(), ranges, oracleServer);
    DeadlockServer deadlockServer = new DeadlockServer(localRanges, seams.clock());
    TransactionRegistry liveTransactions = new TransactionRegistry();
    SnapshotServer snapshotServer =
        new SnapshotServer(localRanges, seams.clock(), settings.snapshotLease());
    this.snapshots =
        new SnapshotClient(
            transport,
            seams.clock(),
            ranges,
            liveTransactions,
            snapshotServer,
            settings.snapshotLease());
    GatewayTransactions own =
        new GatewayTransactions(
            self.id(),
            sender,
            oracle,
            seams.clock(),
            seams.scheduler(),
            liveTransactions,
            new SnapshotHandover(
                snapshots, liveTransactions.statusSource(transport, seams.clock())),
            settings.transactions());
    own.useFeaturesWhen(clusterSettings::isActive);
    this.transactions = own;
    DeadlockClient deadlocks = new DeadlockClient(transport, seams.clock(), ranges, deadlockServer);
    this.catalog =
        new CatalogStore(
            self.id(),
            transactions,
            sender,
            settings.catalogLease(),
            seams.clock(),
            seams.scheduler(),
            this::askCatalog,
            deadlocks,
            this::version);
    this.registry =
        new NodeRegistry(
            catalog.entries(),
            addresses,
            self,
            identity.founders(),
            seams.clock(),
            new KnownClusterFile(seams.disk()),
            () -> ranges.system().descriptor());
    recall(addresses);
    this.changes =
        new ChangeReader(
            sender, transactions, seams.clock(), clusterSettings, this::requireHistory);
    this.holds = new Holds(sender, changes, this::requireHistory);
    this.store =
        Store.open(
            configuration(self.id(), settings),
            new StoreSeams(
                seams.engine(),
                seams.disk(),
                seams.clock(),
                seams.random().split("store"),
                seams.scheduler(),
                transport),
            new StorePorts(
                sender,
                nodes,
                oracle,
                deadlocks,
                new WatchedGateways(
                    liveTransactions.statusSource(transport, seams.clock()),
                    peers,
                    new LockReclaim(
                        liveTransactions,
                        transport,
                        seams.clock(),
                        () ->
                            clusterSettings.isActive(FormatFeature.RECLAIMED_ROW_LOCKS)
                                ? addresses.all()
                                : List.of()),
                    new LockLosses(sender)),
                new ScanProgramEvaluator(),
                snapshots,
                holds),
            failure);
    localRanges.set(store);
    this.placements = new CatalogPlacements(catalog::latest);
    store.keepBorders(placements::isBorder);
    holds.retainBy(placements::retention);
    this.dropped =
        new DroppedData(
            transactions,
            sender,
            snapshots,
            holds,
            localRanges,
            seams.clock(),
            clusterSettings,
            StoreSettings.GC_TTL,
            settings.mvcc().gcInterval(),
            settings.catalogLease());
    this.diskWatch = new DiskWatch(seams.disk(), given.clock());
    this.status =
        new ClusterStatus(
            transport,
            seams.clock(),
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
            seams.clock(),
            addresses,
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
    this.storedSettings =
        new StoredSettings(catalog.entries(), clusterSettings, version, this::tellOfSettings);
    version.readThrough(storedSettings::reload);
    this.moves = new RangeMoves(sender, status::gather);
    this.allocator =
        new Allocator(
            settings.allocator(),
            status::gather,
            registry::standings,
            oracleServer::drawn,
            new Surroundings(
                placements::current,
                clusterSettings,
                addresses::hosts,
                settings.admission().slots(),
                placements::databaseOf),
            sender,
            localRanges,
            seams.clock(),
            seams.scheduler());
    directory.publishHomes(allocator::homes);
    this.backends =
        new ClusterBackends(
            transport,
            seams.clock(),
            seams.scheduler(),
            addresses,
            registry::standings,
            store::locks);
    backends
        .questions()
        .answer(
            SETTINGS_CHANGED,
            _ -> {
              var _ = storedSettings.reload();
              return new byte[0];
            });
    MemoryPool memory = new MemoryPool(settings.queryMemoryBytes());
    SpillSpace spill = SpillSpace.open(seams.disk(), SpillSpace.DEFAULT_LIMIT_BYTES);
    StatisticsStore tableStatistics = new StatisticsStore(catalog.entries());
    History history = new History(id(), transactions, catalog, holds, changes);
    this.streams =
        new StreamServices(
            transactions,
            catalog,
            history,
            new FeedServices(changes, memory, spill, clusterSettings, seams.clock()),
            new Slots(
                identity.clusterId(),
                catalog.entries(),
                holds,
                transactions,
                clusterSettings,
                seams.clock(),
                seams.scheduler()),
            new StatementPlanner(SystemTables.standard(), tableStatistics.forPlanner()),
            version);
    this.backups =
        new BackupServices(
            transactions,
            catalog,
            history,
            new Jobs(id(), transactions, localRanges, seams.clock(), seams.scheduler()),
            new Backups(
                transactions,
                catalog,
                seams.destinations(),
                clusterSettings,
                identity.clusterId(),
                seams.random().split("backups")),
            backends,
            clusterSettings,
            storedSettings,
            seams.clock());
    this.services = services(metrics, settings, addresses, tableStatistics, memory, spill);
    this.statistics =
        new StatisticsCollection(
            catalog,
            services.planner(),
            services.plans(),
            tableStatistics,
            services.sampler(),
            services.usage(),
            seams.clock());
    this.slotUpkeep = new SlotUpkeep(streams.slots(), catalog::latest, localRanges);
    this.indexJobs =
        new IndexJobs(
            transactions, catalog, services.planner(), memory, spill, seams.clock(), localRanges);
    RangePull pull =
        new RangePull(
            self.id(), sender, condition, status::gather, seams.random().split("restore"));
    services
        .jobs()
        .register(
            JobKind.RESTORE,
            new RestoreRunner(
                backups,
                new RestoreServices(
                    services.ranges(),
                    pull,
                    admission,
                    memory,
                    spill,
                    services.sequences(),
                    services.planner(),
                    services.sampler(),
                    tableStatistics,
                    services.usage()),
                seams.scheduler(),
                self.id()));
    this.schedules = new Schedules(backups, localRanges, seams.scheduler());
    backups.backups().serve(backups, self.id(), localRanges, seams.scheduler());
    this.health =
        new HealthMonitor(
            seams.clock(),
            self.id(),
            peers,
            store,
            new SqlProbe(sender, oracle),
            addresses,
            registry::standings,
            admission::load,
            Placement.DEFAULT.replicas(),
            placements::currentOrDefault);
    Supplier<@Nullable NodeId> systemLeader =
        () -> store.leaderOf(RangeId.SYSTEM).orElseGet(this::systemLeaderElsewhere);
    this.clusterMetrics = new ClusterMetrics(backends.questions(), metrics);
    this.repairs =
        new Repairs(
            new RepairParts(
                seams.clock(),
                seams.random(),
                seams.scheduler(),
                transport,
                seams.disk(),
                store,
                sender,
                clusterSettings,
                addresses,
                condition,
                status::gather,
                health,
                () -> IdleHolds.revoke(holds, status::gather, dropped.hurry())));
    metrics.source(repairs);
    metrics.source(diskWatch);
    metrics.source(slotUpkeep);
    metrics.source(new JobMetrics(services.jobs().counts()));
    metrics.source(new AdmissionMetrics(admission));
    metrics.source(new HealthMetrics(self.id(), health, store, placements));
    metrics.source(
        new PlacementMetrics(
            store,
            () ->
                new Conformance(
                    placements.currentOrDefault(), addresses.all(), registry.standings())));
    metrics.source(new ReplicaMetrics(store));
    metrics.source(new RaftMetrics(store, metrics));
    metrics.source(new EngineMetrics(seams.engine()));
    metrics.counter(
        "massif_range_requests_total",
        "Batches sent to ranges, here or elsewhere",
        nodes::requests);
    metrics.counter(
        "massif_oracle_draws_total",
        "Timestamps asked of this node's oracle",
        () -> {
          DrawnTimestamps drawn = oracleServer.drawn();
          return drawn.here() + drawn.elsewhere().values().stream().mapToLong(it -> it).sum();
        });
    new RangeCallServer(localRanges, admission, seams.clock(), seams.scheduler(), seams.tracer())
        .register(transport);
    transport.register(Channel.ORACLE, oracleServer.handler(systemLeader));
    transport.register(Channel.WALL_CLOCK, clocks.handler());
    transport.register(Channel.WAITS, deadlockServer.handler(systemLeader));
    transport.register(Channel.PROTECTED_SNAPSHOTS, snapshotServer.handler(systemLeader));
    transport.register(Channel.TRANSACTION_STATUS, liveTransactions.handler());
    transport.register(Channel.STATUS, status.handler(directory));
    transport.register(Channel.BACKENDS, backends.handler());
    transport.register(Channel.FLOW, services.flows().handler());
    transport.register(Channel.CATALOG, this::serveCatalog);
    transport.register(Channel.NOTIFICATIONS, (_, _, _) -> services.notifications().look());
  }

  /** Where the cluster was when this node last looked: none of the founders may be left. */
  private void recall(NodeAddresses addresses) {
    KnownCluster known = registry.known();
    addresses.learn(known.members());
    RangeDescriptor systemRange = known.systemRange();
    if (systemRange != null) {
      ranges.insert(systemRange);
    }
  }

  private @Nullable NodeId systemLeaderElsewhere() {
    NodeId leader = ranges.system().leaseholder();
    return leader == null || leader.equals(id()) ? null : leader;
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

  private SqlServices services(
      Metrics metrics,
      NodeSettings settings,
      NodeAddresses addresses,
      StatisticsStore statistics,
      MemoryPool memory,
      SpillSpace spill) {
    PlanCache plans = new PlanCache(metrics);
    NodeUsage usage =
        new NodeUsage(
            seams.transport().self(), backends.questions(), catalog, statistics, seams.clock());
    return new SqlServices(
        transactions,
        catalog,
        streams.history(),
        new NodeStreams(streams),
        backups.jobs(),
        new BackupCommands(backups),
        streams.planner(),
        plans,
        statistics,
        new TableSampler(transactions, memory, spill, seams.random().split("statistics")),
        usage,
        new RowIds(catalog.entries()),
        new SequenceStore(catalog.entries()),
        new NotificationHub(
            transactions, seams.clock(), seams.scheduler(), this::tellOfNotifications),
        backends,
        new RangeBorders(sender, status::gather),
        new NodeSystemState(this, new RelationSizes(sender), seams.clock().wallMillis() * 1000),
        metrics,
        memory,
        spill,
        new Flows(
            seams.transport(),
            seams.clock(),
            seams.scheduler(),
            admission,
            transactions,
            FragmentFlow.factory(memory, spill, usage.tables()),
            () -> version.isActive(FormatFeature.SHUFFLES) ? addresses.hosts() : 0,
            span -> SpanCuts.of(seams.engine(), span, Flows.PIECE_BYTES),
            seams.tracer()),
        admission,
        new Telemetry(seams.tracer(), settings.slowStatementMillis()),
        version,
        clusterSettings,
        storedSettings,
        seams.clock(),
        seams.random().split("sql"));
  }

  // ---- life

  /** Starts replicas and background work; returns at once. */
  public void start() {
    store.start();
    store.bootstrap(InitialRanges.of(identity.founders()));
    store.descriptors().stream()
        .filter(range -> range.id().equals(RangeId.SYSTEM))
        .forEach(ranges::insert);
    registry.start(seams.scheduler());
    version.start(seams.scheduler(), seams.clock());
    snapshots.start(seams.scheduler());
    dropped.start(seams.scheduler());
    catalog.start();
    statistics.start(seams.scheduler());
    indexJobs.start(seams.scheduler());
    services.jobs().startAdopting();
    schedules.start();
    allocator.start();
    health.start(seams.scheduler());
    slotUpkeep.start(seams.scheduler());
  }

  /** The wall clock is right, however long ago the last timestamp was issued. */
  public void acceptClock() {
    oracleServer.confirmClock(seams.clock().wallMillis());
  }

  /** Tells drivers, other stores and the allocator whether to keep away from this node. */
  public void drain(boolean draining) {
    directory.drain(draining);
    condition.setDraining(draining);
    store.declineLeases(draining);
  }

  /** False once the node knows that its transactions cannot end. */
  public boolean hasMajority() {
    return !directory.isCutOff() && health.trouble().isEmpty();
  }

  /** Whether transactions that have ended here still have intents to resolve. */
  public boolean isCleaningUp() {
    return transactions.cleanupsRunning() > 0;
  }

  /**
   * Blocks until statements can be served: the system range is led and the first catalog is there.
   */
  public void awaitReady() throws InterruptedException {
    while (!catalog.isInitialised() && !closed) {
      seams.clock().sleep(READY_PAUSE);
    }
    health.markReady();
  }

  /** Reads the active version and the cluster settings, unless it has. Blocks, and may fail. */
  public void readSettings() {
    if (!clusterSettings.isLoaded() || !version.isActive(FormatFeature.newest())) {
      var _ = version.refresh();
    }
  }

  /** Blocks until {@link #readSettings} has worked. */
  public void awaitSettings() throws InterruptedException {
    while (!closed) {
      try {
        readSettings();
        return;
      } catch (RuntimeException e) {
        LOG.debug("cluster settings not read yet", e);
        seams.clock().sleep(READY_PAUSE);
      }
    }
  }

  /** Stops serving; what is durable stays. */
  @Override
  public void close() {
    closed = true;
    health.close();
    repairs.close();
    diskWatch.close();
    admission.close();
    registry.close();
    version.close();
    snapshots.close();
    statistics.close();
    indexJobs.close();
    slotUpkeep.close();
    schedules.close();
    services.jobs().close();
    services.notifications().close();
    services.flows().close();
    allocator.close();
    dropped.close();
    catalog.close();
    store.close();
  }

  // ---- what it offers

  public StreamServices streams() {
    return streams;
  }

  public BackupServices backups() {
    return backups;
  }

  public SqlServices services() {
    return services;
  }

  public NodeId id() {
    return identity.self();
  }

  public Identity identity() {
    return identity;
  }

  /** Gates what older members would not understand. */
  public ClusterVersion version() {
    return version;
  }

  @Override
  public ClusterReply.Versions versions() {
    return new ClusterReply.Versions(version.active(), version.published());
  }

  public ClusterSettings settings() {
    return clusterSettings;
  }

  public StoredSettings storedSettings() {
    return storedSettings;
  }

  @Override
  public ClusterReply finalizeUpgrade() {
    try {
      version.finalizeUpgrade();
      return versions();
    } catch (SqlException e) {
      return new ClusterReply.Refused(e.message() + (e.hint() == null ? "" : ". " + e.hint()));
    }
  }

  public NodeDirectory directory() {
    return directory;
  }

  public Admission admission() {
    return admission;
  }

  public HealthMonitor health() {
    return health;
  }

  public RelationSizes sizes() {
    return new RelationSizes(sender);
  }

  /** What the allocator is told of this node. */
  public NodeCondition condition() {
    return condition;
  }

  public DroppedData droppedData() {
    return dropped;
  }

  public Repairs repairs() {
    return repairs;
  }

  @Override
  public ClusterReply checkRange(long range, @Nullable NodeId trusted) throws InterruptedException {
    return repairs.check(range, trusted);
  }

  public CatalogPlacements placements() {
    return placements;
  }

  public DiskWatch diskWatch() {
    return diskWatch;
  }

  public ClusterMetrics clusterMetrics() {
    return clusterMetrics;
  }

  public Destinations destinations() {
    return seams.destinations();
  }

  public Store store() {
    return store;
  }

  @Override
  public Optional<NodeDescriptor> admit(NodeDescriptor candidate, Predicate<String> isFresh) {
    return registry.admit(candidate, isFresh);
  }

  private void requireHistory() {
    version.require(FormatFeature.HISTORY, "reading and holding history");
  }

  @Override
  public String defaultIsolation() {
    return clusterSettings.get(DefaultIsolation.SETTING);
  }

  @Override
  public void completeInitialisation(String password, String defaultIsolation) {
    // Checked here, since the loop below would repeat a refusal for ever.
    String level = defaultIsolation.isEmpty() ? null : DefaultIsolation.ofOption(defaultIsolation);
    // No session opens before the first catalog, so none begins at another level.
    Runnable beforeCatalog =
        () -> {
          version.activateNewest();
          if (level != null) {
            storedSettings.set(DefaultIsolation.SETTING.name(), level);
          }
        };
    String verifier = null;
    if (!password.isEmpty()) {
      byte[] salt = new byte[Passwords.SALT_BYTES];
      seams.random().nextBytes(salt);
      verifier = Passwords.verifier(password, salt);
    }
    while (!catalog.isInitialised()) {
      try {
        FirstCatalog.write(catalog, transactions, verifier, beforeCatalog);
      } catch (RuntimeException e) {
        LOG.debug("first catalog not written yet", e);
        if (closed) {
          return;
        }
      }
      try {
        seams.clock().sleep(READY_PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  @Override
  public boolean isInitialised() {
    return catalog.isInitialised();
  }

  @Override
  public boolean isSuperuserPassword(String password) {
    String stored = catalog.latest().role("massif").map(RoleDescriptor::scramVerifier).orElse(null);
    return password.equals(stored) || Passwords.matches(stored, "massif", password);
  }

  @Override
  public KnownCluster known() {
    return registry.known();
  }

  @Override
  public ClusterReply setStanding(NodeId node, NodeStanding standing) {
    registry.setStanding(node, standing);
    return new ClusterReply.Done();
  }

  @Override
  public ClusterReply moveReplica(long range, NodeId from, NodeId to) {
    return moves.moveReplica(range, from, to);
  }

  @Override
  public ClusterReply moveLease(long range, NodeId to) {
    return moves.moveLease(range, to);
  }

  @Override
  public StatusReport status() {
    return status.gather();
  }

  // ---- served channels

  private CompletableFuture<byte[]> askCatalog(NodeId node, byte[] message, Duration timeout) {
    return seams.transport().call(node, Channel.CATALOG, message, timeout);
  }

  /** Waits a second at most; a node that misses it reads the values within five. */
  private void tellOfSettings() {
    var _ =
        backends
            .questions()
            .askOthers(SETTINGS_CHANGED, new byte[0], Duration.ofSeconds(1), _ -> false);
  }

  /** Others look by themselves before long, should this be lost. */
  private void tellOfNotifications() {
    for (NodeDescriptor member : registry.known().members()) {
      if (!member.id().equals(id())) {
        seams.transport().send(member.id(), Channel.NOTIFICATIONS, new byte[0]);
      }
    }
  }

  private void serveCatalog(NodeId from, byte[] payload, Transport.Reply reply) {
    seams
        .scheduler()
        .spawn(
            "catalog-change",
            () -> {
              try {
                reply.ok(catalog.serve(payload));
              } catch (RuntimeException e) {
                reply.error(String.valueOf(e.getMessage()));
              }
            });
  }
}
