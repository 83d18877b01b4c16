package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Fate;
import io.massifdb.rangestore.mvcc.Intent;
import io.massifdb.rangestore.mvcc.IntentCursor;
import io.massifdb.rangestore.mvcc.IntentLimits;
import java.util.function.BiConsumer;

/**
 * Resolves and trims the intents of a span. One batch does one page, and answers {@link
 * Answer.Partial} for the rest.
 */
final class IntentEvaluation {
  private IntentEvaluation() {}

  static Answer resolve(Turn turn, Request.ResolveIntent resolve) {
    if (!resolve.span().isPoint()) {
      turn.attempt.finished(resolve.transaction(), new Fate(resolve.committedAt()));
    }
    return forEachIntent(
        turn,
        resolve.span(),
        resolve.transaction(),
        (key, intent) ->
            turn.writer.resolve(
                key,
                intent,
                resolve.committedAt(),
                () -> turn.reader.newestAtOrBelow(key, intent.timestamp())));
  }

  static Answer trim(Turn turn, Request.TrimIntents trim) {
    return forEachIntent(
        turn,
        trim.span(),
        turn.own(),
        (key, intent) -> {
          if (intent.floor() < trim.upTo()) {
            turn.writer.intent(key, intent.trimmed(trim.above(), trim.upTo()));
          }
        });
  }

  private static Answer forEachIntent(
      Turn turn, KeySpan span, TransactionId owner, BiConsumer<Key, Intent> action) {
    try (IntentCursor cursor = turn.reader.intentsIn(span)) {
      while (cursor.advance()) {
        if (turn.page.isSpent() || turn.writer.batch().sizeBytes() > IntentLimits.PAGE_BYTES) {
          return new Answer.Partial(cursor.key());
        }
        turn.page.spend(cursor);
        Intent intent = cursor.intent();
        if (intent.isOf(owner)) {
          action.accept(cursor.key(), intent);
        }
      }
    }
    return new Answer.Done();
  }
}
