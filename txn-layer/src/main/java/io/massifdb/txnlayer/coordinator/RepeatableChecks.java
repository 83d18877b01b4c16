package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The constraint checks of a READ COMMITTED transaction and the spans that they read. A change in
/// those spans is no conflict: the checks run again at the commit timestamp. Like any read, that
/// forces later writes above the timestamp. Confined to the transaction's thread.
final class RepeatableChecks {
  /// More spans than this come from index lookups, which rarely overlap with other transactions'
  /// checks.
  private static final int TURNS_MAX = 16;

  private final TransactionState state;
  private final ReadSpans reads;
  private final Set<Runnable> checks = new LinkedHashSet<>();
  private int running;
  private boolean takesGuards;
  private long keptRows;

  RepeatableChecks(TransactionState state) {
    this.state = state;
    this.reads = new ReadSpans(state.gateway.limits().readSpansMax());
  }

  void run(Runnable work, @Nullable Runnable again) {
    if (again != null) {
      checks.add(again);
    }
    running++;
    try {
      work.run();
    } finally {
      running--;
    }
  }

  /// Like [#run], for work whose reads would otherwise be guards. They stay guards if too many rows
  /// are kept.
  void runGuarding(Runnable work, int rows, @Nullable Runnable again) {
    if (takesGuards
        || state.isolation != IsolationLevel.READ_COMMITTED
        || keptRows + rows > TransactionState.EXACT_ROWS_MAX) {
      work.run();
      return;
    }
    keptRows += rows;
    takingGuards(() -> run(work, again));
  }

  private void takingGuards(Runnable work) {
    takesGuards = true;
    try {
      work.run();
    } finally {
      takesGuards = false;
    }
  }

  boolean takesGuards() {
    return takesGuards;
  }

  void noteRead(KeySpan span) {
    if (running > 0) {
      reads.add(span, state.snapshot());
    }
  }

  List<ReadSpan> reads() {
    return reads.all();
  }

  /// Must be called before the commit writes intents. Two transactions that both write into a span
  /// that both have checked would deadlock on each other's intents when they repeat their checks. A
  /// lock on a key that no row can have makes them commit one after the other.
  void serializeCommits() {
    if (reads.isEmpty()) {
      return;
    }
    List<Request> locks =
        reads.all().stream()
            .map(ReadSpan::span)
            .filter(it ->
                !it.isPoint() && !state.buffer.overlay(it, Integer.MAX_VALUE, 1, false).isEmpty())
            .<Request>map(
                it -> new Request.Get(it.start().next(), LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
            .toList();
    if (!locks.isEmpty() && locks.size() <= TURNS_MAX) {
      // The commit is still correct if this lock is refused.
      var _ = new LockingGets(state).send(state.header(), locks);
    }
  }

  /// Repeats the checks at the timestamp, and throws the error of one that fails.
  void repeatAt(Timestamp at) {
    reads.clear();
    state.readingAt(
        at, () -> takingGuards(() -> List.copyOf(checks).forEach(check -> run(check, null))));
  }
}
