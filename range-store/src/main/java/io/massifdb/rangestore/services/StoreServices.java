package io.massifdb.rangestore.services;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.changes.StoreHistory;
import io.massifdb.rangestore.mvcc.StoreCaches;

/// The services that all replicas of a store share.
public record StoreServices(
    NodeId node,
    Engine engine,
    StoreCaches caches,
    Clock clock,
    Scheduler scheduler,
    KvSender sender,
    RangeClient nodes,
    TimestampSource timestamps,
    WaitsForSink waits,
    TransactionStatusSource statuses,
    ScanEvaluator programs,
    ClosingTarget closing,
    StoreIntents intents,
    StoreHistory history,
    DiskPressure disks,
    ClusterSettings settings) {}
