package io.massifdb.server.node;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.cluster.health.HealthMonitor;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.ClusterService;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeCondition;
import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.relay.Detour;
import io.massifdb.cluster.repair.Repairs;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.gc.DroppedData;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.InitialCatalog;
import io.massifdb.execution.flow.Flows;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.loop.StoreFailure;
import io.massifdb.server.metrics.BackupMetrics;
import io.massifdb.server.metrics.DiskWatch;
import io.massifdb.server.metrics.Polled;
import io.massifdb.server.metrics.SlotCounts;
import io.massifdb.server.placement.CatalogPlacements;
import io.massifdb.server.placement.Leaseholders;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.DefaultIsolation;
import io.massifdb.sqlengine.state.localreads.NodeMirrors;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.ttl.RowTtls;
import io.massifdb.systemcatalog.state.TtlStatus;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A member of a cluster from storage to sessions, built by plain constructors:
///
/// ```
/// sessions -> catalog store -> transactions -> range sender -> transport and own store
///                                    ^                               |
///                              oracle client <- oracle server <- lease of the system range
/// ```
///
/// It consists of [StoragePart], [ClusterPart], [SqlPart] and [HealthPart], each built on those
/// before it. The order in which they are built, started and closed decides which run a seed of the
/// simulation gives.
///
/// Everything with an effect comes in through [NodeSeams]: the same class runs in production and in
/// simulation.
public final class Node implements ClusterService, AutoCloseable {
  /// The other replicas may have stopped already, and then a stop takes so much longer.
  private static final Duration WRITE_BACK_BUDGET = Duration.ofMillis(500);

  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final Backoff STARTING = Backoff.constant("start-up", Duration.ofMillis(50));

  private final StoragePart storage;
  private final ClusterPart cluster;
  private final SqlPart sql;
  private final HealthPart health;
  private volatile boolean closed;

  /// Opens what the seams hold; nothing runs before [#start].
  ///
  /// @param addresses is kept up to date from the registry
  /// @param failure the store cannot go on: the process should end
  public Node(
      NodeSeams seams,
      Identity identity,
      NodeDescriptor self,
      NodeAddresses addresses,
      NodeSettings settings,
      Metrics metrics,
      StoreFailure failure)
      throws IOException {
    this.storage = new StoragePart(seams, identity, self, addresses, settings, metrics, failure);
    this.cluster = new ClusterPart(storage, settings);
    this.sql = new SqlPart(this, storage, cluster, settings, metrics);
    this.health = new HealthPart(storage, cluster, sql, metrics);
    storage.serve();
    cluster.serve();
    sql.serve();
  }

  // ---- lifecycle

  /// Starts replicas and background work; returns at once.
  public void start() {
    health.repairs.measureDisk();
    storage.start();
    storage.version.afterFinalizing(() -> CatalogMigration.recordZoneRules(this));
    sql.start();
    cluster.start();
    health.start();
    sql.startSlotUpkeep();
  }

  /// Declares the wall clock correct, however long ago the last timestamp was issued.
  public void acceptClock() {
    storage.oracleServer.confirmClock(storage.seams.clock().wallMillis());
  }

  /// Tells drivers, other stores and the allocator whether to keep away from this node.
  public void drain(boolean draining) {
    storage.directory.drain(draining);
    storage.condition.setDraining(draining);
    storage.store.declineLeases(draining);
  }

  /// Tells the allocator and draining nodes whether to spare this node their leases for now.
  public void setStart(NodeReport.Start start) {
    storage.condition.setStart(start);
    storage.directory.setCold(start != NodeReport.Start.DONE);
  }

  /// False once the node knows that its transactions cannot end.
  public boolean hasMajority() {
    return !storage.directory.isCutOff() && health.monitor.trouble().isEmpty();
  }

  /// Whether transactions that have ended here still have intents to resolve.
  public boolean isCleaningUp() {
    return storage.transactions.cleanupsRunning() > 0;
  }

