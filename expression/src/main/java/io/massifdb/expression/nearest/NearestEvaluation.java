package io.massifdb.expression.nearest;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.nearest.Candidates.Candidate;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.port.PackedBytes;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.Arrays;
import java.util.List;

/// One run of a [NearestProgram] over the entries of a range, which come in key order.
final class NearestEvaluation implements ScanEvaluator.Evaluation {
  private final PointCodes.Scorer scorer;
  private final List<Candidate> cells;
  private final Candidates best;

  /// The place in [#cells] of the cell that held the last code.
  private int cell;

  NearestEvaluation(PointCodes.Scorer scorer, List<Candidate> cells, Candidates best) {
    this.scorer = scorer;
    this.cells = cells;
    this.best = best;
  }

  @Override
  public boolean accept(byte[] key, byte[] value) {
    if (!scorer.isExact(value.length)) {
      moveToCellOf(key, 0, key.length);
    }
    best.add(new Candidate(score(value, 0, value.length), new Key(key)));
    return true;
  }

  @Override
  public void accept(RowBlock rows, int from, int to) {
    PackedBytes keys = rows.keys();
    PackedBytes values = rows.values();
    // The rows are usually all of one cell, and then their keys need not be read from memory.
    boolean cellHoldsAll = false;
    for (int row = from; row < to; row++) {
      if (!cellHoldsAll && !scorer.isExact(values.length(row))) {
        moveToCellOf(keys.data(), keys.start(row), keys.end(row));
        cellHoldsAll = isInCell(keys.data(), keys.start(to - 1), keys.end(to - 1));
      }
      float score = score(values.data(), values.start(row), values.length(row));
      if (best.wants(score)) {
        best.add(new Candidate(score, new Key(keys.copy(row))));
      }
    }
  }

  private void moveToCellOf(byte[] keys, int start, int end) {
    while (cell < cells.size() && !isInCell(keys, start, end)) {
      cell++;
    }
    if (cell == cells.size()) {
      throw corrupted();
    }
  }

  private boolean isInCell(byte[] keys, int start, int end) {
    byte[] prefix = cells.get(cell).key().bytes();
    return Arrays.equals(
        keys, start, Math.min(end, start + prefix.length), prefix, 0, prefix.length);
  }

  private float score(byte[] values, int at, int length) {
    if (scorer.isExact(length)) {
      return scorer.ofExact(values, at);
    }
    if (!scorer.isCode(length)) {
      throw corrupted();
    }
    return scorer.ofCode(values, at, cells.get(cell).score());
  }

  private static ScanEvaluator.ProgramFailure corrupted() {
    return SqlFailures.toProgramFailure(ByteReader.corrupted());
  }

  @Override
  public long rows() {
    return best.size();
  }

  /// The output does not grow with the scan, so it never ends a page.
  @Override
  public long outputBytes() {
    return 0;
  }

  @Override
  public byte[] finish() {
    return best.toOutput();
  }
}
