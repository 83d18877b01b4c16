package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;

/// Draws S for a batch whose gateway is far from the oracle, and executes the batch there (ADR
/// 0143). S is requested after the batch has arrived (R6). The gateway knows the transaction's id,
/// so the batch may wait for locks and may write, unlike one that begins a transaction.
final class SnapshotDraw {
  private SnapshotDraw() {}

  static BatchResult execute(Replica replica, BatchRequest batch, TransactionHeader header) {
    if (!replica.isLeaseholder()) {
      return replica.notLeaseholder();
    }
    TimestampSource oracle = replica.services().timestamps();
    long since = replica.services().clock().monotonicNanos();
    Timestamp drawn;
    try {
      drawn = oracle.allocate(Duration.ofMillis(Math.max(0, batch.budgetMillis())));
    } catch (TimestampUnavailableException unavailable) {
      return new BatchResult.Unavailable("no timestamp: " + unavailable.getMessage());
    }
    if (oracle.evictions().forbid(header, drawn)) {
      Answer refused =
          new Answer.Refused(Answer.Reason.DESCRIPTOR_EXPIRED, "the gateway was evicted");
      return new BatchResult.Answers(Collections.nCopies(batch.requests().size(), refused));
    }
    long oracleNanos = replica.services().clock().monotonicNanos() - since;
    BatchResult result =
        replica.execute(
            new BatchRequest(
                batch.range(),
                batch.epoch(),
                header.begunAt(drawn),
                batch.requests(),
                Math.max(1, batch.budgetMillis() - Duration.ofNanos(oracleNanos).toMillis())));
    return result instanceof BatchResult.Answers done
        ? new BatchResult.Answers(
            done.answers(),
            Objects.requireNonNullElse(done.begin(), drawn), // a locking read may have advanced it
            done.waits().plus(new Waits(0, 0, oracleNanos)),
            done.contention())
        : result;
  }
}
