package io.massifdb.execution.operator.window;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.vector.Accumulator;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An aggregate over a frame that moves forward through a partition.
///
/// The frame has two parts. New rows go into the accumulator of the back. Each row of the front has
/// the partial state from itself to the front's end, so that leaving the frame costs nothing. When
/// the front is used up, the whole frame becomes the front. Each row is thus added at most twice.
///
/// An aggregate that cannot merge states has no front, and begins again whenever the start moves.
final class MovingAggregate {
  private final Supplier<Accumulator> empty;
  private final ObjIntConsumer<Accumulator> addRow;
  private final boolean merges;

  /// The states of the rows before [#middle].
  private @Nullable Object[] front = {};

  private Accumulator back;
  private int start;
  private int middle;
  private int end;
  private boolean hasResult;
  private @Nullable Object result;

  /// @param empty makes an accumulator with one group
  /// @param addRow adds the row of the partition that has this number
  MovingAggregate(Supplier<Accumulator> empty, ObjIntConsumer<Accumulator> addRow, boolean merges) {
    this.empty = empty;
    this.addRow = addRow;
    this.merges = merges;
    this.back = empty.get();
  }

  /// Returns the aggregate of the rows from `from` to `to`, exclusively.
  @Nullable Object over(int from, int to) {
    int last = Math.max(from, to);
    if (hasResult && from == start && last == end) {
      return result;
    }
    if (from < start || from > middle || last < end) {
      beginAgain(from, last);
    }
    start = from;
    for (; end < last; end++) {
      addRow.accept(back, end);
    }
    result = start == middle ? back.result(0) : merged();
    hasResult = true;
    return result;
  }

  private void beginAgain(int from, int to) {
    middle = merges ? to : from;
    end = middle;
    back = empty.get();
    front = new @Nullable Object[middle - from];
    for (int i = front.length - 1; i >= 0; i--) {
      Headroom.requireNext(front.length - i);
      LongLoop.turn(i);
      Accumulator rest = empty.get();
      addRow.accept(rest, from + i);
      if (i + 1 < front.length) {
        rest.merge(0, front[i + 1]);
      }
      front[i] = rest.state(0);
    }
  }

  private @Nullable Object merged() {
    Accumulator whole = empty.get();
    whole.merge(0, front[front.length - (middle - start)]);
    whole.merge(0, back.state(0));
    return whole.result(0);
  }
}
