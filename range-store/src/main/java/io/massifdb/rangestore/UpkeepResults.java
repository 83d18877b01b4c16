package io.massifdb.rangestore;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;

/// Reads the result of a split or a merge.
final class UpkeepResults {
  private UpkeepResults() {}

  /// Returns the cause of a failure for the log. The result itself may hold keys, which are user
  /// data.
  static String cause(BatchResult result) {
    return switch (result) {
      case BatchResult.Answers answers ->
          answers.answers().getFirst() instanceof Answer.Refused refused
              ? "refused: " + refused.reason()
              : "the outcome is unknown";
      case BatchResult.NotLeaseholder _ -> "the lease has moved";
      case BatchResult.RangeMismatch _, BatchResult.RangeNotFound _ -> "the range has changed";
      case BatchResult.Unavailable _ -> "the range is unavailable";
      case BatchResult.Ambiguous _ -> "the outcome is unknown";
    };
  }
}
