package io.massifdb.expression.memory;

import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// Lets a loop whose length a value decides end with its statement: it gives way to other work,
/// notices a cancellation or timeout, and fails with 53200 before the heap is full. A short loop
/// pays one comparison for each turn.
public final class LongLoop {
  private static final int TURNS_PER_CHECK = 1024;

  private int turns;

  /// For a loop without a counter of its own.
  public void turn() {
    turn(turns++);
  }

  /// @param number goes up or down by one from turn to turn
  public static void turn(int number) {
    if ((number & (TURNS_PER_CHECK - 1)) == TURNS_PER_CHECK - 1) {
      Work.checkpoint();
      Headroom.requireForStep(number);
    }
  }

  /// Makes a sort take turns.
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
