package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who sends a batch. {@code readTimestamp} is S: reads see versions at or below it, writes want to
 * sit at it (then C = S). {@code anchor} is the first key that the transaction writes; null while
 * it has written nothing; its record lives there (R10). {@code gateway} can be asked whether the
 * transaction is alive. {@code readSequence}: of the transaction's own intents, reads see the
 * newest value at or below it (a statement does not see what it wrote itself).
 *
 * <p>{@code liveSequences}, ascending: where the transaction may still read or roll back to. A
 * write drops the older values of its intent that none of them sees. Empty: all values are kept.
 *
 * <p>A {@link #beginning} header has no B yet: the batch is the first read of a transaction, by
 * key, and the leaseholder draws B for it. It waits for nobody: with another transaction in the way
 * it is refused with {@code LOCK_NOT_AVAILABLE} and B, and comes again in its own name.
 *
 * <p>{@code earlierReads}, if not null, is all that the transaction has read, and is valid at S.
 * The batch is one locking read by key. If that meets a newer version, the leaseholder may draw a
 * new S, refresh these spans, and answer with the row and the new S.
 */
public record TransactionHeader(
    TransactionId id,
    @Nullable Key anchor,
    NodeId gateway,
    Timestamp readTimestamp,
    int readSequence,
    List<Integer> liveSequences,
    @Nullable List<KeySpan> earlierReads) {
  public TransactionHeader {
    liveSequences = List.copyOf(liveSequences);
    earlierReads = earlierReads == null ? null : List.copyOf(earlierReads);
  }

  public TransactionHeader(
      TransactionId id,
      @Nullable Key anchor,
      NodeId gateway,
      Timestamp readTimestamp,
      int readSequence,
      List<Integer> liveSequences) {
    this(id, anchor, gateway, readTimestamp, readSequence, liveSequences, null);
  }

  public TransactionHeader(
      TransactionId id,
      @Nullable Key anchor,
      NodeId gateway,
      Timestamp readTimestamp,
      int readSequence) {
    this(id, anchor, gateway, readTimestamp, readSequence, List.of());
  }

  public TransactionHeader(
      TransactionId id, @Nullable Key anchor, NodeId gateway, Timestamp readTimestamp) {
    this(id, anchor, gateway, readTimestamp, Integer.MAX_VALUE);
  }

  /** Of a transaction that begins with the batch; begin and read timestamp are ZERO. */
  public static TransactionHeader beginning(NodeId gateway) {
    return new TransactionHeader(
        new TransactionId(Timestamp.ZERO), null, gateway, Timestamp.ZERO, Integer.MAX_VALUE);
  }

  public boolean isBeginning() {
    return id.begin().equals(Timestamp.ZERO);
  }

  /** The same transaction, which has begun at B and reads there. */
  public TransactionHeader begunAt(Timestamp begin) {
    return new TransactionHeader(new TransactionId(begin), null, gateway, begin, readSequence);
  }

  public TransactionHeader at(Timestamp timestamp) {
    return new TransactionHeader(id, anchor, gateway, timestamp, readSequence, liveSequences);
  }

  public TransactionHeader withLiveSequences(List<Integer> ascending) {
    return new TransactionHeader(id, anchor, gateway, readTimestamp, readSequence, ascending);
  }

  public TransactionHeader withEarlierReads(List<KeySpan> spans) {
    return new TransactionHeader(
        id, anchor, gateway, readTimestamp, readSequence, liveSequences, spans);
  }
}
