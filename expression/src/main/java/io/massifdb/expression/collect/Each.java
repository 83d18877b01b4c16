package io.massifdb.expression.collect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// One step over a collection, without a stream. Planning a statement takes hundreds of such steps
/// over one or two elements, and setting up their streams would be a fifth of its time.
public final class Each {
  private Each() {}

  /// An immutable list, which `List.copyOf` does not copy again.
  public static <T, R> List<R> map(
      Collection<? extends T> elements, Function<? super T, ? extends R> change) {
    if (elements.isEmpty()) {
      return List.of();
    }
    List<R> changed = new ArrayList<>(elements.size());
    for (T element : elements) {
      changed.add(change.apply(element));
    }
    return changed.size() == 1 ? List.of(changed.getFirst()) : List.copyOf(changed);
  }

  /// An immutable list.
  public static <T> List<T> filter(Collection<T> elements, Predicate<? super T> test) {
    if (elements.isEmpty()) {
      return List.of();
    }
    List<T> passed = new ArrayList<>(elements.size());
    for (T element : elements) {
      if (test.test(element)) {
        passed.add(element);
      }
    }
    return List.copyOf(passed);
  }

  public static <T> boolean any(Collection<T> elements, Predicate<? super T> test) {
    for (T element : elements) {
      if (test.test(element)) {
        return true;
      }
    }
    return false;
  }

  public static <T> boolean all(Collection<T> elements, Predicate<? super T> test) {
    for (T element : elements) {
      if (!test.test(element)) {
        return false;
      }
    }
    return true;
  }
}
