package io.massifdb.execution.write.erasure;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.scan.ScanOperator;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.usage.Reads;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.txnlayer.TransactionErasures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The scan of a DELETE that may leave its rows to the ranges. It delivers its first rows like any
/// scan, so a small statement loses nothing. Once the statement is large, it has the other rows
/// erased, and delivers only those that somebody else has touched. The ordinary path then waits for
/// them, follows them, or fails.
public final class ErasingScan implements Operator {
  /// With fewer rows, the commands of an erasure and of its indexes would cost more than the rows.
  private static final int FIRST_ROWS_MAX = 2 * Batch.CAPACITY;

  private static final int BUFFER_BYTES_PER_FIRST_ROW = 4096;

  /// Each span takes a command of its own, so a list of keys is better read.
  private static final int SPANS_MAX = 8;

  /// A table with so many contended rows is in the hands of another large writer.
  private static final int LEFT_MAX = 10_000;

  private final IndexScan plan;
  private final TableLayout table;
  private final ScanOperator scan;
  private final ExecutionContext context;
  private final BooleanSupplier isOnlyWriter;
  private final LongConsumer count;
  private long delivered;
  private boolean isDecided;

  /// @param isOnlyWriter whether no other part of the statement writes the table
  /// @param count receives the number of the erased rows
  public ErasingScan(
      IndexScan plan,
      TableLayout table,
      ExecutionContext context,
      BooleanSupplier isOnlyWriter,
      LongConsumer count) {
    this.plan = plan;
    this.table = table;
    this.scan = new ScanOperator(plan, context.data(), context.evaluation(), context.parts());
    this.context = context;
    this.isOnlyWriter = isOnlyWriter;
    this.count = count;
  }

  @Override
  public void open() {
    delivered = 0;
    isDecided = false;
    scan.open();
  }

  @Override
  public boolean hasLastingBatches() {
    return scan.hasLastingBatches();
  }

  @Override
  public @Nullable Batch next() {
    DataWrites.Buffer buffer = context.data().writes().buffer();
    if (isDecided || buffer == null) {
      return scan.next();
    }
    int firstRows = Math.clamp(buffer.bytesMax() / BUFFER_BYTES_PER_FIRST_ROW, 2, FIRST_ROWS_MAX);
    // Only a large statement holds writes while it still reads.
    KeySpans unread = delivered >= firstRows && buffer.held() != null ? scan.unread() : null;
    if (unread != null) {
      isDecided = true;
      if (unread.all().size() <= SPANS_MAX && needsNoRows()) {
        scan.continueWith(erase(unread, buffer));
      }
      return scan.next();
    }
    Batch batch = scan.next(firstRows);
    delivered += batch == null ? 0 : batch.size();
    return batch;
  }

  /// Publications and cursors follow single rows.
  private boolean needsNoRows() {
    DataAccess data = context.data();
    RowMoves moves = data.rowMoves();
    return data.journal().heading(table.tableId()) == null
        && (moves == null || !moves.isWatched(table))
        && isOnlyWriter.getAsBoolean();
  }

  /// Returns the spans that are left.
  private List<KeySpan> erase(KeySpans spans, DataWrites.Buffer buffer) {
    byte[] program =
        plan.filter() == null ? null : ScanOperator.program(plan, context.evaluation()).encode();
    ErasedEntries entries = new ErasedEntries(plan, table, context, buffer);
    List<KeySpan> left = new ArrayList<>();
    for (KeySpan span : spans.all()) {
      for (KeySpan rest = span; rest != null; ) {
        context.evaluation().checkCancelled();
        TransactionErasures.Page page =
            left.size() < LEFT_MAX
                ? context.data().writes().erasures().eraseRows(rest, program)
                : null;
        if (page == null) {
          left.add(rest);
          break;
        }
        page.left().forEach(key -> left.add(KeySpan.of(key)));
        entries.add(page);
        note(page);
        rest = page.rest();
      }
    }
    entries.finish();
    return left;
  }

  private void note(TransactionErasures.Page page) {
    count.accept(page.erased());
    Reads.scan(context.data().usage(), plan, 0, page.visited());
    context.data().usage().written(table.tableId(), Change.DELETE, page.erased());
    PlanProfile profile = context.profile();
    if (profile != null) {
      profile.addRows(plan, page.erased());
    }
  }

  @Override
  public void close() {
    scan.close();
  }
}
