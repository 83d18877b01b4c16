package io.massifdb.rangestore.state;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.SpanLocks;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.mvcc.MvccWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The locks that a lease hands over to the next one. They are written by the last command before a
/// transfer, a split (for the right side) or the freeze of a merge. A latch on the whole range
/// keeps locks from changing meanwhile. Beyond a size limit, shared locks become [SpanLocks] and
/// exclusive ones are left out, which the commit of their holder detects.
///
/// They are stored in family META at [LocalKeys#leftLocks]: the format (1 byte, value 1) and the
/// term (8). Then each lock has its transaction (8), gateway (4), strength (1; 0 SHARED, 1
/// EXCLUSIVE, 2 KEY_SHARED, 3 NO_KEY_EXCLUSIVE) and key. Span locks come first. Each is three such
/// entries: its start twice, then its end.
///
/// @param term the term of the lease that held them; only the next term takes them over
public record HandedOverLocks(long term, List<HeldLock> locks) {
  /// Indexed by their stored byte.
  private static final List<LockStrength> STRENGTHS =
      List.of(
          LockStrength.SHARED,
          LockStrength.EXCLUSIVE,
          LockStrength.KEY_SHARED,
          LockStrength.NO_KEY_EXCLUSIVE);

  private static final int FORMAT = 1;
  private static final int BYTES_MAX = 16 << 20;

  public void writeTo(MvccWriter writer, RangeId range) {
    List<HeldLock> keys = new ArrayList<>();
    List<HeldLock> spanned = new ArrayList<>();
    long bytes = 0;
    for (HeldLock lock : exclusiveFirst()) {
      bytes += lock.key().length() + 16;
      if (bytes <= BYTES_MAX && lock.span().isPoint()) {
        keys.add(lock);
      } else if (lock.strength().isShared()) {
        spanned.add(lock);
      }
    }
    ByteSink sink = new ByteSink(64).u8(FORMAT).i64(term);
    for (HeldLock lock : SpanLocks.covering(spanned)) {
      List.of(lock.key(), lock.key(), lock.span().end()).forEach(key -> write(sink, lock, key));
    }
    keys.forEach(lock -> write(sink, lock, lock.key()));
    writer.meta(LocalKeys.leftLocks(range), sink.toBytes());
  }

  private List<HeldLock> exclusiveFirst() {
    return locks.stream().sorted(Comparator.comparing(it -> it.strength().isShared())).toList();
  }

  private static void write(ByteSink sink, HeldLock lock, Key key) {
    sink.i64(lock.transaction().begin().value())
        .i32(lock.gateway().value())
        .u8(STRENGTHS.indexOf(lock.strength()))
        .key(key);
  }

  /// Withdraws a handover that did not take place. The lease goes on to grant locks, so the next
  /// one must ask the gateways.
  public static void withdraw(MvccWriter writer, RangeId range) {
    writer.meta(LocalKeys.leftLocks(range), null);
  }

  /// Returns the locks that the previous term handed over, or null if it made no handover.
  public static @Nullable List<HeldLock> before(long term, EngineReader engine, RangeId range) {
    HandedOverLocks left = read(engine, range);
    return left.term + 1 == term ? left.locks : null;
  }

  /// Returns the last locks handed over, however old they are.
  public static HandedOverLocks read(EngineReader engine, RangeId range) {
    byte[] encoded = engine.get(Family.META, LocalKeys.leftLocks(range).bytes());
    if (encoded == null) {
      return new HandedOverLocks(0, List.of());
    }
    ByteSource source = new ByteSource(encoded);
    int format = source.u8();
    if (format != FORMAT) {
      throw new AssertionError("locks of unknown format " + format);
    }
    long term = source.i64();
    List<HeldLock> locks = new ArrayList<>();
    while (!source.atEnd()) {
      TransactionId transaction = new TransactionId(source.timestamp());
      NodeId gateway = new NodeId(source.i32());
      LockStrength strength = STRENGTHS.get(source.u8());
      locks.add(new HeldLock(transaction, source.key(), strength, gateway));
    }
    return new HandedOverLocks(term, withSpans(locks));
  }

  private static List<HeldLock> withSpans(List<HeldLock> entries) {
    List<HeldLock> locks = new ArrayList<>();
    int next = 0;
    for (;
        next + 2 < entries.size() && entries.get(next).equals(entries.get(next + 1));
        next += 3) {
      HeldLock start = entries.get(next);
      KeySpan span = new KeySpan(start.key(), entries.get(next + 2).key());
      locks.add(new HeldLock(start.transaction(), span, start.strength(), start.gateway()));
    }
    locks.addAll(entries.subList(next, entries.size()));
    return locks;
  }
}