  /// Blocks until statements can be served: the system range is led and the first catalog is there.
  public void awaitReady() throws InterruptedException {
    STARTING.await(storage.seams.clock(), () -> storage.catalog.isInitialised() || closed);
    markReady();
  }

  /// Also logs what an upgrade has left to the operator, since this node serves by the new rules.
  public void markReady() {
    if (isInitialised()) {
      storage.version.leftovers().forEach(it -> LOG.warn("after the upgrade, {}", it));
    }
    health.monitor.markReady();
  }

  /// Reads the active version and the cluster settings if necessary. Blocks, and may fail.
  public void readSettings() {
    if (!storage.clusterSettings.isLoaded() || !storage.version.isActive(FormatFeature.newest())) {
      var _ = storage.version.refresh();
    }
  }

  /// Blocks until [#readSettings] has worked.
  public void awaitSettings() throws InterruptedException {
    while (!closed) {
      try {
        readSettings();
        return;
      } catch (RuntimeException e) {
        LOG.debug("cluster settings not read yet", e);
        STARTING.pause(storage.seams.clock());
      }
    }
  }

  @Override
  public void close() {
    close(false);
  }

  /// As [#close], after a drain. The node gives its catalog lease back, so that no schema change
  /// waits for that to expire while it holds its tables.
  public void leave() {
    writeBackSequences();
    close(hasMajority());
  }

