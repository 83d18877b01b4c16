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
    best.add(new Candidate(score(key, 0, key.length, value, 0, value.length), new Key(key)));
    return true;
  }

  @Override
  public void accept(RowBlock rows, int from, int to) {
    PackedBytes keys = rows.keys();
    PackedBytes values = rows.values();
    for (int row = from; row < to; row++) {
      float score =
          score(
              keys.data(),
              keys.start(row),
              keys.end(row),
              values.data(),
              values.start(row),
              values.length(row));
      if (best.wants(score)) {
        best.add(new Candidate(score, new Key(keys.copy(row))));
      }
    }
  }

  private float score(byte[] keys, int keyStart, int keyEnd, byte[] values, int at, int length) {
    if (scorer.isExact(length)) {
      return scorer.ofExact(values, at);
    }
    for (; cell < cells.size() && scorer.isCode(length); cell++) {
      byte[] prefix = cells.get(cell).key().bytes();
      int end = Math.min(keyEnd, keyStart + prefix.length);
      if (Arrays.equals(keys, keyStart, end, prefix, 0, prefix.length)) {
        return scorer.ofCode(values, at, cells.get(cell).score());
      }
    }
    throw SqlFailures.toProgramFailure(ByteReader.corrupted());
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
