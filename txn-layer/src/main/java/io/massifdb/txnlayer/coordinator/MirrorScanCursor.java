package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.mirror.IndexMirror;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Scans an index without locks, page by page, in the gateway's mirror. From the first page for
/// which there is no valid mirror, it leaves the rest of the scan to the ranges.
final class MirrorScanCursor implements ScanCursor {
  /// A page ends after this many rows, so that a reader who wants few does not pay for all.
  private static final int VISITED_MAX = 8_192;

  private final TransactionContext context;
  private final Timestamps timestamps;
  private final ReadSet reads;
  private final MirrorReads mirrors;
  private final MirroredIndex index;
  private final ScanSpec spec;

  /// Opens a scan of the ranges in the view in which this one began, however late that happens.
  private final Function<ScanSpec, ScanCursor> ranges;

  /// The spans that are left, in the order of the scan.
  private final Deque<KeySpan> rest;

  private long rowsLeft;
  private long visited;
  private @Nullable ScanCursor atRanges;

  MirrorScanCursor(
      TransactionContext context,
      Timestamps timestamps,
      ReadSet reads,
      MirrorReads mirrors,
      MirroredIndex index,
      ScanSpec spec,
      Function<ScanSpec, ScanCursor> ranges) {
    this.context = context;
    this.timestamps = timestamps;
    this.reads = reads;
    this.mirrors = mirrors;
    this.index = index;
    this.spec = spec;
    this.ranges = ranges;
    List<KeySpan> spans = spec.spans().all();
    this.rest = new ArrayDeque<>(spec.reverse() ? spans.reversed() : spans);
    this.rowsLeft = spec.rowLimit();
  }

  @Override
  public @Nullable ScanChunk next(long rowsMax) {
    while (!rest.isEmpty()) {
      long rows = rowsMax == 0 || (rowsLeft > 0 && rowsLeft < rowsMax) ? rowsLeft : rowsMax;
      ScanChunk chunk =
          spec.seesOwnStatement()
              ? timestamps.<@Nullable ScanChunk>atPresent(() -> page(rows))
              : page(rows);
      if (chunk != null) {
        return chunk;
      }
    }
    return atRanges == null ? null : atRanges.next(rowsMax);
  }

  /// Reads one page and ends the scan. Returns null if the caller must scan again.
  @Nullable ScanPage firstPage() {
    try {
      ScanChunk chunk = page(rowsLeft);
      return atRanges != null
          ? null
          : new ScanPage(
              chunk == null ? new ScanChunk.Pairs(List.of()) : chunk,
              visited,
              rest.isEmpty() ? null : restInKeyOrder());
    } catch (ProgramFailedException _) {
      return null; // the caller may never need this page
    } finally {
      close();
    }
  }

  private KeySpans restInKeyOrder() {
    List<KeySpan> spans = List.copyOf(rest);
    return new KeySpans(spec.reverse() ? spans.reversed() : spans);
  }

  /// Returns null if the page has no pairs, or if the ranges have taken over.
  private @Nullable ScanChunk page(long rowsMax) {
    IndexMirror mirror = mirrors.toRead(index);
    if (mirror == null) {
      turnToRanges();
      return null;
    }
    byte[] program = spec.program();
    try {
      Page page =
          new Page(
              program == null ? null : mirrors.programs().begin(program, rowsMax, rowsMax > 0),
              rowsMax);
      while (!rest.isEmpty() && !page.isFull()) {
        readFrom(mirror, page);
      }
      ScanChunk chunk = page.finish();
      rowsLeft -= spec.rowLimit() > 0 ? page.rows() : 0;
      if (spec.rowLimit() > 0 && rowsLeft <= 0) {
        rest.clear();
      }
      return chunk;
    } catch (ScanEvaluator.ProgramFailure failure) {
      rest.forEach(this::noteRead); // the failure depends on the data
      throw new ProgramFailedException(failure.error());
    }
  }

  /// Reads from the next span until a block or the page ends.
  private void readFrom(IndexMirror mirror, Page page) {
    Work.checkpoint();
    KeySpan span = rest.getFirst();
    IndexMirror.Rows rows = mirror.nextRows(span, spec.reverse());
    KeySpan read = span;
    KeySpan left = null;
    if (rows != null) {
      Key last = new Key(rows.block().key(page.take(rows)));
      read = spec.reverse() ? span.from(last) : span.before(last.next());
      left = spec.reverse() ? span.before(last) : span.from(last.next());
    }
    rest.removeFirst();
    if (left != null) {
      rest.addFirst(left);
    }
    if (read != null) {
      noteRead(read);
    }
  }

  private void noteRead(KeySpan span) {
    reads.noteScan(span, spec.filter(), spec.guard());
  }

  private void turnToRanges() {
    KeySpans spans = restInKeyOrder();
    rest.clear();
    atRanges = ranges.apply(spec.over(spans, rowsLeft));
  }

  @Override
  public long visited() {
    return visited + (atRanges == null ? 0 : atRanges.visited());
  }

  @Override
  public void close() {
    rest.clear();
    if (atRanges != null) {
      atRanges.close();
    }
  }

  /// Collects rows as raw pairs or through a program.
  private final class Page {
    private final ScanEvaluator.@Nullable Evaluation evaluation;
    private final long rowsMax;
    private final long bytesMax =
        spec.chunkBytes() > 0 ? spec.chunkBytes() : context.gateway.limits().pageBytesMax();
    private final long visitedBefore = visited;
    private final List<KeyValue> pairs = new ArrayList<>();
    private long pairBytes;

    Page(ScanEvaluator.@Nullable Evaluation evaluation, long rowsMax) {
      this.evaluation = evaluation;
      this.rowsMax = rowsMax;
    }

    /// Takes at least one of the rows, and returns the number of the last that it took.
    int take(IndexMirror.Rows rows) {
      RowBlock block = rows.block();
      if (evaluation != null && rowsMax == 0 && !spec.reverse()) {
        evaluation.accept(block, rows.from(), rows.to());
        visited += rows.to() - rows.from();
        return rows.to() - 1;
      }
      int step = spec.reverse() ? -1 : 1;
      int last = spec.reverse() ? rows.from() : rows.to() - 1;
      int row = spec.reverse() ? rows.to() - 1 : rows.from();
      for (take(block, row); row != last && !isFull(); take(block, row)) {
        row += step;
      }
      return row;
    }

    private void take(RowBlock block, int row) {
      Work.checkpoint();
      visited++;
      byte[] key = block.key(row);
      byte[] value = block.value(row);
      if (evaluation != null) {
        var _ = evaluation.accept(key, value);
      } else {
        pairs.add(new KeyValue(new Key(key), value));
        pairBytes += (long) key.length + value.length;
      }
    }

    long rows() {
      return evaluation == null ? pairs.size() : evaluation.rows();
    }

    boolean isFull() {
      long taken = visited - visitedBefore;
      return taken >= VISITED_MAX
          || (rowsMax > 0 && rows() >= rowsMax)
          || (taken > 0 && (evaluation == null ? pairBytes : evaluation.outputBytes()) >= bytesMax);
    }

    @Nullable ScanChunk finish() {
      if (evaluation == null) {
        return pairs.isEmpty() ? null : new ScanChunk.Pairs(pairs);
      }
      byte[] output = evaluation.finish();
      return new ScanChunk.Output(output, evaluation.rows());
    }
  }
}
