package io.massifdb.server.node;

import io.massifdb.backup.BackupCommands;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.Backups;
import io.massifdb.backup.restore.RestoreRunner;
import io.massifdb.backup.restore.RestoreServices;
import io.massifdb.backup.schedule.Schedules;
import io.massifdb.changefeed.NodeStreams;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.changefeed.slot.SlotUpkeep;
import io.massifdb.changefeed.slot.Slots;
import io.massifdb.changefeed.subscription.NodeSubscriptions;
import io.massifdb.changefeed.subscription.worker.SubscriptionJob;
import io.massifdb.changefeed.subscription.worker.SubscriptionMetrics;
import io.massifdb.changefeed.subscription.worker.SubscriptionServices;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.cluster.schedule.ScheduleRounds;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.flow.worker.FragmentFlow;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.program.ScanProgramEvaluator;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.rangestore.versions.SpanCuts;
import io.massifdb.sqlengine.session.BackgroundSession;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.TemporaryUpkeep;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.localreads.NodeMirrors;
import io.massifdb.sqlengine.state.notification.NotificationHub;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.prepared.ClusterIds;
import io.massifdb.sqlengine.state.prepared.PreparedUpkeep;
import io.massifdb.sqlengine.state.sequence.RowIds;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.sqlengine.state.vectorindex.VectorUpkeep;
import io.massifdb.sqlengine.statement.ddl.job.IndexJobs;
import io.massifdb.sqlengine.statement.telemetry.Telemetry;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.sqlengine.transaction.usage.StatisticsCollection;
import io.massifdb.sqlengine.ttl.RowTtls;
import io.massifdb.sqlengine.ttl.TtlServices;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.txnlayer.coordinator.GatewayTransactions;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// The part of a [Node] that runs SQL: the services of sessions, change streams, backups, and the
/// jobs in the background.
final class SqlPart {
  final StreamServices streams;
  final BackupServices backups;
  final SqlServices services;
  final NodeMirrors mirrors;
  final RowTtls ttls;
  final SubscriptionMetrics subscriptionMetrics;
  final PreparedUpkeep preparedUpkeep;
  private final StoragePart storage;
  private final NodeSeams seams;
  private final StatisticsCollection statistics;
  private final IndexJobs indexJobs;
  private final Schedules schedules;
  private final ScheduleRounds scheduleRounds;
  private final TemporaryUpkeep temporaryUpkeep;
  private final SlotUpkeep slotUpkeep;
  private final RestoreRunner restores;

