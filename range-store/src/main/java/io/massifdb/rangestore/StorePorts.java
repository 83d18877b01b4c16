package io.massifdb.rangestore;

import io.massifdb.kvapi.port.GarbageHorizon;
import io.massifdb.kvapi.port.HistoryKeepers;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.kvapi.port.WaitsForSink;

/// The services that a store needs from modules that it may not import.
public record StorePorts(
    KvSender sender,
    RangeClient nodes,
    TimestampSource timestamps,
    WaitsForSink waits,
    TransactionStatusSource statuses,
    ScanEvaluator programs,
    GarbageHorizon horizon,
    HistoryKeepers keepers) {}
