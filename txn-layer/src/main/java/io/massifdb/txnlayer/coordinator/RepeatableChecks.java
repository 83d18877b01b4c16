package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The constraint checks of a READ COMMITTED transaction and the spans that they read. A change in
/// those spans is no conflict: the checks run again at the commit timestamp. Like any read, that
/// forces later writes above the timestamp. Confined to the transaction's thread.
final class RepeatableChecks {
  /// More spans than this come from index lookups, which rarely overlap with other transactions'
  /// checks.
  private static final int TURNS_MAX = 16;

  private final IsolationPolicy isolation;
  private final Timestamps timestamps;
  private final ReadSpans reads;
  private final Steps steps;
  private final Set<Runnable> checks = new LinkedHashSet<>();

  /// The checks of [#runGuarding] by their steps. Each holds a table's layout, which is valid only
  /// while its statement's table lock lasts and this transaction runs no DDL.
  private final NavigableMap<Long, Runnable> guarding = new TreeMap<>();

  /// The checks that [#replaceByGuards] has taken from `guarding`, by the step of that call.
  private final NavigableMap<Long, Map<Long, Runnable>> replaced = new TreeMap<>();

  private int running;
  private boolean takesGuards;
  private long keptRows;

  RepeatableChecks(IsolationPolicy isolation, Timestamps timestamps, Steps steps, int spansMax) {
    this.steps = steps;
    this.isolation = isolation;
    this.timestamps = timestamps;
    this.reads = new ReadSpans(spansMax);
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
    if (takesGuards || !isolation.avoidsRetries() || keptRows + rows > ReadSet.EXACT_ROWS_MAX) {
      work.run();
      return;
    }
    keptRows += rows;
    if (again != null) {
      guarding.put(steps.next(), again);
    }
    takingGuards(() -> run(work, null));
  }

  /// Runs the checks of [#runGuarding] for the last time. Their reads are now guards, so a later
  /// change fails the commit.
  void replaceByGuards() {
    if (!guarding.isEmpty()) {
      long step = steps.next();
      Map<Long, Runnable> all = new TreeMap<>(guarding);
      all.values().forEach(Runnable::run);
      replaced.put(step, all);
      guarding.clear();
    }
  }

  /// Drops the checks of undone writes, and takes back those whose guards are undone.
  void forgetSince(long step) {
    Map<Long, Map<Long, Runnable>> undone = replaced.tailMap(step, false);
    undone.values().forEach(guarding::putAll);
    undone.clear();
    guarding.tailMap(step, false).clear();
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
      reads.add(span, timestamps.read());
    }
  }

  List<ReadSpan> reads() {
    return reads.all();
  }

  /// Returns the locks to take before the commit writes intents. Two transactions that both write
  /// into a span that both have checked would deadlock on each other's intents when they repeat
  /// their checks. A lock on a key that no row can have makes them commit one after the other.
  List<Request> commitLocks(Predicate<KeySpan> isWritten) {
    if (reads.isEmpty()) {
      return List.of();
    }
    List<Request> locks =
        reads.all().stream()
            .map(ReadSpan::span)
            .filter(it -> !it.isPoint() && isWritten.test(it))
            .<Request>map(
                it -> new Request.Get(it.start().next(), LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
            .toList();
    return locks.size() <= TURNS_MAX ? locks : List.of();
  }

  /// Repeats the checks at the timestamp, and throws the error of one that fails.
  void repeatAt(Timestamp at) {
    reads.clear();
    List<Runnable> all = Stream.concat(checks.stream(), guarding.values().stream()).toList();
    timestamps.readingAt(at, () -> takingGuards(() -> all.forEach(check -> run(check, null))));
  }
}
