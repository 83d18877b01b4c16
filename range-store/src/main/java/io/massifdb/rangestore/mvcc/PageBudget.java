package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.versions.ForwardCursor;
import org.jspecify.annotations.Nullable;

/// The work that one evaluation may spend on spans that it resolves, trims or refreshes. This
/// bounds how long it holds its latches. Confined to one thread.
public final class PageBudget {
  /// Refreshing this many rows costs as much as resolving one intent.
  private static final int CHECKS_PER_INTENT = 8;

  private int checks;
  private long bytes = IntentLimits.PAGE_BYTES;

  public PageBudget(IntentLimits limits) {
    checks = limits.pageIntents() * CHECKS_PER_INTENT;
  }

  public boolean isSpent() {
    return checks <= 0 || bytes <= 0;
  }

  public void spend(long intentBytes) {
    checks -= CHECKS_PER_INTENT;
    bytes -= intentBytes;
  }

  /// Pays for a run that is not unpacked.
  void spendOnWhole(RunDirectory.Entry run) {
    checks -= CHECKS_PER_INTENT * run.weight();
  }

  /// Pays for a refresh of the span's leading part and returns that part; null when spent.
  ///
  /// @param from the timestamp at which the span was read
  /// @param own the transaction whose runs cost nothing, since the caller does not read them
  public @Nullable KeySpan spendOnRefresh(
      MvccReader reader, KeySpan span, Timestamp from, @Nullable TransactionId own) {
    if (span.isPoint()) {
      return span;
    }
    return isSpent() ? null : leadingIntents(reader, leadingRows(reader, span, from), own);
  }

  /// Like [#spendOnRefresh], for a span whose rows the refresh need not look at.
  public @Nullable KeySpan spendOnIntents(
      MvccReader reader, KeySpan span, @Nullable TransactionId own) {
    if (span.isPoint()) {
      return span;
    }
    return isSpent() ? null : leadingIntents(reader, span, own);
  }

  /// Walks the span as the refresh will, so that rows which it need not look at cost nothing: those
  /// in known dead spans, and those that have moved to HISTORY.
  private KeySpan leadingRows(MvccReader reader, KeySpan span, Timestamp from) {
    try (ForwardCursor cursor = reader.cursor(KeySpans.of(span), from)) {
      for (Key row = cursor.passRow(); row != null; row = cursor.passRow()) {
        if (checks-- <= 0 && !row.equals(span.start())) {
          return new KeySpan(span.start(), row);
        }
      }
      return span;
    }
  }

  /// Intents may take as many checks again as the rows did, so that neither starves the other.
  private KeySpan leadingIntents(MvccReader reader, KeySpan span, @Nullable TransactionId own) {
    int left = reader.intents().limits().pageIntents() * CHECKS_PER_INTENT;
    try (IntentCursor cursor = reader.foreignIntentsIn(span, own)) {
      while (cursor.advance()) {
        if (left-- <= 0 || (bytes <= 0 && !cursor.key().equals(span.start()))) {
          return new KeySpan(span.start(), cursor.key());
        }
        checks--;
        bytes -= cursor.bytes() / CHECKS_PER_INTENT;
      }
      return span;
    }
  }
}
