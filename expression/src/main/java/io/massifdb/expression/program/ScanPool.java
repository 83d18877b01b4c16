package io.massifdb.expression.program;

import io.massifdb.expression.tree.Expression;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A decoded scan program, and the [CompiledScan]s that its short runs have left for the next ones.
/// A run that finds none compiles its own. Thread-safe.
final class ScanPool {
  /// Bounds a spare's buffers, since a node keeps spares for hundreds of programs.
  private static final long SPARE_BYTES_MAX = 64 << 10;

  /// What a vector takes for a row, apart from the bytes of a long value.
  private static final int SLOT_BYTES = 16;

  private final ScanProgram program;
  private final ScanContext context;

  /// Each compiled constant keeps a vector as long as its longest batch.
  private final int constants;

  private final AtomicReference<@Nullable CompiledScan> spareForRows = new AtomicReference<>();
  private final AtomicReference<@Nullable CompiledScan> spareForBatches = new AtomicReference<>();

  ScanPool(ScanProgram program, ScanContext context) {
    this.program = program;
    this.context = context;
    int count = program.filter() == null ? 0 : constants(program.filter());
    for (Expression projection : program.projections()) {
      count += constants(projection);
    }
    this.constants = count;
  }

  private static int constants(Expression expression) {
    int count = expression instanceof Expression.Constant ? 1 : 0;
    for (Expression child : expression.children()) {
      count += constants(child);
    }
    return count;
  }

  ScanProgram program() {
    return program;
  }

  CompiledScan take(boolean rowByRow) {
    CompiledScan spare = spare(rowByRow).getAndSet(null);
    return spare != null ? spare : new CompiledScan(program, rowByRow, context);
  }

  /// Takes back the scan of a run that has succeeded, unless its buffers have grown.
  ///
  /// @param copiedRows the rows that the run decoded into the scan's own vectors
  /// @param copiedBytes their stored size
  /// @param longestBatch the most physical rows that an expression has seen at once
  void giveBack(CompiledScan scan, long copiedRows, long copiedBytes, int longestBatch) {
    long slots = copiedRows * (program.columns().size() + 1) + (long) longestBatch * constants;
    // The tests of join keys learn from the rows of their run.
    if (slots * SLOT_BYTES + copiedBytes <= SPARE_BYTES_MAX && program.joinKeys().isEmpty()) {
      spare(scan.isRowByRow()).set(scan);
    }
  }

  private AtomicReference<@Nullable CompiledScan> spare(boolean rowByRow) {
    return rowByRow ? spareForRows : spareForBatches;
  }
}
