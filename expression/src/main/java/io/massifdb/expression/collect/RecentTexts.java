package io.massifdb.expression.collect;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Remembers what a function has made of a few recent texts, for callers that get the same text row
/// after row. It holds the results weakly, so it takes no memory beyond the next collection. The
/// results must be immutable. Thread-safe.
public final class RecentTexts<T> {
  private static final int SLOTS = 16;

  private record Entry<T>(String text, T result) {}

  private final Function<String, T> function;
  private final AtomicReferenceArray<@Nullable WeakReference<Entry<T>>> slots =
      new AtomicReferenceArray<>(SLOTS);

  public RecentTexts(Function<String, T> function) {
    this.function = function;
  }

  /// Takes constant time for the same instance as last time, however long it is.
  @SuppressWarnings("ReferenceEquality")
  public T get(String text) {
    // A hash would read all of a long text.
    int slot = text.length() % SLOTS;
    WeakReference<Entry<T>> reference = slots.get(slot);
    Entry<T> known = reference == null ? null : reference.get();
    if (known != null && known.text == text) {
      return known.result;
    }
    T result = known != null && known.text.equals(text) ? known.result : function.apply(text);
    slots.set(slot, new WeakReference<>(new Entry<>(text, result)));
    return result;
  }
}
