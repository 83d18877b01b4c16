package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// As much of a read span as one evaluation can validate at a later timestamp (R5). The caller
/// holds the span's latch.
///
/// @param from the timestamp at which the span was read
/// @param isUnwritten the lease knows that no version in the span is newer, so only intents matter
record RefreshPage(BatchEvaluation evaluation, KeySpan span, Timestamp from, boolean isUnwritten) {
  /// Pays for the leading part of the span. Returns null if the evaluation's budget is spent.
  static @Nullable RefreshPage leading(BatchEvaluation evaluation, KeySpan span, Timestamp from) {
    // This is decided once, because a write elsewhere in the index may raise its bound at any time,
    // and the page would then be too long to walk.
    boolean isUnwritten = evaluation.lease.written().isUnwrittenAfter(span, from);
    KeySpan page =
        isUnwritten
            ? evaluation.page.spendOnIntents(evaluation.reader, span, evaluation.own())
            : evaluation.page.spendOnRefresh(evaluation.reader, span, from, evaluation.own());
    return page == null ? null : new RefreshPage(evaluation, page, from, isUnwritten);
  }

  /// Returns a refusal if the read is not valid at `to`. Returns null if it is valid, or if a
  /// conflict was recorded.
  @Nullable Answer validate(Timestamp to) {
    Map<Key, Intent> foreign = foreignIntents(to);
    boolean changed =
        foreign.size() == 1
            && evaluation.attempt.committedAt(foreign.values().iterator().next()) != null;
    if (!changed && !foreign.isEmpty()) {
      return evaluation.conflict(BatchEvaluation.Conflict.ofRefresh(foreign, to));
    }
    changed =
        changed
            || (!isUnwritten
                && evaluation.reader.hasForeignVersion(span, from, to, evaluation.own()));
    if (evaluation.isBelowGcThreshold(from)) {
      return ReadEvaluation.tooOld(evaluation, from);
    }
    if (!changed) {
      return null;
    }
    if (foreign.isEmpty()) {
      return evaluation.refuseChanged(
          evaluation.reader.firstChange(span, from, to, evaluation.own()));
    }
    Map.Entry<Key, Intent> committed = foreign.entrySet().iterator().next();
    return evaluation.refuseChanged(
        Contention.changed(committed.getKey(), committed.getValue().transaction()));
  }

  /// Returns one intent that is committed in `(from, to]`, or else the first few that may still
  /// commit at or below `to`, even if they were written below `from` (scenario F26).
  private Map<Key, Intent> foreignIntents(Timestamp to) {
    Map<Key, Intent> found = new LinkedHashMap<>();
    try (IntentCursor cursor = evaluation.reader.foreignIntentsIn(span, evaluation.own())) {
      while (found.size() <= evaluation.reader.intents().limits().many() && cursor.advance()) {
        Intent intent = cursor.intent();
        if (evaluation.attempt.hides(intent, to, evaluation.own())) {
          found.put(cursor.key(), intent);
          continue;
        }
        Timestamp committed = evaluation.attempt.committedAt(intent);
        if (committed != null && committed.isAfter(from) && !committed.isAfter(to)) {
          return Map.of(cursor.key(), intent);
        }
      }
    }
    return Collections.unmodifiableMap(found);
  }
}
