package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;

/** What one range has of some spans, and the node that held its lease when last heard of. */
public record RangePart(KeySpans spans, RangeId range, NodeId node) {}
