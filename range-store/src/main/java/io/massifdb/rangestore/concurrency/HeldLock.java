package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;

/// A lock that one leaseholder hands over to the next. `gateway` knows whether its transaction is
/// alive.
public record HeldLock(TransactionId transaction, Key key, LockStrength strength, NodeId gateway) {}
