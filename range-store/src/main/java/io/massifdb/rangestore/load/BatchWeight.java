package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Answer;
import java.util.List;

/// Estimates the processor time of a batch from its rows, as a multiple of that of a small request.
///
/// A clock would not do. The JVM keeps no processor time for virtual threads, and elapsed time
/// grows when a node is busy or cold, so a range would weigh differently after each move. ADR 0135
/// derives the two ratios from the benchmarks.
public final class BatchWeight {
  /// Weights are counted in rows read. This many cost as much as a small request.
  static final int ROWS_PER_REQUEST = 500;

  /// A row that is written costs as much as this many that are read.
  private static final int ROWS_PER_WRITE = 100;

  private BatchWeight() {}

  /// Returns what the batch cost beyond one small request, in rows read. That is 0 for most.
  ///
  /// @param answers one for each request of the batch
  public static long surplus(List<Answer> answers, boolean readOnly) {
    long rows = 0;
    for (int i = 0; i < answers.size(); i++) {
      rows +=
          switch (answers.get(i)) {
            case Answer.Output page -> page.visited();
            case Answer.Pairs page -> page.pairs().size();
            case Answer.Outdated page -> page.visited();
            case Answer.Refused _ -> 0;
            default -> readOnly ? 1 : ROWS_PER_WRITE;
          };
    }
    return Math.max(0, rows - ROWS_PER_REQUEST);
  }
}
