package io.massifdb.planner.peek;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.PartitionChoice;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A share of the rows of the one partition that a run reads, out of many that the plan holds.
///
/// It stands for the same question about each partition. Otherwise every run would answer hundreds
/// of questions about rows that it never reads, and hardly two runs would agree in all answers.
///
/// @param share a [ColumnShare] or [PatternShare], with the statistics of any one partition
public record ChosenShare(Partitions partitions, String column, Question share)
    implements Question {
  /// A sample cannot distinguish smaller shares.
  private static final double RESOLUTION = 0x1p-14;

  public record Leaf(TableDescriptor table, TableStatistics statistics) {
    @Nullable ColumnStatistics column(String name) {
      return table.column(name).map(it -> statistics.column(it.id())).orElse(null);
    }

    double rows() {
      return statistics.rows();
    }
  }

  /// The leaves of one partitioned table, and how a run chooses among them. Compared by identity.
  public static final class Partitions {
    private final PartitionChoice choice;
    private final List<Leaf> leaves;
    private final Predicate<Expression> isComputable;
    private final List<Integer> largest;

    Partitions(PartitionChoice choice, List<Leaf> leaves, Predicate<Expression> isComputable) {
      this.choice = choice;
      this.leaves = leaves;
      this.isComputable = isComputable;
      this.largest =
          IntStream.range(0, leaves.size())
              .boxed()
              .max(Comparator.comparingDouble(it -> leaves.get(it).rows()))
              .stream()
              .toList();
    }

    /// The largest leaf stands in if the values do not tell the partition.
    private List<Integer> chosenBy(RunValues values) {
      Pruning.Values known = it -> isComputable.test(it) ? values.of(it) : null;
      if (choice instanceof PartitionChoice.Among among
          && among.pruning().partitions(among.scheme(), known).cardinality() > 1) {
        return largest;
      }
      List<Integer> chosen = new ArrayList<>();
      choice.addTo(chosen, known);
      return chosen;
    }
  }

  /// One column of all the partitions.
  ///
  /// @param sample the statistics that the questions about any partition are restated with
  record Column(Partitions partitions, String name, ColumnStatistics sample) {
    ChosenShare ask(Question share) {
      return new ChosenShare(partitions, name, about(sample, share));
    }
  }

  @Override
  public int answer(RunValues values) {
    return Question.magnitude(Math.clamp(estimate(values), RESOLUTION, 0.99));
  }

  double estimate(RunValues values) {
    double rows = 0;
    double matching = 0;
    for (int number : partitions.chosenBy(values)) {
      Leaf leaf = partitions.leaves.get(number);
      ColumnStatistics statistics = leaf.column(column);
      if (statistics != null) {
        double weight = Math.max(1, leaf.rows());
        rows += weight;
        matching += weight * estimate(about(statistics, share), values);
      }
    }
    return rows == 0 ? estimate(share, RunValues.NONE) : matching / rows;
  }

  private static Question about(ColumnStatistics statistics, Question share) {
    return share instanceof PatternShare pattern
        ? new PatternShare(statistics, pattern.type(), pattern.match())
        : new ColumnShare(statistics, ((ColumnShare) share).type(), ((ColumnShare) share).span());
  }

  private static double estimate(Question share, RunValues values) {
    return share instanceof PatternShare pattern
        ? pattern.estimate(values)
        : ((ColumnShare) share).estimate(values::of);
  }
}
