package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Tells whether a change of a row would alter the result of a scan. Confined to one thread.
final class RowJudge {
  private final ScanEvaluator programs;
  private final ScanFilter filter;

  /// Most judges meet no change, and then the program is not even decoded.
  private ScanEvaluator.@Nullable Selection selection;

  RowJudge(ScanEvaluator programs, ScanFilter filter) {
    this.programs = programs;
    this.filter = filter;
  }

  /// A null value stands for an absent row.
  boolean matters(Key row, byte @Nullable [] before, byte @Nullable [] after) {
    try {
      return !Arrays.equals(taken(row, before), taken(row, after));
    } catch (ScanEvaluator.ProgramFailure _) {
      return true; // The statement would have failed.
    }
  }

  private byte @Nullable [] taken(Key row, byte @Nullable [] value) {
    if (value == null) {
      return null;
    }
    if (selection == null) {
      selection = programs.selection(filter);
    }
    return selection.of(row.bytes(), value);
  }
}
