package io.massifdb.backup.export;

import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/// The parts of a node that backups, restores and schedules all use.
public record BackupServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    ClusterVersion version,
    History history,
    Jobs jobs,
    Backups backups,
    ClusterBackends backends,
    ClusterSettings settings,
    StoredSettings storedSettings,
    Clock clock) {}
