package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads that the commit validates although the isolation level would not (R12). They are kept
 * exactly, so that a change between two rows is no conflict, and with their steps, so that they go
 * with the work that relied on them. Too many melt into {@link ReadSpans}. Confined to the
 * transaction's thread.
 */
final class Guards {
  private final TransactionState state;
  private final LinkedHashMap<KeySpan, Guard> guards = new LinkedHashMap<>();

  /** The newest of the guards that intents have replaced. */
  private Timestamp replacedUpTo = Timestamp.ZERO;

  private record Guard(Timestamp validAt, long step) {}

  Guards(TransactionState state) {
    this.state = state;
  }

  void add(KeySpan span, Timestamp validAt) {
    guards.merge(
        span,
        new Guard(validAt, state.nextStep()),
        (old, _) -> new Guard(Timestamp.min(old.validAt, validAt), old.step));
    if (guards.size() > TransactionState.EXACT_ROWS_MAX) {
      guards.forEach((each, guard) -> state.reads.add(each, guard.validAt));
      guards.clear();
    }
  }

  /**
   * Returns the timestamp above which a version of the key must refuse its write: that of its
   * guard, if it has one. The write replaces the guard unless it can be undone alone.
   */
  @Nullable Timestamp handToWrite(Key key, @Nullable Timestamp readAt) {
    Guard guard = guards.isEmpty() ? null : guards.get(KeySpan.of(key));
    if (guard == null) {
      // An intent has kept its row unchanged since a read that may be later than the snapshot.
      return readAt != null
              && readAt.isBefore(replacedUpTo)
              && TransactionState.isOfTable(key)
              && state.writeThrough.mayHaveLaid(key)
          ? replacedUpTo
          : readAt;
    }
    if (state.buffer.visible(key, Integer.MAX_VALUE) == null) {
      forget(key, state.lastUndoStep);
    }
    return guard.validAt;
  }

  @Nullable Timestamp validAt(Key key) {
    Guard guard = guards.get(KeySpan.of(key));
    return guard == null ? null : guard.validAt;
  }

  /** The key gets an intent, which is refused if it has a version above {@code readAt}. */
  void handToIntent(Key key, @Nullable Timestamp readAt) {
    Timestamp validAt = validAt(key);
    if (readAt == null || (validAt != null && validAt.isBefore(readAt))) {
      return;
    }
    guards.remove(KeySpan.of(key));
    if (state.isolation == IsolationLevel.READ_COMMITTED) {
      replacedUpTo = Timestamp.max(replacedUpTo, readAt);
    }
  }

  /** Forgets the key's guard if it came after the step. */
  void forget(Key key, long step) {
    guards.computeIfPresent(KeySpan.of(key), (_, guard) -> guard.step > step ? null : guard);
  }

  void forgetSince(long step) {
    while (!guards.isEmpty() && guards.lastEntry().getValue().step > step) {
      guards.pollLastEntry();
    }
  }

  void addTo(List<ReadSpan> reads) {
    guards.forEach((span, guard) -> reads.add(new ReadSpan(span, guard.validAt)));
  }

  void allValidAt(Timestamp at) {
    guards.replaceAll((_, guard) -> new Guard(Timestamp.max(guard.validAt, at), guard.step));
  }

  boolean has(Key key) {
    return guards.containsKey(KeySpan.of(key));
  }
}