  /// Stores the exact positions of sequences, once the sessions have ended. A lease that has
  /// nowhere to go would otherwise leave a gap in each, as a crash does.
  public void writeBackSequences() {
    try {
      storage.store.writeBackCounters(WRITE_BACK_BUDGET);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void close(boolean givesLeaseBack) {
    closed = true;
    health.close();
    storage.stop();
    sql.close();
    cluster.close();
    if (givesLeaseBack) {
      storage.catalog.giveLeaseBack();
    }
    storage.close();
  }

  // ---- services

  public StreamServices streams() {
    return sql.streams;
  }

  public BackupServices backups() {
    return sql.backups;
  }

  public RowTtls ttls() {
    return sql.ttls;
  }

  public SqlServices services() {
    return sql.services;
  }

  public CatalogStore catalog() {
    return storage.catalog;
  }

  public TransactionCoordinator transactions() {
    return storage.transactions;
  }

  public ClusterBackends backends() {
    return sql.services.backends();
  }

  public NodeMirrors mirrors() {
    return sql.mirrors;
  }

  public Flows flows() {
    return sql.services.flows();
  }

  public NodeId id() {
    return storage.identity.self();
  }

  public Identity identity() {
    return storage.identity;
  }

  /// Gates what older members would not understand.
  public ClusterVersion version() {
    return storage.version;
  }

  @Override
  public ClusterReply.Versions versions() {
    return new ClusterReply.Versions(storage.version.active(), storage.version.published());
  }

  public ClusterSettings settings() {
    return storage.clusterSettings;
  }

  public StoredSettings storedSettings() {
    return cluster.storedSettings;
  }

  @Override
  public ClusterReply finalizeUpgrade() {
    try {
      List<String> leftovers = storage.version.leftovers();
      storage.version.finalizeUpgrade();
      return new ClusterReply.Versions(
          storage.version.active(), storage.version.published(), leftovers);
    } catch (SqlException e) {
      return new ClusterReply.Refused(e.message() + (e.hint() == null ? "" : ". " + e.hint()));
    }
  }

  public NodeDirectory directory() {
    return storage.directory;
  }

  /// The members that this node reaches through a third one.
  public List<Detour> detours() {
    return storage.relay.detours();
  }

  /// The standings of the members as this node read them last.
  public Map<NodeId, NodeStanding> standings() {
    return storage.registry.standings();
  }

  /// What `/health` reports of a node that serves all the same.
  public List<String> warnings() {
    return Stream.concat(
            health.repairs.warnings().stream(), health.monitor.rules().warnings().stream())
        .toList();
  }

  public HealthMonitor health() {
    return health.monitor;
  }

  public BackupMetrics backupMetrics() {
    return health.backups;
  }

  public Polled<List<TtlStatus>> ttlStatuses() {
    return health.ttls;
  }

  public Polled<SlotCounts> slotCounts() {
    return health.slots;
  }

  public RelationSizes sizes() {
    return new RelationSizes(storage.sender);
  }

  Leaseholders leaseholders() {
    return new Leaseholders(storage.sender, storage.addresses::all);
  }

  public NodeCondition condition() {
    return storage.condition;
  }

  public DroppedData droppedData() {
    return storage.dropped;
  }

  public Repairs repairs() {
    return health.repairs;
  }

  @Override
  public ClusterReply checkRange(long range, @Nullable NodeId trusted) throws InterruptedException {
    return health.repairs.check(range, trusted);
  }

  public CatalogPlacements placements() {
    return storage.placements;
  }

  public DiskWatch diskWatch() {
    return storage.diskWatch;
  }

  public ClusterMetrics clusterMetrics() {
    return health.clusterMetrics;
  }

  public Destinations destinations() {
    return storage.seams.destinations();
  }

  public Store store() {
    return storage.store;
  }

  @Override
  public Optional<NodeDescriptor> admit(NodeDescriptor candidate, Predicate<String> isFresh) {
    return storage.registry.admit(candidate, isFresh);
  }

  @Override
  public String defaultIsolation() {
    return storage.clusterSettings.get(DefaultIsolation.SETTING);
  }

  @Override
  public String postgresVersion() {
    return storage.catalog.latest().postgresVersion().toString();
  }

  @Override
  public void completeInitialisation(
      String password, String defaultIsolation, String postgresVersion) {
    // Checked here, since the loop below would repeat a refusal for ever.
    String level = defaultIsolation.isEmpty() ? null : DefaultIsolation.ofOption(defaultIsolation);
    PostgresVersion version =
        postgresVersion.isEmpty()
            ? PostgresVersion.DEFAULT
            : PostgresVersion.parse(postgresVersion);
    // No session opens before the first catalog, so none begins at another level.
    Runnable beforeCatalog =
        () -> {
          storage.version.activateNewest();
          if (level != null) {
            cluster.storedSettings.set(DefaultIsolation.SETTING.name(), level);
          }
        };
    String verifier = null;
    if (!password.isEmpty()) {
      byte[] salt = new byte[Passwords.SALT_BYTES];
      storage.seams.random().nextBytes(salt);
      verifier = Passwords.verifier(password, salt);
    }
    while (!storage.catalog.isInitialised()) {
      try {
        InitialCatalog.write(
            storage.catalog, storage.transactions, verifier, version, beforeCatalog);
      } catch (RuntimeException e) {
        LOG.debug("first catalog not written yet", e);
        if (closed) {
          return;
        }
      }
      if (!STARTING.tryPause(storage.seams.clock())) {
        return;
      }
    }
  }

  @Override
  public boolean isInitialised() {
    return storage.catalog.isInitialised();
  }

  @Override
  public boolean isSuperuserPassword(String password) {
    String stored =
        storage.catalog.latest().role("massif").map(RoleDescriptor::scramVerifier).orElse(null);
    return password.equals(stored) || Passwords.matches(stored, "massif", password);
  }

  @Override
  public KnownCluster known() {
    return storage.registry.known();
  }

  @Override
  public ClusterReply setStanding(NodeId node, NodeStanding standing) {
    storage.registry.setStanding(node, standing);
    return new ClusterReply.Done();
  }

  @Override
  public ClusterReply moveReplica(long range, NodeId from, NodeId to) {
    return cluster.moves.moveReplica(range, from, to);
  }

  @Override
  public ClusterReply moveLease(long range, NodeId to) {
    return cluster.moves.moveLease(range, to);
  }

  @Override
  public StatusReport status() {
    return storage.status.gather();
  }

  /// How long the oldest prepared transaction has waited for its decision; zero if there is none.
  public Duration oldestPreparedAge() {
    return sql.preparedUpkeep.oldestAge();
  }
}
