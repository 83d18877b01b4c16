package io.massifdb.txnlayer;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;

/**
 * A snapshot that other transactions may import while its exporter is open.
 *
 * @param gateway the node that knows whether the exporter is open
 * @param timestamp where importers read
 */
public record ExportedSnapshot(NodeId gateway, TransactionId exporter, Timestamp timestamp) {}
