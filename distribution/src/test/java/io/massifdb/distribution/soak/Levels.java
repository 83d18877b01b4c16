package io.massifdb.distribution.soak;

import java.util.List;
import java.util.function.ToLongFunction;

/// Judges whether the memory, threads and open files of nodes level off.
///
/// It compares the medians of the thirds of each node's samples. Caches and compiled code may fill
/// in the first. From the second to the last, a figure may grow by a tenth, or by the little that
/// it also swings.
final class Levels {
  record Sample(int node, long heapMib, long nativeMib, long threads, long files) {}

  private record Figure(String name, int swing, ToLongFunction<Sample> value) {
    long median(List<Sample> samples) {
      return samples.stream().mapToLong(value).sorted().toArray()[(samples.size() - 1) / 2];
    }
  }

  private static final List<Figure> FIGURES =
      List.of(
          new Figure("live heap without the row cache, MiB", 5, Sample::heapMib),
          new Figure("native memory, MiB", 10, Sample::nativeMib),
          new Figure("threads", 4, Sample::threads),
          new Figure("open files", 10, Sample::files));

  private Levels() {}

  /// Returns a table, and its rows in which a figure grows as failures.
  static Verdict judge(List<Integer> nodes, List<Sample> samples) {
    Verdict verdict = new Verdict();
    verdict.note("| node | median of | first third | second third | last third |");
    verdict.note("|---|---|---|---|---|");
    for (int node : nodes) {
      List<Sample> own = samples.stream().filter(sample -> sample.node() == node).toList();
      int count = own.size();
      int third = count / 3;
      if (third == 0) {
        verdict.fail("node " + node + " has too few samples");
        continue;
      }
      for (Figure figure : FIGURES) {
        long first = figure.median(own.subList(0, third));
        long second = figure.median(own.subList(count - 2 * third, count - third));
        long last = figure.median(own.subList(count - third, count));
        String row = "| %d | %s | %d | %d | %d".formatted(node, figure.name(), first, second, last);
        if (last - second > figure.swing() && last > second * 1.1) {
          verdict.fail(row + " (grows) |");
        } else {
          verdict.note(row + " |");
        }
      }
    }
    return verdict;
  }
}
