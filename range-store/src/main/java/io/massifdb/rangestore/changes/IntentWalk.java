package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.mvcc.MvccReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the transactions that have intents at or below a timestamp, within one page of work. It
/// skips the runs that [QuietIntents] trusts, and registers new ones. Used once, by one thread.
public final class IntentWalk {
  private final MvccReader reader;
  private final Timestamp upTo;
  private final @Nullable QuietIntents quiet;
  private final long watchedBeforeLatch;
  private final Predicate<TransactionId> hasEnded;
  private final int runLength;
  private final Map<TransactionId, Found> met = new LinkedHashMap<>();
  private int left;
  private @Nullable Key stop;

  /// @param intent any one of a transaction's intents
  /// @param keys the keys of its intents, except those in skipped runs
  public record Found(Intent intent, List<Key> keys) {}

  /// @param watchedBeforeLatch [QuietIntents#watched] before the caller latched the spans
  /// @param hasEnded the intents of such a transaction are never skipped
  public IntentWalk(
      MvccReader reader,
      Timestamp upTo,
      @Nullable QuietIntents quiet,
      long watchedBeforeLatch,
      Predicate<TransactionId> hasEnded) {
    this.reader = reader;
    this.upTo = upTo;
    this.quiet = quiet;
    this.watchedBeforeLatch = watchedBeforeLatch;
    this.hasEnded = hasEnded;
    int page = reader.intents().limits().pageIntents();
    left = 8 * page;
    runLength = Math.max(2, page / 4);
  }

  /// Returns the leading part of the spans that it has covered.
  public KeySpans over(KeySpans spans) {
    for (KeySpan span : spans.all()) {
      walk(span);
      if (stop != null) {
        return Objects.requireNonNull(spans.within(new KeySpan(Key.MIN, stop)));
      }
    }
    return spans;
  }

  public Collection<Found> found() {
    return met.values();
  }

  private void walk(KeySpan span) {
    KeySpan rest = span;
    while (rest != null && stop == null) {
      QuietIntents.Run run = quiet == null ? null : quiet.firstIn(rest);
      KeySpan before = run == null ? rest : rest.before(run.span().start());
      if (before != null) {
        step(before, null);
      }
      if (run != null && stop == null) {
        pass(run, Objects.requireNonNull(quiet));
      }
      rest = run == null ? null : rest.from(run.span().end());
    }
  }

  private void pass(QuietIntents.Run run, QuietIntents runs) {
    TransactionId owner = run.intent().transaction();
    boolean ended = hasEnded.test(owner);
    if (run.trusted() && !ended) {
      var _ = keysOf(run.intent());
    } else if (!step(run.span(), owner) || ended) {
      runs.drop(run);
    } else if (stop == null && run.number() <= watchedBeforeLatch) {
      runs.trust(run);
    }
  }

  /// Visits each intent, and returns false if one does not belong to `owner`. If `owner` is null,
  /// it registers runs.
  private boolean step(KeySpan span, @Nullable TransactionId owner) {
    boolean sole = true;
    TransactionId last = null;
    Key start = span.start();
    int length = 0;
    try (IntentCursor cursor = reader.intentsIn(span)) {
      while (cursor.advance()) {
        if (left-- == 0) {
          stop = cursor.key();
          break;
        }
        Work.checkpoint();
        Intent intent = cursor.intent();
        if (!intent.timestamp().isAfter(upTo)) {
          keysOf(intent).add(cursor.key());
        }
        sole &= intent.isOf(owner);
        if (!intent.isOf(last) || length == runLength) {
          last = intent.transaction();
          start = cursor.key();
          length = 0;
        }
        if (++length == runLength && owner == null && quiet != null) {
          quiet.watch(new KeySpan(start, cursor.key().next()), intent);
        }
      }
    }
    return sole;
  }

  private List<Key> keysOf(Intent intent) {
    return met.computeIfAbsent(intent.transaction(), _ -> new Found(intent, new ArrayList<>()))
        .keys();
  }
}
