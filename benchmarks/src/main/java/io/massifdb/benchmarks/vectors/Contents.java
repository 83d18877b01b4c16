package io.massifdb.benchmarks.vectors;

import java.util.Arrays;

/// Which vector each row of the table holds. The phases read this from the table, so each of them
/// can run alone on what an earlier run has left.
final class Contents {
  private final int[] ids;
  private final int[] numbers;

  /// @param ids in ascending order
  /// @param numbers those of the rows' vectors, in the same order
  Contents(int[] ids, int[] numbers) {
    this.ids = ids;
    this.numbers = numbers;
  }

  int size() {
    return ids.length;
  }

  int id(int row) {
    return ids[row];
  }

  int[] numbers() {
    return numbers.clone();
  }

  /// The lowest number from which on no vector has been used, neither as an id.
  int firstUnused() {
    return Arrays.stream(numbers).max().orElse(-1) + 1;
  }

  int numberOf(int id) {
    int row = Arrays.binarySearch(ids, id);
    if (row < 0) {
      throw new IllegalStateException("a search returned the id " + id + ", which no row has");
    }
    return numbers[row];
  }
}
