package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.Intent;
import java.util.ArrayList;
import java.util.List;

/// A replicated lock of a transaction that is prepared, or is being prepared (R16). Its span lies
/// within one range.
///
/// @param anchor where the record is stored that says when the lock may go
/// @param gateway the node that runs the transaction until it is prepared
public record PreparedLock(
    TransactionId transaction, KeySpan span, LockStrength strength, Key anchor, NodeId gateway) {
  /// The strengths by their stored codes.
  private static final List<LockStrength> STRENGTHS =
      List.of(
          LockStrength.KEY_SHARED,
          LockStrength.SHARED,
          LockStrength.NO_KEY_EXCLUSIVE,
          LockStrength.EXCLUSIVE);

  /// Returns the stored locks that begin in the span.
  public static List<PreparedLock> storedIn(EngineReader engine, KeySpan span) {
    KeySpan keys = LocalKeys.preparedLocks(span);
    List<PreparedLock> locks = new ArrayList<>();
    try (EngineIterator entries =
        engine.iterator(Family.META, keys.start().bytes(), keys.end().bytes())) {
      for (entries.seekToFirst(); entries.isValid(); entries.next()) {
        locks.add(decode(entries.value()));
      }
    }
    return locks;
  }

  /// Replaces each lock of the range that lies across the boundary by its two parts.
  public static void cutAt(Key boundary, KeySpan range, EngineReader engine, WriteBatch into) {
    for (PreparedLock lock : storedIn(engine, range)) {
      KeySpan left = lock.span.before(boundary);
      KeySpan right = lock.span.from(boundary);
      if (left != null && right != null) {
        lock.removeIn(into);
        lock.over(left).storeIn(into);
        lock.over(right).storeIn(into);
      }
    }
  }

  PreparedLock over(KeySpan part) {
    return new PreparedLock(transaction, part, strength, anchor, gateway);
  }

  /// A waiter treats the lock like an intent without values: it asks the record, and resolves it
  /// once the transaction has ended.
  Intent asIntent() {
    return new Intent(transaction, anchor, gateway, transaction.begin(), List.of());
  }

  public void storeIn(WriteBatch batch) {
    batch.put(
        Family.META,
        key(),
        new ByteSink(64)
            .i64(transaction.begin().value())
            .span(span)
            .u8(STRENGTHS.indexOf(strength))
            .key(anchor)
            .i32(gateway.value())
            .toBytes());
  }

  public void removeIn(WriteBatch batch) {
    batch.delete(Family.META, key());
  }

  private byte[] key() {
    return LocalKeys.preparedLocksAt(span.start())
        .i64(transaction.begin().value())
        .u8(STRENGTHS.indexOf(strength))
        .raw(span.end().bytes())
        .toBytes();
  }

  private static PreparedLock decode(byte[] value) {
    ByteSource source = new ByteSource(value);
    return new PreparedLock(
        new TransactionId(source.timestamp()),
        source.span(),
        STRENGTHS.get(source.u8()),
        source.key(),
        new NodeId(source.i32()));
  }
}
