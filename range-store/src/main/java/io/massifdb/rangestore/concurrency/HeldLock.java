package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;

/// A lock that one leaseholder hands over to the next. `gateway` knows whether its transaction is
/// alive. The span is one key, unless this is one of the [SpanLocks].
public record HeldLock(
    TransactionId transaction, KeySpan span, LockStrength strength, NodeId gateway) {
  public HeldLock(TransactionId transaction, Key key, LockStrength strength, NodeId gateway) {
    this(transaction, KeySpan.of(key), strength, gateway);
  }

  public Key key() {
    return span.start();
  }
}
