package io.massifdb.expression.memory;

import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// A checkpoint for loops whose length depends on the data. It yields to other work, notices
/// cancellation and timeouts, and fails with 53200 before the heap is full. A short loop pays one
/// comparison per iteration.
public final class LongLoop {
  private static final int TURNS_PER_CHECK = 1024;

  private int turns;

  /// For a loop without a counter of its own.
  public void turn() {
    turn(turns++);
  }

  /// @param number a counter that goes up or down by one per iteration
  public static void turn(int number) {
    if ((number & (TURNS_PER_CHECK - 1)) == TURNS_PER_CHECK - 1) {
      Work.checkpoint();
      Headroom.requireForStep(number);
    }
  }

  /// Wraps a comparator so that a sort runs the checkpoints.
  public static <T> Comparator<T> comparing(Comparator<T> order) {
    LongLoop loop = new LongLoop();
    return (left, right) -> {
      loop.turn();
      return order.compare(left, right);
    };
  }

  public static <T, R> List<R> map(Collection<T> elements, Function<? super T, R> mapping) {
    List<R> mapped = new ArrayList<>(elements.size());
    for (T element : elements) {
      turn(mapped.size());
      mapped.add(mapping.apply(element));
    }
    return mapped;
  }
}
