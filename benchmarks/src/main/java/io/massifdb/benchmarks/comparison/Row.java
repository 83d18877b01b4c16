package io.massifdb.benchmarks.comparison;

import org.jspecify.annotations.Nullable;

/// The result of one load. The figures of a pass are null until it has succeeded.
final class Row {
  /// Windows that alternated.
  record Pass(Figures theirs, Figures ours) {
    double ratio() {
      return ours.median() / theirs.median();
    }
  }

  final Case load;
  @Nullable Pass spread;
  @Nullable Pass oneNode;
  @Nullable String failure;

  Row(Case load) {
    this.load = load;
  }
}