  /// @param node is still under construction; system tables ask it later
  SqlPart(
      Node node, StoragePart storage, ClusterPart cluster, NodeSettings settings, Metrics metrics)
      throws IOException {
    this.storage = storage;
    this.seams = storage.seams;
    Clock clock = seams.clock();
    Scheduler scheduler = seams.scheduler();
    NodeId self = storage.identity.self();
    GatewayTransactions transactions = storage.transactions;
    CatalogStore catalog = storage.catalog;
    MemoryPool memory = new MemoryPool(settings.queryMemoryBytes());
    SpillSpace spill =
        SpillSpace.open(seams.disk(), SpillSpace.DEFAULT_LIMIT_BYTES)
            .withReserve(size -> RepairSettings.reserveBytes(size, storage.clusterSettings));
    this.mirrors =
        new NodeMirrors(
            transactions,
            catalog,
            new ScanProgramEvaluator(),
            () ->
                Math.min(storage.clusterSettings.get(NodeMirrors.MEMORY), memory.limitBytes() / 4),
            clock,
            scheduler);
    mirrors.reportTo(metrics);
    transactions.useMirrors(mirrors);
    StatisticsStore tableStatistics = new StatisticsStore(catalog.entries());
    History history = new History(self, transactions, catalog, storage.holds, storage.changes);
    this.streams =
        new StreamServices(
            transactions,
            catalog,
            history,
            new FeedServices(storage.changes, memory, spill, storage.clusterSettings, clock),
            new Slots(
                storage.identity.clusterId(),
                catalog.entries(),
                storage.holds,
                transactions,
                storage.clusterSettings,
                clock,
                scheduler),
            new StatementPlanner(SystemTables.standard(), tableStatistics.forPlanner()));
    this.backups =
        new BackupServices(
            transactions,
            catalog,
            storage.version,
            history,
            new Jobs(self, transactions, catalog.entries(), storage.localRanges, clock, scheduler),
            new Backups(
                transactions,
                catalog,
                seams.destinations(),
                storage.clusterSettings,
                storage.identity.clusterId(),
                seams.random().split("backups")),
            cluster.backends,
            storage.clusterSettings,
            cluster.storedSettings,
            clock);
    SubscriptionServices subscriptions =
        new SubscriptionServices(
            transactions,
            catalog,
            backups.jobs(),
            seams.publishers(),
            this::openWorkerSession,
            clock,
            scheduler);
    this.subscriptionMetrics = new SubscriptionMetrics(clock);
    backups
        .jobs()
        .register(JobKind.SUBSCRIPTION, new SubscriptionJob(subscriptions, subscriptionMetrics));
    ClusterIds.serve(cluster.backends.questions(), catalog.shownIds());
    PlanCache plans = new PlanCache(metrics);
    plans.readProfiles().shareFailures(cluster.backends.questions(), clock);
    NodeUsage usage =
        new NodeUsage(self, cluster.backends.questions(), catalog, tableStatistics, clock);
    this.services =
        new SqlServices(
            transactions,
            catalog,
            streams.history(),
            new NodeStreams(streams),
            new NodeSubscriptions(subscriptions),
            backups.jobs(),
            new BackupCommands(backups, this::restores),
            streams.planner(),
            plans,
            tableStatistics,
            new TableSampler(
                transactions,
                new RelationSizes(storage.sender)::liveRows,
                memory,
                spill,
                seams.random().split("statistics")),
            new VectorUpkeep(
                transactions,
                catalog,
                streams.planner(),
                tableStatistics,
                EvaluationContext.NONE,
                storage.admission,
                clock),
            usage,
            new RowIds(catalog.entries()),
            new SequenceStore(catalog.entries(), storage.version::isActive),
            new NotificationHub(transactions, clock, scheduler, this::tellOfNotifications),
            cluster.backends,
            new ManualSplits(storage.sender, storage.status::gather),
            new NodeSystemState(node, new RelationSizes(storage.sender), clock.wallMillis() * 1000),
            metrics,
            memory,
            spill,
            new Flows(
                seams.transport(),
                clock,
                scheduler,
                storage.admission,
                transactions,
                FragmentFlow.factory(memory, spill, usage.tables()),
                storage.addresses::hosts,
                span -> SpanCuts.of(seams.engine(), span, Flows.PIECE_BYTES),
                seams.tracer()),
            storage.admission,
            new Telemetry(seams.tracer(), settings.slowStatementMillis()),
            storage.version,
            storage.clusterSettings,
            cluster.storedSettings,
            clock,
            seams.random().split("sql"));
    services.vectors().reportTo(metrics);
    this.statistics =
        new StatisticsCollection(
            catalog,
            services.planner(),
            services.plans(),
            tableStatistics,
            services.sampler(),
            services.usage(),
            clock);
    this.preparedUpkeep = new PreparedUpkeep(services.prepared(), clock, storage.localRanges);
    this.temporaryUpkeep =
        new TemporaryUpkeep(
            services.transactions(),
            catalog,
            services.backends(),
            clock,
            storage.localRanges,
            it -> openSession(it, new Authentication.Internal()));
    this.slotUpkeep =
        new SlotUpkeep(streams.slots(), catalog::latest, catalog::loadNewest, storage.localRanges);
    this.indexJobs =
        new IndexJobs(
            services.jobs(),
            transactions,
            catalog,
            services.planner(),
            memory,
            spill,
            EvaluationContext.NONE,
            clock,
            storage.localRanges);
    RangePull pull =
        new RangePull(
            self,
            storage.sender,
            storage.condition,
            storage.status::gather,
            seams.random().split("restore"));
    this.restores =
        new RestoreRunner(
            backups,
            new RestoreServices(
                services.ranges(),
                pull,
                storage.admission,
                memory,
                spill,
                services.sequences(),
                services.planner(),
                services.sampler(),
                tableStatistics,
                services.usage()),
            scheduler,
            self);
    services.jobs().register(JobKind.RESTORE, restores);
    services.jobs().register(JobKind.CLONE, restores);
    this.schedules = new Schedules(backups, scheduler);
    this.ttls =
        new RowTtls(
            new TtlServices(
                transactions,
                catalog,
                services.jobs(),
                services.subscriptions(),
                services.planner().statistics(),
                storage.clusterSettings,
                it -> openSession(it, new Authentication.Internal()),
                clock,
                scheduler));
    this.scheduleRounds =
        new ScheduleRounds(
            clock,
            storage.clusterSettings,
            storage.localRanges,
            List.of(ttls::round, schedules::round));
    backups.backups().serve(backups, self, storage.localRanges, scheduler);
  }

  private BackgroundSession openWorkerSession(Map<String, String> parameters) {
    return openSession(parameters, new Authentication.Trust());
  }

  private BackgroundSession openSession(
      Map<String, String> parameters, Authentication authentication) {
    MessageWriter discarding = new MessageWriter((_, _) -> {});
    // A client that guessed the key could cancel the job's statement.
    int key = (int) services.random().nextLong();
    return BackgroundSession.open(
        services.backends().local(),
        processId -> new Session(services, discarding, processId, key, parameters, authentication));
  }

  private RestoreRunner restores() {
    return restores;
  }

  /// Best effort: the other nodes also poll for notifications.
  private void tellOfNotifications() {
    for (NodeDescriptor member : storage.registry.known().members()) {
      if (!member.id().equals(storage.identity.self())) {
        seams.transport().send(member.id(), Channel.NOTIFICATIONS, new byte[0]);
      }
    }
  }

  void serve() {
    Transport transport = seams.transport();
    transport.register(Channel.FLOW, services.flows().handler());
    transport.register(Channel.CATALOG, this::serveCatalog);
    transport.register(Channel.NOTIFICATIONS, (_, _, _) -> services.notifications().wakeUp());
  }

  private void serveCatalog(NodeId from, byte[] payload, Transport.Reply reply) {
    seams
        .scheduler()
        .spawn(
            "catalog-change",
            () -> {
              try {
                reply.ok(storage.catalog.serve(payload));
              } catch (RuntimeException e) {
                reply.error(String.valueOf(e.getMessage()));
              }
            });
  }

  void start() {
    statistics.start(seams.scheduler());
    services.vectors().start(seams.scheduler());
    indexJobs.start(seams.scheduler());
    services.jobs().startAdopting();
    schedules.serve();
    scheduleRounds.start(seams.scheduler());
    preparedUpkeep.start(seams.scheduler());
    temporaryUpkeep.start(seams.scheduler());
  }

  void startSlotUpkeep() {
    slotUpkeep.start(seams.scheduler());
  }

  void close() {
    statistics.close();
    services.vectors().close();
    mirrors.close();
    indexJobs.close();
    slotUpkeep.close();
    scheduleRounds.close();
    preparedUpkeep.close();
    temporaryUpkeep.close();
    services.jobs().close();
    services.notifications().close();
    services.flows().close();
  }
}
