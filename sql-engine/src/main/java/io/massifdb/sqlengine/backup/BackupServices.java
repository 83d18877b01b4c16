package io.massifdb.sqlengine.backup;

import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.sqlengine.backend.ClusterBackends;
import io.massifdb.sqlengine.history.History;
import io.massifdb.txnlayer.TransactionCoordinator;

/// The parts of a node that backups, restores and schedules all use.
public record BackupServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    History history,
    Jobs jobs,
    Backups backups,
    ClusterBackends backends,
    ClusterSettings settings,
    StoredSettings storedSettings,
    Clock clock) {}
