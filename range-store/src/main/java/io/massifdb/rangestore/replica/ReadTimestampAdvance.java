package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.Deadline;
import java.util.ArrayList;
import java.util.List;

/// Advances S on the gateway's behalf when a locking read finds a newer version (scenario F33). It
/// allocates a new S, refreshes the earlier reads to it (R5), and reads the row there. That saves
/// two round trips while a hot row is locked. It waits for no transaction. If anything fails, the
/// gateway gets the original answer and advances S itself.
final class ReadTimestampAdvance {
  private ReadTimestampAdvance() {}

  /// Returns the answer at the new S, or else the result as it is.
  static BatchResult after(
      BatchResult result, Replica replica, BatchRequest batch, Deadline deadline) {
    TransactionHeader header = batch.transaction();
    if (header == null
        || header.earlierReads() == null
        || batch.requests().size() != 1
        || !(batch.requests().getFirst() instanceof Request.Get get)
        || !(result instanceof BatchResult.Answers first)
        || !metNewerVersion(first)) {
      return result;
    }
    long since = replica.services().clock().monotonicNanos();
    Timestamp fresh;
    try {
      fresh =
          replica
              .services()
              .timestamps()
              .allocate(deadline.remainingUpTo(replica.settings().freshTimestampBudget()));
    } catch (TimestampUnavailableException _) {
      return result;
    }
    if (replica.services().timestamps().evictions().forbid(header, fresh)) {
      return result;
    }
    long oracleNanos = replica.services().clock().monotonicNanos() - since;
    List<Request> requests = new ArrayList<>();
    for (KeySpan read : header.earlierReads()) {
      requests.add(new Request.Refresh(read, header.readTimestamp(), fresh));
    }
    requests.add(new Request.Get(get.key()));
    BatchRequest again =
        new BatchRequest(
            batch.range(), batch.epoch(), header.at(fresh), requests, batch.budgetMillis());
    if (BatchExecution.beginning(replica, again, deadline).withOracleWait(oracleNanos).run()
            instanceof BatchResult.Answers second
        && second.answers().getLast() instanceof Answer.Value row
        && areValid(second.answers().subList(0, requests.size() - 1))) {
      return new BatchResult.Answers(
          List.of(row), fresh, first.waits().plus(second.waits()), first.contention());
    }
    return result;
  }

  private static boolean metNewerVersion(BatchResult.Answers result) {
    return result.answers().getFirst() instanceof Answer.Refused refused
        && refused.reason() == Answer.Reason.NEWER_VERSION;
  }

  private static boolean areValid(List<Answer> refreshes) {
    return refreshes.stream().allMatch(Answer.Done.class::isInstance);
  }
}
