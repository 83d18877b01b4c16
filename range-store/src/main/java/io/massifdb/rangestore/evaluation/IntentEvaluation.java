package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import io.massifdb.rangestore.versions.Version;
import org.jspecify.annotations.Nullable;

/// Resolves and trims the intents of a span. One batch does one page, and answers [Answer.Partial]
/// for the rest.
public final class IntentEvaluation {
  private IntentEvaluation() {}

  /// Resolves the transaction's runs that reach into the span, and then its single intents there.
  public static Answer resolve(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    KeySpan span = resolve.span();
    if (!span.isPoint()) {
      evaluation.attempt.finished(resolve.transaction(), new Outcome(resolve.committedAt()));
    }
    // The runs go first. If a shadow went before its run, the run's older value would come back.
    if (!resolveRuns(evaluation, resolve)) {
      return new Answer.Partial(span.start());
    }
    return span.isPoint() ? resolveKey(evaluation, resolve) : resolveSpan(evaluation, resolve);
  }

  /// Returns false if a run is left for the next request.
  private static boolean resolveRuns(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    for (RunDirectory.Entry run : evaluation.reader.intents().runs().overlapping(resolve.span())) {
      if (run.owner().equals(resolve.transaction()) && !evaluation.bulk().hasChanged(run)) {
        if (isPageFull(evaluation) || !RunLatches.cover(evaluation.latches, run)) {
          return false;
        }
        evaluation.bulk().resolve(run, resolve.committedAt());
      }
    }
    return true;
  }

  private static Answer resolveKey(BatchEvaluation evaluation, Request.ResolveIntent resolve) {
    Key key = resolve.span().start();
    Intent intent = evaluation.reader.singleIntent(key);
    if (intent == null || !intent.isOf(resolve.transaction())) {
      return removeReceipt(evaluation, resolve);
    }
    if (isPageFull(evaluation)) {
      return new Answer.Partial(key);
    }
    evaluation.page.spend(key.length() + intent.valueBytes());
    resolveSingle(evaluation, resolve, key, intent);
    return new Answer.Done();
  }

  private static Answer resolveSpan(BatchEvaluation evaluation, Request.ResolveIntent resolve) {

    Key resume =
        evaluation
            .bulk()
            .resolveSingles(resolve.span(), resolve.transaction(), resolve.committedAt());
    return resume == null ? new Answer.Done() : new Answer.Partial(resume);
  }

  private static void resolveSingle(
      BatchEvaluation evaluation, Request.ResolveIntent resolve, Key key, Intent intent) {
    evaluation.writer.resolve(
        key,
        intent,
        resolve.committedAt(),
        () -> evaluation.reader.newestAtOrBelow(key, intent.timestamp()));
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

  /// Trims the transaction's intents in the span, and all others in the runs that hold them.
  static Answer trim(BatchEvaluation evaluation, Request.TrimIntents trim) {
    try (IntentCursor cursor = evaluation.reader.intentsIn(trim.span())) {
      while (cursor.advance()) {
        RunDirectory.Entry run = cursor.run();
        if (run != null && evaluation.bulk().hasChanged(run)) {
          continue;
        }
        if (isPageFull(evaluation)) {
          return new Answer.Partial(cursor.key());
        }
        evaluation.page.spend(cursor.bytes());
        Intent intent = cursor.intent();
        if (!intent.isOf(evaluation.own()) || intent.floor() >= trim.upTo()) {
          continue;
        }
        if (run == null) {
          evaluation.writer.intent(cursor.key(), intent.trimmed(trim.above(), trim.upTo()));
        } else if (RunLatches.cover(evaluation.latches, run)) {
          evaluation.bulk().trim(run, trim.above(), trim.upTo());
        } else {
          return new Answer.Partial(cursor.key());
        }
      }
    }
    return new Answer.Done();
  }
}
