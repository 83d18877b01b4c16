package io.massifdb.sqlengine.session.services;

import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.context.RowIdSource;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.notification.NotificationHub;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.prepared.PreparedTransactions;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.sqlengine.state.vectorindex.VectorUpkeep;
import io.massifdb.sqlengine.statement.job.BackupStatements;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.statement.telemetry.Telemetry;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/// The services that all sessions of a node share. Immutable.
public record SqlServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    History history,
    ChangeStreams streams,
    SubscriptionStatements subscriptions,
    Jobs jobs,
    BackupStatements backups,
    StatementPlanner planner,
    PlanCache plans,
    StatisticsStore statistics,
    TableSampler sampler,
    VectorUpkeep vectors,
    NodeUsage usage,
    RowIdSource rowIds,
    SequenceStore sequences,
    NotificationHub notifications,
    ClusterBackends backends,
    RangeAdministration ranges,
    SystemState system,
    Metrics metrics,
    MemoryPool memory,
    SpillSpace spill,
    Flows flows,
    Admission admission,
    Telemetry telemetry,
    ClusterVersion version,
    ClusterSettings settings,
    StoredSettings storedSettings,
    Clock clock,
    RandomSource random) {
  /// Returns a copy for sessions whose statements must not count in the node's metrics.
  public SqlServices countingIn(Metrics other) {
    return new SqlServices(
        transactions,
        catalog,
        history,
        streams,
        subscriptions,
        jobs,
        backups,
        planner,
        plans,
        statistics,
        sampler,
        vectors,
        usage,
        rowIds,
        sequences,
        notifications,
        backends,
        ranges,
        system,
        other,
        memory,
        spill,
        flows,
        admission,
        telemetry,
        version,
        settings,
        storedSettings,
        clock,
        random);
  }

  public PreparedTransactions prepared() {
    return new PreparedTransactions(transactions, catalog);
  }

  public long nowMicros() {
    return clock.wallMillis() * 1000;
  }
}
