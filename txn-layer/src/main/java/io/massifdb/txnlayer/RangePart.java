package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;

/// The part of some spans that one range holds, and that range's last known leaseholder.
public record RangePart(KeySpans spans, RangeId range, NodeId node) {}
