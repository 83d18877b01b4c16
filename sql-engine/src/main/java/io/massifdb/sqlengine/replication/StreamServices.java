package io.massifdb.sqlengine.replication;

import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.feed.FeedServices;
import io.massifdb.sqlengine.history.History;
import io.massifdb.sqlengine.plancache.StatementPlanner;
import io.massifdb.sqlengine.replication.slot.Slots;
import io.massifdb.txnlayer.TransactionCoordinator;

/// The parts of a node that change streams use.
public record StreamServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    History history,
    FeedServices feeds,
    Slots slots,
    StatementPlanner planner,
    ClusterVersion version) {}
