package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.mvcc.Intent;
import io.massifdb.rangestore.mvcc.IntentCursor;
import io.massifdb.rangestore.mvcc.IntentLimits;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import io.massifdb.rangestore.mvcc.Version;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Resolves and trims the intents of a span. One batch does one page, and answers [Answer.Partial]
/// for the rest.
public final class IntentEvaluation {
  private IntentEvaluation() {}

  public static Answer resolve(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    BiConsumer<Key, Intent> resolution =
        (key, intent) ->
            evaluation.writer.resolve(
                key,
                intent,
                resolve.committedAt(),
                () -> evaluation.reader.newestAtOrBelow(key, intent.timestamp()));
    if (!resolve.span().isPoint()) {
      evaluation.attempt.finished(resolve.transaction(), new Outcome(resolve.committedAt()));
      return forEachIntent(evaluation, resolve.span(), resolve.transaction(), resolution);
    }
    Key key = resolve.span().start();
    if (isPageFull(evaluation)) {
      return new Answer.Partial(key);
    }
    Intent intent = evaluation.reader.intent(key);
    if (intent == null || !intent.isOf(resolve.transaction())) {
      return removeReceipt(evaluation, resolve);
    }
    evaluation.page.spend(key.length() + intent.valueBytes());
    resolution.accept(key, intent);
    return new Answer.Done();
  }

  private static boolean isPageFull(BatchEvaluation evaluation) {
    return evaluation.page.isSpent()
        || evaluation.writer.batch().sizeBytes() > IntentLimits.PAGE_BYTES;
  }

  public static boolean hasIntent(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    Intent intent = evaluation.reader.intent(resolve.span().start());
    return intent != null && intent.isOf(resolve.transaction());
  }

  /// Resolution is requested only after the record was seen COMMITTED, so no recovery needs the
  /// receipt any more.
  public static Answer removeReceipt(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    Key key = resolve.span().start();
    if (evaluation.reader.hasReceipt(key, resolve.transaction())) {
      evaluation.writer.removeRecord(key, resolve.transaction());
    }
    return new Answer.Done();
  }

  /// Before a write, resolves a foreign intent whose commit was announced, in the writer's own
  /// command. Returns the new version, or null if the intent stays.
  static @Nullable Version resolveAnnounced(
      BatchEvaluation evaluation, Key key, @Nullable Intent intent) {
    if (intent == null
        || intent.isOf(evaluation.own())
        || evaluation.writer.batch().sizeBytes() > IntentLimits.PAGE_BYTES) {
      return null;
    }
    Version version = evaluation.attempt.announcedVersion(intent);
    if (version != null) {
      evaluation.writer.resolve(key, intent, version.timestamp(), () -> null);
      keepProof(evaluation, key, intent);
    }
    return version;
  }

  /// Leaves proof of the write, because the record may still say STAGING and garbage collection may
  /// remove the version. A recovery would then miss the write, and abort an acknowledged commit.
  private static void keepProof(BatchEvaluation evaluation, Key key, Intent intent) {
    if (!key.equals(intent.anchor())) {
      evaluation.writer.receipt(key, intent.transaction());
    } else if (evaluation.reader.record(key, intent.transaction())
        instanceof TransactionRecord.Staging staging) {
      // The record needs no latch: others can only write the same, and it is not removed while this
      // intent is there.
      evaluation.writer.record(key, intent.transaction(), CommitEvaluation.committed(staging));
    }
  }

  static Answer trim(BatchEvaluation evaluation, Request.TrimIntents trim) {
    return forEachIntent(
        evaluation,
        trim.span(),
        evaluation.own(),
        (key, intent) -> {
          if (intent.floor() < trim.upTo()) {
            evaluation.writer.intent(key, intent.trimmed(trim.above(), trim.upTo()));
          }
        });
  }

  private static Answer forEachIntent(
      BatchEvaluation evaluation,
      KeySpan span,
      TransactionId owner,
      BiConsumer<Key, Intent> action) {
    try (IntentCursor cursor = evaluation.reader.intentsIn(span)) {
      while (cursor.advance()) {
        if (isPageFull(evaluation)) {
          return new Answer.Partial(cursor.key());
        }
        evaluation.page.spend(cursor.bytes());
        Intent intent = cursor.intent();
        if (intent.isOf(owner)) {
          action.accept(cursor.key(), intent);
        }
      }
    }
    return new Answer.Done();
  }
}
