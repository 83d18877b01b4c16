package io.massifdb.simulation.workload;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks rows that a transaction writes all together, each with the same generation.
final class Generations {
  private Generations() {}

  /// The one generation of all `rows` rows; null if there is no row.
  ///
  /// @throws InvariantViolation if the read saw a part of a transaction
  static @Nullable Long whole(String what, int rows, List<Long> generations) {
    if (generations.isEmpty()) {
      return null;
    }
    if (generations.size() != rows || Set.copyOf(generations).size() != 1) {
      throw new InvariantViolation(
          "%s is not %d rows of one generation: %s".formatted(what, rows, generations));
    }
    return generations.getFirst();
  }
}
