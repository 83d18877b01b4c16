package io.massifdb.execution.operator.scan;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.execution.vectorindex.TreeSearch;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.nearest.Candidates.Candidate;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Delivers every row of a table once, nearly in the order of their distance from an operand.
///
/// It works in rounds, each for four times as many rows as the last. A round asks the vector index
/// for candidates, fetches the rows that it has not seen, and ranks them by their exact distance.
/// Where the index would not save work, the remaining rows follow from an exact scan. So a filter
/// never starves a LIMIT, and rows without a distance come last.
///
/// The rounds do not depend on how many rows are wanted. So the pages that OFFSET cuts from one
/// search neither overlap nor leave gaps.
public final class VectorScanOperator implements OnDemandOperator {
  private static final int USUAL_LIMIT = 10;
  private static final int GROWTH = 4;

  /// This bounds the memory of a search. More fetches would take longer than a scan.
  private static final int CANDIDATES_MAX = 8192;

  /// Nor is more than one row in this many fetched by key.
  private static final int FETCHED_PART = 4;

  private static final int FETCHED_AT_ONCE = 128;
  private static final int ROW_OVERHEAD_BYTES = 128;

  private final PhysicalPlan.VectorScan plan;
  private final VectorLayout layout;
  private final ExecutionContext context;
  private final EvaluationContext scope;
  private final Supplier<Operator> exactScans;
  private final EntryProgram program;
  private final Expressions measures;

  /// The rows that have been fetched for the index, whether or not they passed the filter.
  private final Set<Key> seen = new HashSet<>();

  /// Rows that a row which is not fetched yet may still precede.
  private final List<Found> waiting = new ArrayList<>();

  private float @Nullable [] query;
  private @Nullable TreeSearch search;
  private @Nullable Operator exact;
  private final Deque<Key> exactKeys = new ArrayDeque<>();

  /// How many rows the last round was for.
  private long goal;

  /// How many rows at the start of [#waiting] may be delivered.
  private int ripe;

  private long delivered;
  private long fetched;
  private long reservedBytes;

  /// @param score what the index would have said, had its entry been exact and current
  private record Found(Key key, @Nullable Object[] row, double distance, float score) {}

  /// @param scope supplies the correlation values
  /// @param exactScans makes an operator for the plan's exact scan
  public VectorScanOperator(
      PhysicalPlan.VectorScan plan,
      ExecutionContext context,
      EvaluationContext scope,
      Supplier<Operator> exactScans) {
    this.plan = plan;
    this.layout = requireNonNull(plan.index().vectors());
    this.context = context;
    this.scope = scope;
    this.exactScans = exactScans;
    this.program = new EntryProgram(plan.table(), context.parts());
    this.measures = new Expressions(plan.measures(), context.parts());
  }

  @Override
  public void open() {
    query = layout.point(Evaluator.evaluateConstant(plan.operand(), scope));
    search = query == null ? null : TreeSearch.begin(layout, query, context.data(), scope);
    goal = 0;
    delivered = 0;
    fetched = 0;
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (ripe == 0 && exact == null) {
      scope.checkCancelled();
      goal = Math.max(USUAL_LIMIT, GROWTH * goal);
      if (search == null || !searchFor(goal, search)) {
        beginExactScan();
      }
    }
    return exact == null ? takeRipe() : nextExact(exact, wanted);
  }

  /// Runs one round. Returns false if it would fetch too many rows.
  private boolean searchFor(long rows, TreeSearch tree) {
    int oversampling = layout.nearness().oversampling();
    long count = oversampling * (rows + rows / 2 + tree.width() / 4 + 1);
    if (count > Math.min(CANDIDATES_MAX, tree.rows() / FETCHED_PART)) {
      return false;
    }
    List<Candidate> candidates = tree.best((int) count, Math.sqrt((double) rows / USUAL_LIMIT));
    if (candidates.isEmpty()) {
      return true;
    }
    List<Key> unseen = new ArrayList<>();
    for (Candidate candidate : candidates) {
      if (seen.add(candidate.key())) {
        unseen.add(candidate.key());
      }
    }
    for (int from = 0; from < unseen.size(); from += FETCHED_AT_ONCE) {
      measure(unseen.subList(from, Math.min(unseen.size(), from + FETCHED_AT_ONCE)));
    }
    // The rows that were not fetched score about this or worse. So does a row whose entry is stale,
    // if it has moved away.
    float horizon = candidates.get((candidates.size() - 1) / oversampling).score();
    long within = waiting.stream().filter(it -> it.score() <= horizon).count();
    // Rows beyond the goal wait for a wider round, which may find nearer ones.
    ripe = (int) Math.min(within, rows - delivered);
    waiting.sort(Comparator.comparingDouble(Found::distance));
    return true;
  }

