package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.rangestore.mvcc.CachedScan;
import io.massifdb.rangestore.mvcc.MvccScan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Collects a scan's rows, as raw pairs or through a program, and stops at the scan's limits.
public abstract sealed class ScanOutput implements MvccScan.Rows {
  /// The row limit for a scan with speculative locks, which holds its latches throughout.
  private static final int SPECULATIVE_VISITED_MAX = 1_000;

  private static final int ROWS_BETWEEN_LOOKS = 64;

  private final List<Key> matched = new ArrayList<>();
  private final boolean remembersKeys;

  private ScanOutput(boolean remembersKeys) {
    this.remembersKeys = remembersKeys;
  }

  public static ScanOutput of(Request.Scan scan, ScanEvaluator programs, LongSupplier nanos) {
    byte[] program = scan.program();
    return program == null
        ? new RawPairs(scan)
        : new Programmed(
            scan,
            programs.begin(program, scan.rowLimit(), isRowByRow(scan)),
            ScanPageLimits.of(program),
            nanos);
  }

  private static boolean isRowByRow(Request.Scan scan) {
    return scan.rowLimit() > 0 || scan.lock() != LockStrength.NONE;
  }

  public abstract Answer answer(@Nullable Key resume);

  /// The rows that passed, when they are to be locked.
  List<Key> matchedKeys() {
    return matched;
  }

  void matches(Key key) {
    if (remembersKeys) {
      matched.add(key);
    }
  }

  private static final class RawPairs extends ScanOutput {
    private final Request.Scan scan;
    private final List<KeyValue> pairs = new ArrayList<>();
    private long bytes;

    RawPairs(Request.Scan scan) {
      super(scan.lock() != LockStrength.NONE);
      this.scan = scan;
    }

    @Override
    public boolean accept(Key key, byte[] value) {
      Work.checkpoint();
      pairs.add(new KeyValue(key, value));
      matches(key);
      bytes += key.length() + value.length;
      return (scan.rowLimit() > 0 && pairs.size() >= scan.rowLimit())
          || (scan.byteLimit() > 0 && bytes >= scan.byteLimit());
    }

    @Override
    public Answer answer(@Nullable Key resume) {
      return new Answer.Pairs(pairs, resume);
    }
  }

  private static final class Programmed extends ScanOutput implements CachedScan.Rows {
    private final Request.Scan scan;
    private final ScanEvaluator.Evaluation evaluation;
    private final ScanPageLimits limits;
    private final LongSupplier nanos;
    private long beganNanos;
    private long visited;

    Programmed(
        Request.Scan scan,
        ScanEvaluator.Evaluation evaluation,
        ScanPageLimits limits,
        LongSupplier nanos) {
      super(scan.lock() != LockStrength.NONE);
      this.scan = scan;
      this.evaluation = evaluation;
      this.limits = limits;
      this.nanos = nanos;
    }

    @Override
    public boolean accept(Key key, byte[] value) {
      Work.checkpoint();
      startClock();
      boolean passed = evaluation.accept(key.bytes(), value);
      long visitedMax = scan.lock().isSpeculative() ? SPECULATIVE_VISITED_MAX : limits.visitedMax();
      boolean enough = ++visited >= visitedMax || (visited % ROWS_BETWEEN_LOOKS == 0 && isLate());
      if (!passed) {
        return enough;
      }
      matches(key);
      return enough || (scan.rowLimit() > 0 && evaluation.rows() >= scan.rowLimit()) || isTooLong();
    }

    @Override
    public boolean accept(RowBlock rows, int from, int to) {
      Work.checkpoint();
      startClock();
      evaluation.accept(rows, from, to);
      visited += to - from;
      boolean looks = visited % ROWS_BETWEEN_LOOKS < to - from;
      return visited >= limits.visitedMax() || isTooLong() || (looks && isLate());
    }

    @Override
    public boolean canRead(RowBlock rows) {
      return evaluation.canRead(rows);
    }

    @Override
    public RowBlock.@Nullable Columns columnsOf(RowBlock rows) {
      return evaluation.columnsOf(rows);
    }

    /// The page's time counts from its first row. If a slow seek used it up, the page would end
    /// after a few rows, and the next one would seek again.
    private void startClock() {
      if (visited == 0) {
        beganNanos = nanos.getAsLong();
      }
    }

    private boolean isLate() {
      return nanos.getAsLong() - beganNanos >= limits.nanos();
    }

    private boolean isTooLong() {
      return scan.byteLimit() > 0 && evaluation.outputBytes() >= scan.byteLimit();
    }

    @Override
    public Answer answer(@Nullable Key resume) {
      byte[] output = evaluation.finish();
      return new Answer.Output(output, evaluation.rows(), visited, matchedKeys(), resume);
    }
  }
}
