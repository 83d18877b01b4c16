package io.massifdb.expression.program;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.port.ScanEvaluator;
import org.jspecify.annotations.Nullable;

/// Applies the join keys, the filter and the projections of a [ScanProgram] to single rows. Its
/// aggregation and its limit are left out, since equal rows give equal results there.
final class RowSelection implements ScanEvaluator.Selection {
  private final ScanProgram program;
  private final boolean wholeRows;

  /// Null before the first row, and after a failure, which leaves its buffers in disorder.
  private @Nullable CompiledScan spare;

  RowSelection(ScanProgram program, boolean wholeRows) {
    this.program = program;
    this.wholeRows = wholeRows;
  }

  @Override
  public byte @Nullable [] of(byte[] key, byte[] value) {
    try {
      CompiledScan scan =
          spare != null ? spare : new CompiledScan(program, wholeRows, new ScanContext());
      spare = null;
      byte[] taken = take(scan, key, value);
      spare = scan;
      return taken;
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  private byte @Nullable [] take(CompiledScan scan, byte[] key, byte[] value) {
    if (wholeRows) {
      // A locking scan tests row by row, and so also locks the rows that lack a join partner.
      return scan.mayPass(key, value) ? value : null;
    }
    scan.batch().add(key, value);
    Batch passed = scan.batch().take();
    return passed.size() == 0 ? null : BatchCodec.encode(scan.projected(passed));
  }
}