  private void measure(List<Key> keys) {
    List<Key> present = new ArrayList<>();
    Batch rows = fetch(keys, present);
    if (rows.size() == 0) {
      return;
    }
    long bytes =
        rows.memoryBytes() * rows.size() / rows.rowCount()
            + (long) ROW_OVERHEAD_BYTES * keys.size();
    context.memory().reserve(bytes);
    reservedBytes += bytes;
    Vector[] values = measures.evaluate(rows, scope);
    for (int i = 0; i < rows.size(); i++) {
      int row = rows.row(i);
      float[] point = layout.point(values[1].get(row));
      if (point != null && values[0].get(row) instanceof Double distance) {
        float score = layout.nearness().score(requireNonNull(query), point);
        waiting.add(new Found(present.get(row), rows.datums(i), distance, score));
      } else {
        seen.remove(present.get(row));
      }
    }
  }

  /// @param present receives the key of each physical row of the result
  private Batch fetch(List<Key> keys, List<Key> present) {
    List<byte @Nullable []> values = context.data().reads().read(keys, ReadSpec.PLAIN).values();
    List<byte[]> rows = EntryProgram.present(keys, values, present);
    fetched += rows.size();
    return program.run(present, rows, scope);
  }

  private Batch takeRipe() {
    List<Found> taken = waiting.subList(0, Math.min(ripe, Batch.CAPACITY));
    Vector[] columns = Batch.vectors(plan.types(), taken.size());
    for (Found found : taken) {
      for (int c = 0; c < columns.length; c++) {
        columns[c].append(found.row()[c]);
      }
    }
    Batch rows = new Batch(taken.size(), columns);
    ripe -= taken.size();
    delivered += taken.size();
    taken.clear();
    return rows;
  }

  private void beginExactScan() {
    waiting.forEach(it -> seen.remove(it.key()));
    waiting.clear();
    exact = exactScans.get();
    exact.open();
  }

  private @Nullable Batch nextExact(Operator scan, int wanted) {
    IndexLayout primary = plan.table().index();
    while (true) {
      scope.checkCancelled();
      if (exactKeys.isEmpty()) {
        Batch keys = scan.next();
        if (keys == null) {
          return null;
        }
        for (int i = 0; i < keys.size(); i++) {
          exactKeys.add(
              primary.keyOf(Arrays.asList(keys.datums(i, 0, primary.keyColumns().size()))));
        }
        exactKeys.removeIf(seen::contains);
      }
      List<Key> next = new ArrayList<>();
      while (!exactKeys.isEmpty()
          && next.size() < Math.clamp(wanted, USUAL_LIMIT, FETCHED_AT_ONCE)) {
        next.add(exactKeys.remove());
      }
      Batch rows = next.isEmpty() ? null : fetch(next, new ArrayList<>());
      if (rows != null && rows.size() > 0) {
        return rows;
      }
    }
  }

  @Override
  public void close() {
    if (search != null) {
      TableUsage usage = context.data().usage();
      usage.read(plan.index().tableId(), plan.index().indexId(), 1, search.visited());
      usage.fetched(plan.index().tableId(), plan.index().indexId(), fetched);
      search = null;
    }
    seen.clear();
    waiting.clear();
    exactKeys.clear();
    ripe = 0;
    context.memory().release(reservedBytes);
    reservedBytes = 0;
    if (exact != null) {
      Operator scan = exact;
      exact = null;
      scan.close();
    }
  }
}
