package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.versions.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Validates a page of a scan by what the scan took from it (R5). A change counts only if the scan
/// would take something else from the row at the new timestamp than it did at the old one. The
/// caller holds the span's latch. An instance serves one page.
final class FilteredRefresh {
  /// Judging a row takes two lookups and two runs of the program, all under the latch.
  private static final int JUDGED_MAX = 512;

  private final BatchEvaluation evaluation;
  private final Timestamp from;
  private final Timestamp to;
  private final boolean isUnwritten;
  private final int judgedMax;
  private final RowJudge judge;
  private KeySpan span;

  FilteredRefresh(RefreshPage page, Timestamp to, RowJudge judge) {
    this.evaluation = page.evaluation();
    this.span = page.span();
    this.from = page.from();
    this.isUnwritten = page.isUnwritten();
    this.to = to;
    this.judge = judge;
    this.judgedMax = Math.clamp(evaluation.reader.intents().limits().pageIntents(), 1, JUDGED_MAX);
  }

  /// Returns the part of the page that [#validate] has covered. It ends early if many rows have
  /// changed.
  KeySpan span() {
    return span;
  }

  /// Like [RefreshPage#validate].
  @Nullable Answer validate() {
    Map<Key, Intent> obstacles = new LinkedHashMap<>();
    Contention change = isUnwritten ? null : changeInVersions();
    if (change == null) {
      change = changeInIntents(obstacles);
    }
    if (evaluation.isBelowGcThreshold(from)) {
      return ReadEvaluation.tooOld(evaluation, from);
    }
    if (change != null) {
      return evaluation.refuseChanged(change);
    }
    return obstacles.isEmpty()
        ? null
        : evaluation.conflict(BatchEvaluation.Conflict.ofRefresh(obstacles, to));
  }

  private @Nullable Contention changeInVersions() {
    List<Key> rows = evaluation.reader.changedRows(span, from, to, evaluation.own(), judgedMax + 1);
    if (rows.size() > judgedMax) {
      span = new KeySpan(span.start(), rows.removeLast());
    }
    for (Key row : rows) {
      if (matters(row, newValue(row))) {
        return evaluation.reader.firstChange(KeySpan.of(row), from, to, evaluation.own());
      }
    }
    return null;
  }

  /// Also collects the undecided intents that must be pushed above `to` or end.
  private @Nullable Contention changeInIntents(Map<Key, Intent> obstacles) {
    int many = evaluation.reader.intents().limits().many();
    int undecided = 0;
    int judged = 0;
    try (IntentCursor cursor = evaluation.reader.foreignIntentsIn(span, evaluation.own())) {
      while (obstacles.size() <= many && cursor.advance()) {
        Key row = cursor.key();
        Intent intent = cursor.intent();
        if (evaluation.attempt.hides(intent, to, evaluation.own())) {
          // One push of a large transaction is cheaper than judging all its intents.
          if (++undecided > many || mayMatter(row, intent)) {
            obstacles.put(row, intent);
          }
          continue;
        }
        Intent.Provisional committed = committedSinceRead(intent);
        if (committed != null && ++judged > judgedMax) {
          span = new KeySpan(span.start(), row);
          return null;
        }
        if (committed != null && matters(row, committed.value())) {
          return Contention.changed(row, intent.transaction());
        }
      }
    }
    return null;
  }

  private Intent.@Nullable Provisional committedSinceRead(Intent intent) {
    Timestamp at = evaluation.attempt.committedAt(intent);
    return at != null && at.isAfter(from) && !at.isAfter(to) ? intent.newest() : null;
  }

  /// A rollback to a savepoint can bring back any value of the intent. A value that is written
  /// later goes above `to`, since the refresh enters the timestamp cache.
  private boolean mayMatter(Key row, Intent undecided) {
    return undecided.values().stream().anyMatch(it -> matters(row, it.value()));
  }

  /// Whether the scan's result would differ if the row had this value. Null is a deletion.
  private boolean matters(Key row, byte @Nullable [] value) {
    Work.checkpoint();
    byte[] old = oldValue(row);
    evaluation.page.spend(length(old) + length(value));
    return judge.matters(row, old, value);
  }

  private byte @Nullable [] oldValue(Key row) {
    return valueAt(row, from);
  }

  private byte @Nullable [] newValue(Key row) {
    return valueAt(row, to);
  }

  private byte @Nullable [] valueAt(Key row, Timestamp at) {
    Version version = evaluation.reader.newestAtOrBelow(row, at);
    return version == null ? null : version.value();
  }

  private static long length(byte @Nullable [] value) {
    return value == null ? 0 : value.length;
  }
}
