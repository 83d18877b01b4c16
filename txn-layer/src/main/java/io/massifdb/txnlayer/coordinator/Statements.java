package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.EnclosingStatement;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Owns the [ReadView] of the running statement, and knows the positions from which suspended
/// statements, cursors and savepoints may still look at the transaction's writes. Confined to the
/// transaction's thread.
final class Statements {
  private final Steps steps;
  private final Lifecycle lifecycle;

  /// Reference counts of the buffer positions that savepoints may return to and that cursors read
  /// from.
  private final TreeMap<Integer, Integer> marks = new TreeMap<>();

  /// Reference counts of the buffer positions of suspended and enclosing statements. They survive a
  /// rollback to a savepoint.
  private final TreeMap<Integer, Integer> pins = new TreeMap<>();

  private ReadView view = new ReadView(0, null, false, () -> false);
  private long firstStep;
  private boolean isFirst;
  private boolean runningHasRead;
  private boolean anyHasRead;

  /// How many statements that no other encloses have begun within [#restartable].
  private int begunInRestartable;

  Statements(Steps steps, Lifecycle lifecycle) {
    this.lifecycle = lifecycle;
    this.steps = steps;
  }

  // ---- the running statement

  /// @param hasWrites whether earlier statements have left writes
  void begin(int position, boolean hasWrites) {
    view = new ReadView(position, null, false, view.mayRestart());
    firstStep = steps.markUndoPoint();
    isFirst = !anyHasRead && !hasWrites;
    runningHasRead = false;
    begunInRestartable += pins.isEmpty() ? 1 : 0;
  }

  /// Whether the caller can run the running statement again, and all reads and writes since it
  /// began are its own.
  boolean mayRestartAlone() {
    return begunInRestartable == 1 && pins.isEmpty() && view.mayRestart().getAsBoolean();
  }

  /// Returns to the state before the first statement.
  void forgetAll() {
    marks.clear();
    pins.clear();
    anyHasRead = false;
    begin(0, false);
  }

  ReadView view() {
    return view;
  }

  /// Returns the step at which the running statement began.
  long firstStep() {
    return firstStep;
  }

  /// Whether nothing was read or written before the running statement.
  boolean isFirst() {
    return isFirst;
  }

  void lockExplicitly() {
    view = view.lockingExplicitly();
  }

  /// Only [Timestamps] calls this, since it decides the read timestamp.
  void keepSnapshot(@Nullable Timestamp snapshot) {
    view = view.keeping(snapshot);
  }

  <T extends @Nullable Object> T restartable(BooleanSupplier possible, Supplier<T> statement) {
    BooleanSupplier before = view.mayRestart();
    view = view.restartableWhile(possible);
    begunInRestartable = pins.isEmpty() ? 0 : begunInRestartable;
    try {
      return statement.get();
    } finally {
      view = view.restartableWhile(before);
    }
  }

  /// Records that a result depends on the snapshot, which therefore cannot move unchecked.
  void noteRead() {
    anyHasRead = true;
    runningHasRead = true;
  }

  boolean anyHasRead() {
    return anyHasRead;
  }

  boolean runningHasRead() {
    return runningHasRead;
  }

  /// Forgets that a first statement has read, after it was undone before the client saw anything.
  void forgetReads() {
    if (!isFirst) {
      throw new AssertionError("earlier statements rely on the snapshot");
    }
    anyHasRead = false;
  }

  // ---- statements that continue later

  /// Returns the view in which the running statement continues after later ones have begun. The
  /// caller must [#release] it.
  ///
  /// @param locks whether the statement locks its rows, and so does not rely on the snapshot
  ReadView suspend(@Nullable Timestamp snapshot, boolean locks) {
    anyHasRead |= !locks;
    add(pins, view.position());
    steps.keepIfAnySince(firstStep);
    return new ReadView(view.position(), snapshot, true, () -> false);
  }

  void release(ReadView suspended) {
    remove(pins, suspended.position());
  }

  boolean areAnySuspended() {
    return !pins.isEmpty();
  }

  /// Runs reads as part of a suspended statement. If that began after the running statement, the
  /// latter sees the same writes from then on.
  <T extends @Nullable Object> T resume(ReadView suspended, Supplier<T> reads) {
    ReadView running = view;
    long step = steps.current();
    view = suspended;
    try {
      return reads.get();
    } finally {
      view = running.at(Math.max(running.position(), view.position()));
      steps.keepIfAnySince(step);
    }
  }

  /// Like [#resume], but leaves the view of the running statement as it is.
  <T extends @Nullable Object> T peek(ReadView other, Supplier<T> reads) {
    ReadView running = view;
    try {
      return resume(other, reads);
    } finally {
      view = running;
    }
  }

  /// Lets other statements begin. When the result is closed, the running one continues at the
  /// snapshot.
  EnclosingStatement enclose(@Nullable Timestamp snapshot) {
    lifecycle.raise(Lifecycle.Event.NESTING);
    ReadView outer = view.keeping(snapshot);
    long step = firstStep;
    boolean first = isFirst;
    boolean hasRead = runningHasRead;
    add(pins, outer.position());
    return () -> {
      lifecycle.raise(Lifecycle.Event.NESTING);
      release(outer);
      view = outer.restartableWhile(view.mayRestart());
      firstStep = step;
      isFirst = first;
      runningHasRead |= hasRead;
    };
  }

  // ---- savepoints and cursors

  void mark(int position) {
    add(marks, position);
  }

  void unmark(int position) {
    remove(marks, position);
  }

  /// Drops the marks after the position, whose writes were undone.
  void unmarkAfter(int position) {
    marks.tailMap(position, false).clear();
  }

  /// Returns all buffer positions from which a reader may still look at the writes.
  NavigableSet<Integer> livePositions() {
    TreeSet<Integer> positions = new TreeSet<>(marks.keySet());
    positions.addAll(pins.keySet());
    positions.add(view.position());
    return positions;
  }

  private static void add(Map<Integer, Integer> counts, int position) {
    counts.merge(position, 1, Integer::sum);
  }

  private static void remove(Map<Integer, Integer> counts, int position) {
    counts.computeIfPresent(position, (_, count) -> count == 1 ? null : count - 1);
  }
}
