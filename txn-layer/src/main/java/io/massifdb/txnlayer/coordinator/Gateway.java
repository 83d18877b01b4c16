package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.cleanup.Cleanup;
import io.massifdb.txnlayer.routing.RangeSender;
import java.util.function.Predicate;

/// The services and limits that all transactions of a node share.
///
/// @param isActive whether all nodes know a feature
record Gateway(
    NodeId self,
    RangeSender sender,
    TimestampSource oracle,
    Clock clock,
    Scheduler scheduler,
    TransactionRegistry registry,
    Cleanup cleanup,
    TransactionLimits limits,
    Predicate<FormatFeature> isActive) {}
