package io.massifdb.execution.operator.scan;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.usage.Reads;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.program.ScanOutput;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads spans of an index, chunk by chunk. The filter, the projections and the first phase of an
/// aggregation run at the ranges.
public final class ScanOperator implements OnDemandOperator {
  /// A caller that wants more rows gets whole pages, which are read ahead and can be served from
  /// memory.
  private static final int SMALL_PAGE_ROWS_MAX = 2048;

  private final IndexScan plan;

  /// Null if the scan delivers rows, not groups.
  private final @Nullable ScanAggregation aggregation;

  /// See [ScanSpec#rowKeys]; null if no rows are fetched for the entries.
  private byte @Nullable [] rowKeys;

  private final ScanRestriction restriction;
  private final DataAccess data;
  private final EvaluationContext context;
  private final PlanParts parts;

  /// Counts the rows that are aggregated at the ranges; null if not profiling.
  private final @Nullable PlanProfile profile;

  private final Deque<KeySpans> spans = new ArrayDeque<>(1);
  private List<SqlType> types = List.of();
  private byte[] program = new byte[0];
  private DataReads.@Nullable Chunks chunks;
  private final Deque<Batch> batches = new ArrayDeque<>(1);
  private long rowsLeft;
  private long lastPageRows;

  public ScanOperator(IndexScan plan, DataAccess data, EvaluationContext context, PlanParts parts) {
    this(plan, null, data, context, parts, null);
  }

  static ScanOperator forRows(
      IndexScan plan, byte[] rowKeys, DataAccess data, EvaluationContext context, PlanParts parts) {
    ScanOperator scan = new ScanOperator(plan, data, context, parts);
    scan.rowKeys = rowKeys;
    return scan;
  }

  /// @param aggregation if not null, the scan delivers the groups of its rows
  public ScanOperator(
      IndexScan plan,
      @Nullable ScanAggregation aggregation,
      DataAccess data,
      EvaluationContext context,
      PlanParts parts,
      @Nullable PlanProfile profile) {
    this.plan = plan;
    this.aggregation = aggregation;
    this.restriction = new ScanRestriction(plan, aggregation);
    this.data = data;
    this.context = context;
    this.parts = parts;
    this.profile = profile;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    restriction.restrict(column, keys);
  }

  @Override
  public void open() {
    spans.clear();
    batches.clear();
    lastPageRows = 0;
    SpanEncoder encoder = new SpanEncoder(plan.index(), context);
    List<KeySpan> all = spans(encoder);
    if (plan.reverse()
        && (all.size() < 2 || plan.locking().locks() || !data.reads().hasDistantRanges())) {
      all.forEach(span -> spans.addFirst(KeySpans.of(span)));
    } else if (!all.isEmpty()) {
      spans.add(new KeySpans(all));
    }
    rowsLeft =
        Expressions.count(
            plan.limit(), SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE, "LIMIT", context);
    EncodedProgram encoded =
        EncodedProgram.of(plan, aggregation, restriction.takeKeys(), context, parts);
    types = encoded.types();
    program = encoded.bytes();
    Reads.scan(data.usage(), plan, 1, 0);
  }

  /// Returns the spans that a forward scan has yet to read, if it holds no rows of other spans.
  public @Nullable KeySpans unread() {
    return batches.isEmpty() && spans.isEmpty() && chunks != null ? chunks.unread() : null;
  }

  /// Makes an open forward scan go on with these spans, which must ascend, in place of its own.
  public void continueWith(List<KeySpan> others) {
    close();
    if (!others.isEmpty()) {
      spans.add(new KeySpans(others));
    }
  }

  private List<KeySpan> spans(SpanEncoder encoder) {
    if (plan.spans().skips()) {
      return SkipSpans.of(plan, encoder, data);
    }
    if (rowKeys != null
        && plan.index().unique()
        && plan.spans().isPoints(plan.index().keyColumns().size())) {
      return Each.map(encoder.keys(plan.spans()), KeySpan::of);
    }
    return encoder.spans(plan.spans());
  }

  /// Returns the scan program with this run's parameters bound.
  public static ScanProgram program(IndexScan plan, EvaluationContext context) {
    ProgramBinder binder = new ProgramBinder(context);
    Expression filter = plan.filter();
    return program(
        plan,
        filter == null ? null : binder.bind(filter),
        Each.map(plan.projections(), binder::bind));
  }

  static ScanProgram program(
      IndexScan plan, @Nullable Expression filter, List<Expression> projections) {
    return new ScanProgram(
        plan.index().keyColumns(),
        plan.index().valueLayout(),
        plan.sources(),
        filter,
        projections,
        -1);
  }

  /// Each batch is decoded into vectors of its own.
  @Override
  public boolean hasLastingBatches() {
    return true;
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (batches.isEmpty()) {
      context.checkCancelled();
      DataReads.Chunk chunk = rowsLeft == 0 ? null : nextChunk(pageRows(wanted));
      if (chunk == null) {
        return null;
      }
      byte[] output = chunk.output();
      if (chunk.rows() > 0 && output != null) {
        if (rowsLeft > 0) {
          rowsLeft = Math.max(0, rowsLeft - chunk.rows());
        }
        batches.addAll(ScanOutput.batches(output, types));
      }
    }
    Batch batch = batches.pollFirst();
    // Without projections, a range also returns the columns that the filter read.
    boolean hasColumns = aggregation != null || !plan.columns().isEmpty();
    return batch == null || hasColumns ? batch : batch.withoutColumns();
  }

  /// Returns the page size, which grows each time more rows are needed. 0 means no limit.
  private long pageRows(int wanted) {
    if (plan.locking().locks()) {
      return wanted == ALL ? 0 : wanted;
    }
    lastPageRows = Math.clamp(4 * lastPageRows, wanted, ALL);
    return lastPageRows > SMALL_PAGE_ROWS_MAX || aggregation != null ? 0 : lastPageRows;
  }

  private DataReads.@Nullable Chunk nextChunk(long rowsMax) {
    while (true) {
      DataReads.Chunks open = chunks;
      if (open == null) {
        KeySpans next = spans.pollFirst();
        if (next == null) {
          return null;
        }
        long limit = Math.max(0, rowsLeft);
        Locking locking = rowKeys == null ? plan.locking() : Locking.NONE;
        ScanSpec spec = Specs.scan(next, plan.reverse(), program, limit, locking);
        open = data.reads().scan(rowKeys == null ? spec : spec.withRowKeys(rowKeys));
        open = profile == null ? open : profile.measured(plan, open);
        chunks = open;
      }
      DataReads.Chunk chunk = open.next(rowsMax);
      if (chunk != null) {
        return chunk;
      }
      endScan();
    }
  }

  @Override
  public void close() {
    spans.clear();
    batches.clear();
    endScan();
  }

  private void endScan() {
    if (chunks != null) {
      Reads.scan(data.usage(), plan, 0, chunks.visited());
      chunks.close();
      chunks = null;
    }
  }
}
