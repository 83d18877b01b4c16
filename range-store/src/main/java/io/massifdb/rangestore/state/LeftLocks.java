package io.massifdb.rangestore.state;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.mvcc.ByteSink;
import io.massifdb.rangestore.mvcc.ByteSource;
import io.massifdb.rangestore.mvcc.LocalKeys;
import io.massifdb.rangestore.mvcc.MvccWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a lease left to the one after it. Written by the last command before a transfer, a
 * split (for the right side) or the freeze of a merge, under a latch on the whole range, so that
 * nobody takes or gives back a lock in between. Locks that are lost cost nobody correctness (R12):
 * what does not fit into a command of reasonable size is left out.
 *
 * <pre>
 * engine, family META:
 * {@link LocalKeys#leftLocks} -> 1 byte format (1), 8 bytes term, then for each lock
 *   8 bytes transaction, 4 bytes gateway, 1 byte (0: shared, 1: exclusive, 2: key shared,
 *   3: exclusive but for the key), key
 * </pre>
 *
 * @param term of the lease that held them: only the next term takes them over
 */
public record LeftLocks(long term, List<HeldLock> locks) {
  /** By their bytes. A node before format version 6 reads the last two as shared. */
  private static final List<LockStrength> STRENGTHS =
      List.of(
          LockStrength.SHARED,
          LockStrength.EXCLUSIVE,
          LockStrength.KEY_SHARED,
          LockStrength.NO_KEY_EXCLUSIVE);

  private static final int FORMAT = 1;
  private static final int BYTES_MAX = 16 << 20;

  public void writeTo(MvccWriter writer, RangeId range) {
    ByteSink sink = new ByteSink(64).u8(FORMAT).i64(term);
    int bytes = 0;
    for (HeldLock lock : locks) {
      bytes += lock.key().bytes().length + 16;
      if (bytes > BYTES_MAX) {
        break;
      }
      sink.i64(lock.transaction().begin().value())
          .i32(lock.gateway().value())
          .u8(STRENGTHS.indexOf(lock.strength()))
          .key(lock.key());
    }
    writer.meta(LocalKeys.leftLocks(range), sink.toBytes());
  }

  /** What the lease before the one of this term has left; null if it was not handed over. */
  public static @Nullable List<HeldLock> before(long term, EngineReader engine, RangeId range) {
    LeftLocks left = read(engine, range);
    return left.term + 1 == term ? left.locks : null;
  }

  /** What was left last, be it long ago. */
  public static LeftLocks read(EngineReader engine, RangeId range) {
    byte[] encoded = engine.get(Family.META, LocalKeys.leftLocks(range).bytes());
    if (encoded == null) {
      return new LeftLocks(0, List.of());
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
    return new LeftLocks(term, locks);
  }
}
