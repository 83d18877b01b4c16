package io.massifdb.execution.operator.scan;

import io.massifdb.kvapi.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows that satisfy a query over terms, as their primary keys in order.
interface Postings extends AutoCloseable {
  /// Returns the first key at or above `least`, or null if there is none. Callers must seek in
  /// ascending order.
  @Nullable Key seek(Key least);

  @Override
  default void close() {}

  /// The keys that all inputs have. Each input skips to the greatest key that another has given, so
  /// a rare term spares reading most entries of a common one.
  record Intersection(List<Postings> inputs) implements Postings {
    @Override
    public @Nullable Key seek(Key least) {
      Key candidate = least;
      for (int i = 0, agreeing = 0; agreeing < inputs.size(); i = (i + 1) % inputs.size()) {
        Key found = inputs.get(i).seek(candidate);
        if (found == null) {
          return null;
        }
        agreeing = found.equals(candidate) ? agreeing + 1 : 1;
        candidate = found;
      }
      return candidate;
    }

    @Override
    public void close() {
      inputs.forEach(Postings::close);
    }
  }
}
