package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;

/// A row lock that a gateway reports for its transaction. `since` is the S of the locking request.
public record ReclaimedLock(
    TransactionId transaction, NodeId gateway, Key key, LockStrength strength, Timestamp since) {}
