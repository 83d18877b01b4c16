package io.massifdb.txnlayer;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;

/// A snapshot that other transactions may import while its exporter is open.
///
/// @param gateway the exporter's node
/// @param timestamp the timestamp at which importers read
public record ExportedSnapshot(NodeId gateway, TransactionId exporter, Timestamp timestamp) {}
