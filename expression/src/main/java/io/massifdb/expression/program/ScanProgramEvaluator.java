package io.massifdb.expression.program;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.nearest.NearestProgram;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs [ScanProgram]s at a range: rows are decoded into a batch, and each full batch is filtered,
/// projected and encoded. The output is a sequence of frames, each a length of four bytes and a
/// [BatchCodec] batch; [ScanOutput] reads it.
///
/// A scan that counts rows against a limit or locks them must know at once whether a row passed.
/// For it the filter is evaluated for the row alone (a batch of one); projections work on whole
/// batches always.
public final class ScanProgramEvaluator implements ScanEvaluator {
  private final ProgramCache<WriteEvaluation> writes =
      new ProgramCache<>(
          bytes -> new WriteEvaluation(WriteProgram.decode(bytes), EvaluationContext.NONE));
  private final ProgramCache<RowKeyProgram> rowKeys = new ProgramCache<>(RowKeyProgram::decode);
  private final ProgramCache<ScanPool> scans =
      new ProgramCache<>(bytes -> new ScanPool(ScanProgram.decode(bytes), new ScanContext()));

  @Override
  public RowChange change(byte[] program, byte[] key, byte @Nullable [] value, long writer) {
    if (value == null) {
      return RowChange.NONE;
    }
    try {
      return writes.get(program).change(key, value, writer);
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  @Override
  public List<Key> rowKeys(byte[] program, byte[] output) {
    try {
      return rowKeys.get(program).keys(output);
    } catch (SqlException _) {
      return List.of(); // the gateway reads the rows itself, and meets the same error if it is one
    }
  }

  @Override
  public Selection selection(ScanFilter filter) {
    if (NearestProgram.isEncodedIn(filter.program())) {
      return ScanEvaluator.super.selection(filter); // Its choice of a row depends on the others.
    }
    try {
      return EntriesOfRows.isEncodedIn(filter.program())
          ? new EntriesOfRows(filter.program())
          : new RowSelection(scans.get(filter.program()).program(), filter.wholeRows());
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  @Override
  public Evaluation begin(byte[] program, long rowLimit, boolean rowByRow) {
    try {
      // Each search of a vector index has its own program, which would only fill the cache.
      return NearestProgram.isEncodedIn(program)
          ? NearestProgram.begin(program)
          : new ScanEvaluation(scans.get(program), rowLimit, rowByRow);
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }
}
