package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.txnlayer.footprint.LossMark;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Raises and caches the [LossMark] of each gateway, for the leaseholders of a node. A gateway is
/// not told of a loss, so it may report the lock at a later failover or acquire it again. The mark
/// keeps a commit from confirming such a lock. Thread-safe.
public final class LockLosses {
  private static final Duration BUDGET = Duration.ofSeconds(2);

  private final KvSender sender;
  private final Map<NodeId, Mark> marks = new ConcurrentHashMap<>();
  private final AtomicLong inheritances = new AtomicLong(1);

  private static final class Mark {
    final ReentrantLock lock = new ReentrantLock();

    /// The highest requested mark, so that all ranges of one failover can share a write.
    final AtomicLong wanted = new AtomicLong();

    volatile long stored;

    /// The value of `inheritances` when the mark was last read.
    volatile long readAfter;
  }

  public LockLosses(KvSender sender) {
    this.sender = sender;
  }

  void inherit() {
    inheritances.incrementAndGet();
  }

  void note(NodeId gateway, Timestamp upTo) {
    Mark mark = marks.computeIfAbsent(gateway, _ -> new Mark());
    mark.wanted.accumulateAndGet(upTo.value(), Math::max);
    mark.lock.lock();
    try {
      while (mark.stored < upTo.value()) {
        mark.stored =
            new LossMark(sender, gateway, BUDGET).compareAndSet(mark.stored, mark.wanted.get());
      }
    } finally {
      mark.lock.unlock();
    }
  }

  boolean covers(NodeId gateway, TransactionId transaction) {
    Mark mark = marks.computeIfAbsent(gateway, _ -> new Mark());
    long needed = inheritances.get();
    if (mark.readAfter < needed) {
      long read = new LossMark(sender, gateway, BUDGET).read();
      mark.lock.lock();
      try {
        mark.stored = Math.max(mark.stored, read);
        mark.readAfter = Math.max(mark.readAfter, needed);
      } finally {
        mark.lock.unlock();
      }
    }
    return transaction.begin().value() <= mark.stored;
  }
}
