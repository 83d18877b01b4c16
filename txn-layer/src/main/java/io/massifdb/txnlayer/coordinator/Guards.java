package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The guards of a transaction: reads that the commit validates although the isolation level alone
/// would not (R12).
///
/// Each span is kept exactly, so that a change between two guarded rows is no conflict. Each has a
/// step number, so that undoing work also drops its guards. When there are too many, they are
/// merged into [ReadSpans]. Confined to the transaction's thread.
final class Guards {
  private final IsolationPolicy isolation;
  private final Steps steps;
  private final WriteSet writes;

  /// Takes the guards when there are too many.
  private final ReadSpans spans;

  private final LinkedHashMap<KeySpan, Guard> guards = new LinkedHashMap<>();

  /// The newest timestamp of any guard that an intent has replaced.
  private Timestamp replacedUpTo = Timestamp.ZERO;

  private record Guard(Timestamp validAt, long step) {}

  Guards(IsolationPolicy isolation, Steps steps, WriteSet writes, ReadSpans spans) {
    this.isolation = isolation;
    this.steps = steps;
    this.writes = writes;
    this.spans = spans;
  }

  void add(KeySpan span, Timestamp validAt) {
    guards.merge(
        span,
        new Guard(validAt, steps.next()),
        (old, _) -> new Guard(Timestamp.min(old.validAt, validAt), old.step));
    if (guards.size() > ReadSet.EXACT_ROWS_MAX) {
      guards.forEach((each, guard) -> spans.add(each, guard.validAt));
      guards.clear();
    }
  }

  /// Returns the `readAt` for a write of the key: the timestamp of the key's guard, if it has one.
  /// The write replaces the guard, unless a rollback could undo the write but not the guard.
  @Nullable Timestamp handToWrite(Key key, @Nullable Timestamp readAt) {
    Guard guard = guards.isEmpty() ? null : guards.get(KeySpan.of(key));
    if (guard == null) {
      // The transaction's intent has kept the row unchanged since a read that may be later than the
      // snapshot.
      return readAt != null
              && readAt.isBefore(replacedUpTo)
              && ReadSet.isOfTable(key)
              && writes.mayHaveFlushed(key)
          ? replacedUpTo
          : readAt;
    }
    if (!writes.isBuffered(key)) {
      forget(key, steps.lastUndoPoint());
    }
    return guard.validAt;
  }

  @Nullable Timestamp validAt(Key key) {
    Guard guard = guards.get(KeySpan.of(key));
    return guard == null ? null : guard.validAt;
  }

  /// Drops the key's guard if its new intent validates as much. The range refuses the intent if the
  /// key has a version above `readAt`.
  void handToIntent(Key key, @Nullable Timestamp readAt) {
    Timestamp validAt = validAt(key);
    if (readAt == null || (validAt != null && validAt.isBefore(readAt))) {
      return;
    }
    guards.remove(KeySpan.of(key));
    if (isolation.followsRows()) {
      replacedUpTo = Timestamp.max(replacedUpTo, readAt);
    }
  }

  /// Drops the key's guard if it was added after the step.
  void forget(Key key, long step) {
    guards.computeIfPresent(KeySpan.of(key), (_, guard) -> guard.step > step ? null : guard);
  }

  /// Drops the guards within the span that were valid at `since` or later.
  void forget(KeySpan span, Timestamp since) {
    guards
        .entrySet()
        .removeIf(it -> span.contains(it.getKey()) && !it.getValue().validAt.isBefore(since));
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
