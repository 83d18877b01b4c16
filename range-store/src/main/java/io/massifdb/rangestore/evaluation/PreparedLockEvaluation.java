package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores and removes the locks that outlast their transaction's gateway (R16).
final class PreparedLockEvaluation {
  private static final int REMOVED_PER_COMMAND = 4_096;

  private PreparedLockEvaluation() {}

  /// Locks one page of the span. Returns null if a conflict was recorded.
  static @Nullable Answer take(BatchEvaluation evaluation, Request.PrepareLock request) {
    KeySpan span = request.span();
    KeySpan page = evaluation.page.spendOnIntents(evaluation.reader, span, null);
    if (page == null) {
      return new Answer.Partial(span.start());
    }
    Map<Key, Intent> inTheWay = inTheWay(evaluation, page, request.strength());
    if (!inTheWay.isEmpty()) {
      // A push would not help, since any later commit of theirs may still precede this one.
      return evaluation.conflict(
          request.patient()
              ? BatchEvaluation.Conflict.ofRead(inTheWay, Timestamp.ZERO, WaitPolicy.WAIT)
              : BatchEvaluation.Conflict.ofRefresh(inTheWay, Timestamp.ZERO));
    }
    TransactionHeader header = evaluation.header();
    PreparedLock lock =
        new PreparedLock(
            header.id(),
            page,
            request.strength(),
            Objects.requireNonNull(header.anchor()),
            header.gateway());
    lock.storeIn(evaluation.writer.batch());
    evaluation.preparedLocks.add(lock);
    return page.equals(span) ? new Answer.Done() : new Answer.Partial(page.end());
  }

  private static Map<Key, Intent> inTheWay(
      BatchEvaluation evaluation, KeySpan span, LockStrength strength) {
    Map<Key, Intent> found = new LinkedHashMap<>();
    try (IntentCursor cursor = evaluation.reader.intentsIn(span)) {
      while (found.size() <= evaluation.reader.intents().limits().many() && cursor.advance()) {
        Intent intent = cursor.intent();
        // A rollback to a savepoint can make any of the values the last one.
        boolean changes =
            intent.values().stream()
                .anyMatch(it -> strength != LockStrength.KEY_SHARED || it.value() == null);
        if (changes && evaluation.attempt.isLive(intent, evaluation.own())) {
          found.put(cursor.key(), intent);
        }
      }
    }
    return found;
  }

  /// Removes the locks that the resolved transaction has anywhere in the range. Returns false if
  /// some are left for the next request.
  ///
  /// After a commit their spans count as read at C, so that the writes which they have kept waiting
  /// go above it (R4).
  static boolean release(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    Boolean done = evaluation.releasedTransactions.get(resolve.transaction());
    if (done != null) {
      return done;
    }
    List<PreparedLock> locks =
        evaluation.preparedOf.apply(resolve.transaction(), REMOVED_PER_COMMAND);
    Timestamp committedAt = resolve.committedAt();
    for (PreparedLock lock : locks) {
      if (committedAt != null) {
        evaluation.lease.cache().add(lock.span(), committedAt, null);
      }
      lock.removeIn(evaluation.writer.batch());
      evaluation.releasedLocks.add(lock);
    }
    boolean all = locks.size() < REMOVED_PER_COMMAND;
    if (!locks.isEmpty()) {
      evaluation.releasedTransactions.put(resolve.transaction(), all);
    }
    return all;
  }
}
