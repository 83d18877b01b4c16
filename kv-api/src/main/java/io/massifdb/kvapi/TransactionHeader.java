package io.massifdb.kvapi;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Identifies the transaction that sends a batch.
///
/// A [#beginning] header has no B yet. Its batch is the transaction's first read, by key, and the
/// leaseholder allocates B. Such a batch never waits: on a conflict it is refused with
/// `LOCK_NOT_AVAILABLE` and B, and the gateway resends it with a full header.
///
/// @param anchor the first key that the transaction writes, where its record is stored (R10); null
///   until it writes
/// @param gateway the node that can be asked whether the transaction is alive
/// @param readTimestamp S. Reads see versions at or below it, and writes are placed at it if
///   possible, so that C = S
/// @param readSequence reads see the transaction's own values up to this sequence, so that a
///   statement does not see its own writes
/// @param liveSequences the ascending sequences that the transaction may still read at or roll back
///   to. A write drops the older values of its intent that none of them sees. If empty, all values
///   are kept
/// @param earlierReads if not null, reads in this range that are valid at S. The batch must be one
///   locking read by key. If that finds a newer version, the leaseholder may allocate a new S,
///   refresh these spans, and return the row and the new S. The gateway validates any other reads
/// @param needsSnapshot whether the leaseholder allocates a new S when the batch arrives, uses it
///   in place of `readTimestamp`, and returns it
/// @param patient whether the leaseholder may wait to share its call for B with other nodes
/// @param decisionWait how long the batch waits for the decision of a prepared transaction before
///   it is refused (R15). Zero means without limit
/// @param spared whether another member of a deadlock should be its victim
public record TransactionHeader(
    TransactionId id,
    @Nullable Key anchor,
    NodeId gateway,
    Timestamp readTimestamp,
    int readSequence,
    List<Integer> liveSequences,
    @Nullable List<KeySpan> earlierReads,
    boolean needsSnapshot,
    boolean patient,
    Duration decisionWait,
    boolean spared) {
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
      List<Integer> liveSequences,
      @Nullable List<KeySpan> earlierReads,
      boolean needsSnapshot) {
    this(
        id,
        anchor,
        gateway,
        readTimestamp,
        readSequence,
        liveSequences,
        earlierReads,
        needsSnapshot,
        false,
        Duration.ZERO,
        false);
  }

  public TransactionHeader(
      TransactionId id,
      @Nullable Key anchor,
      NodeId gateway,
      Timestamp readTimestamp,
      int readSequence,
      List<Integer> liveSequences) {
    this(id, anchor, gateway, readTimestamp, readSequence, liveSequences, null, false);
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

  /// Returns the header of a transaction that begins with this batch. Its B and S are ZERO.
  public static TransactionHeader beginning(NodeId gateway) {
    return new TransactionHeader(
        new TransactionId(Timestamp.ZERO), null, gateway, Timestamp.ZERO, Integer.MAX_VALUE);
  }

  public TransactionHeader withPatience(boolean mayWait) {
    return new TransactionHeader(
        id,
        anchor,
        gateway,
        readTimestamp,
        readSequence,
        liveSequences,
        earlierReads,
        needsSnapshot,
        mayWait,
        decisionWait,
        spared);
  }

  public TransactionHeader waiting(Duration forDecision, boolean isSpared) {
    return new TransactionHeader(
        id,
        anchor,
        gateway,
        readTimestamp,
        readSequence,
        liveSequences,
        earlierReads,
        needsSnapshot,
        patient,
        forDecision,
        isSpared);
  }

  public boolean isBeginning() {
    return id.begin().equals(Timestamp.ZERO);
  }

  /// Returns this header with the S that the leaseholder has allocated. That is also B if the
  /// transaction has none yet.
  public TransactionHeader begunAt(Timestamp begin) {
    return isBeginning()
        ? new TransactionHeader(new TransactionId(begin), null, gateway, begin, readSequence)
        : new TransactionHeader(
            id, anchor, gateway, begin, readSequence, liveSequences, earlierReads, false);
  }

  public TransactionHeader needingSnapshot() {
    return new TransactionHeader(
        id, anchor, gateway, readTimestamp, readSequence, liveSequences, earlierReads, true);
  }

  public TransactionHeader at(Timestamp timestamp) {
    return new TransactionHeader(
        id,
        anchor,
        gateway,
        timestamp,
        readSequence,
        liveSequences,
        null,
        false,
        false,
        decisionWait,
        spared);
  }

  public TransactionHeader withLiveSequences(List<Integer> ascending) {
    return new TransactionHeader(id, anchor, gateway, readTimestamp, readSequence, ascending);
  }

  public TransactionHeader withEarlierReads(List<KeySpan> spans) {
    return new TransactionHeader(
        id, anchor, gateway, readTimestamp, readSequence, liveSequences, spans, needsSnapshot);
  }
}
