package io.massifdb.planner.plan;

import io.massifdb.catalog.partition.PartitionScheme;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// Which inputs of a [PhysicalPlan.Append] are read.
public sealed interface PartitionChoice {
  /// Adds the numbers of the inputs that these values do not prune, in the order of their bounds.
  void addTo(List<Integer> inputs, Pruning.Values values);

  /// The number of the table's own partitions if each run reads just one of them, as when a
  /// parameter names the tenant; otherwise 1.
  default int alternatives() {
    return this instanceof Among among && among.pruning().selectsOnePartition(among.scheme())
        ? among.partitions().size()
        : 1;
  }

  /// A table that stores rows.
  record Input(int number) implements PartitionChoice {
    @Override
    public void addTo(List<Integer> inputs, Pruning.Values values) {
      inputs.add(number);
    }
  }

  /// A table and those that inherit from it, which no bounds tell apart.
  record All(int count) implements PartitionChoice {
    @Override
    public void addTo(List<Integer> inputs, Pruning.Values values) {
      IntStream.range(0, count).forEach(inputs::add);
    }
  }

  /// A partitioned table.
  ///
  /// @param partitions by their numbers in the scheme; without those that constants have ruled out
  record Among(PartitionScheme scheme, Pruning pruning, Map<Integer, PartitionChoice> partitions)
      implements PartitionChoice {
    @Override
    public void addTo(List<Integer> inputs, Pruning.Values values) {
      pruning.partitions(scheme, values).stream()
          .mapToObj(partitions::get)
          .filter(Objects::nonNull)
          .forEach(it -> it.addTo(inputs, values));
    }
  }
}
