package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Stores a mark for each gateway in the system range: its transactions that began at or before the
/// mark may have lost row locks (ADR 0099). A gateway is not told of a loss, so it may report the
/// lock at a later failover or acquire it again. The mark keeps a commit from confirming such a
/// lock. Thread-safe.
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
        long wanted = mark.wanted.get();
        Answer answer =
            sender.send(
                new Request.MetaPut(key(gateway), encode(wanted), encode(mark.stored)), BUDGET);
        mark.stored = answer instanceof Answer.Done ? wanted : found(answer);
      }
    } finally {
      mark.lock.unlock();
    }
  }

  boolean covers(NodeId gateway, TransactionId transaction) {
    Mark mark = marks.computeIfAbsent(gateway, _ -> new Mark());
    long needed = inheritances.get();
    if (mark.readAfter < needed) {
      long read = found(sender.send(new Request.MetaGet(key(gateway)), BUDGET));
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

  private static long found(Answer answer) {
    if (answer instanceof Answer.Value read) {
      return decode(read.value());
    }
    if (answer instanceof Answer.MetaConflict conflict) {
      return decode(conflict.present());
    }
    throw new TimestampUnavailableException("the system range has answered " + answer);
  }

  private static long decode(byte @Nullable [] value) {
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }

  private static byte @Nullable [] encode(long value) {
    return value == 0 ? null : ByteBuffer.allocate(8).putLong(value).array();
  }

  private static Key key(NodeId gateway) {
    return Keys.append(Keys.LOCK_LOSSES, ByteBuffer.allocate(4).putInt(gateway.value()).array());
  }
}
