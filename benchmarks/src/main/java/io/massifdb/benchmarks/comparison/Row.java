package io.massifdb.benchmarks.comparison;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The result of one load. The figures of a pass are null until it has succeeded.
final class Row {
  /// One system's part of a pass.
  ///
  /// @param warmUp null for PostgreSQL, which has no code to compile
  record Side(String system, Figures figures, @Nullable WarmUp warmUp) {}

  /// Windows that took turns.
  ///
  /// @param sides ours first, and the peer's last
  record Pass(List<Side> sides) {
    Side ours() {
      return sides.getFirst();
    }

    Side theirs() {
      return sides.getLast();
    }

    /// The other builds, which are compared with the peer as ours is.
    List<Side> beside() {
      return sides.subList(1, sides.size() - 1);
    }

    double ratio(Side side) {
      return side.figures.median() / theirs().figures.median();
    }

    /// The ratio of each of the side's windows to the peer's window that followed it.
    DoubleSummaryStatistics ratios(Side side) {
      return IntStream.range(0, side.figures.rates().size())
          .mapToDouble(i -> side.figures.rate(i) / theirs().figures.rate(i))
          .summaryStatistics();
    }
  }

  final Case load;
  @Nullable Pass spread;
  @Nullable Pass oneNode;

  /// By system, the first window of nodes that had run no load before.
  final Map<String, Window> cold = new HashMap<>();

  @Nullable String failure;

  Row(Case load) {
    this.load = load;
  }
}
