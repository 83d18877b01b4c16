package io.massifdb.changefeed.decode;

import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.changefeed.slot.Slots;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/// The parts of a node that change streams use.
public record StreamServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    History history,
    FeedServices feeds,
    Slots slots,
    StatementPlanner planner) {}
