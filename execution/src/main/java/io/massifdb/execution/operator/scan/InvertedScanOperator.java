package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Nearest;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.TermCondition;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Asks inverted indexes for candidates, fetches their rows and tests them. When the operands of
/// this run have no terms, as `LIKE '%a%'` has no trigram, it scans the table instead.
public final class InvertedScanOperator implements OnDemandOperator {
  private static final int FETCH_MIN = 16;

  private final PhysicalPlan.InvertedScan plan;
  private final ExecutionContext context;
  private final EvaluationContext scope;
  private final InvertedLayout layout;
  private final EntryProgram program;
  private final @Nullable CompiledExpression recheck;
  private @Nullable ScanOperator wholeTable;
  private @Nullable TermSearch search;
  private Postings candidates = _ -> null;
  private @Nullable Key rest;
  private int fetchSize;
  private long fetched;
  private boolean exact;

  /// @param scope supplies the correlation values
  public InvertedScanOperator(
      PhysicalPlan.InvertedScan plan, ExecutionContext context, EvaluationContext scope) {
    this.plan = plan;
    this.context = context;
    this.scope = scope;
    this.layout = plan.terms().matches().findFirst().orElseThrow().layout();
    PhysicalPlan.IndexScan table = plan.table();
    this.program = new EntryProgram(table, context.parts());
    TermCondition.Recheck test = plan.recheck();
    this.recheck = test == null ? null : Evaluator.compile(test.condition());
  }

  @Override
  public void open() {
    Nearest nearest = plan.nearest();
    if (nearest != null) {
      open(around(nearest, (TermCondition.Match) plan.terms()));
      return;
    }
    TermQuery guarded = overGuardKeys(plan.terms());
    open(guarded == null ? query(plan.terms()) : guarded);
    exact &= guarded == null;
  }

  /// Returns null unless the condition matches every column of an exclusion constraint, as the
  /// search for one entity's rows in a period does.
  private @Nullable TermQuery overGuardKeys(TermCondition condition) {
    if (!layout.excludes() || !(condition instanceof TermCondition.And and)) {
      return null;
    }
    Map<Integer, TermQuery> byPlace = new TreeMap<>();
    for (TermCondition each : and.operands()) {
      if (each instanceof TermCondition.Match match
          && !match.anyElement()
          && match.layout().prefix().equals(layout.prefix())) {
        Object operand = Evaluator.evaluateConstant(match.operand(), scope);
        if (operand != null) {
          byPlace.putIfAbsent(
              match.place(), match.part().scheme().query(match.operator(), operand, scope));
        }
      }
    }
    return byPlace.size() == layout.parts().size()
        ? layout.overGuardKeys(List.copyOf(byPlace.values()))
        : null;
  }

  /// Returns the query with the smallest radius that contains enough rows. All rows outside the
  /// radius sort after these.
  private TermQuery around(Nearest nearest, TermCondition.Match match) {
    Object operand = Evaluator.evaluateConstant(match.operand(), scope);
    if (operand == null
        || !(Evaluator.evaluateConstant(nearest.count(), scope) instanceof Long count)) {
      return TermQuery.ALL;
    }
    Expressions distance = new Expressions(List.of(nearest.distance()));
    TermScheme scheme = match.part().scheme();
    for (double radius : scheme.radii(match.operator())) {
      TermQuery query =
          match.layout().overKeys(match.place(), scheme.within(match.operator(), operand, radius));
      if (query.equals(TermQuery.ALL) || findsEnough(query, distance, radius, count)) {
        return query;
      }
    }
    return TermQuery.ALL;
  }

  private boolean findsEnough(TermQuery query, Expressions distance, double radius, long count) {
    long near = 0;
    try {
      open(query);
      for (Batch rows = next(1); rows != null; rows = near < count ? next(1) : null) {
        Vector distances = distance.evaluate(rows, scope)[0];
        for (int i = 0; i < rows.size(); i++) {
          near +=
              distances.get(rows.row(i)) instanceof Number it && it.doubleValue() <= radius ? 1 : 0;
        }
      }
    } finally {
      close();
    }
    return near >= count;
  }

  private void open(TermQuery query) {
    TermCondition.Recheck test = plan.recheck();
    exact =
        test != null && TermSearch.answersExactly(query) && Each.all(test.matches(), this::isExact);
    if (query.equals(TermQuery.ALL)) {
      wholeTable = new ScanOperator(plan.table(), context.data(), scope, context.parts());
      wholeTable.open();
      return;
    }
    search = new TermSearch(layout, context);
    candidates = search.postings(query);
    rest = layout.rowPrefix();
    fetchSize = FETCH_MIN;
    fetched = 0;
  }

  private boolean isExact(TermCondition.Match match) {
    Object operand = Evaluator.evaluateConstant(match.operand(), scope);
    return operand != null && match.part().scheme().isExact(match.operator(), operand);
  }

  private TermQuery query(TermCondition condition) {
    return switch (condition) {
      case TermCondition.And and -> all(and.operands());
      case TermCondition.Or or -> TermQuery.or(Each.map(or.operands(), this::query));
      case TermCondition.Match match -> {
        Object operand = Evaluator.evaluateConstant(match.operand(), scope);
        yield match.anyElement() && operand instanceof ArrayValue array
            ? TermQuery.or(array.values().stream().map(element -> query(match, element)).toList())
            : query(match, operand);
      }
    };
  }

  private TermQuery query(TermCondition.Match match, @Nullable Object operand) {
    return operand == null
        ? TermQuery.NONE
        : match
            .layout()
            .overKeys(match.place(), match.part().scheme().query(match.operator(), operand, scope));
  }

  /// A scalar has one term, so the two halves of a BETWEEN make one span.
  private TermQuery all(List<TermCondition> conditions) {
    List<TermQuery> queries = new ArrayList<>();
    Map<List<Integer>, TermQuery.Span> scalars = new LinkedHashMap<>();
    for (TermCondition condition : conditions) {
      TermQuery query = query(condition);
      if (condition instanceof TermCondition.Match match
          && match.part().isScalar()
          && query instanceof TermQuery.Span span) {
        scalars.merge(
            List.of(match.index().indexId(), match.place()), span, InvertedScanOperator::common);
      } else {
        queries.add(query);
      }
    }
    scalars.values().forEach(span -> queries.add(TermQuery.span(span.first(), span.last())));
    return TermQuery.and(queries);
  }

  private static TermQuery.Span common(TermQuery.Span one, TermQuery.Span other) {
    return new TermQuery.Span(
        Arrays.compareUnsigned(one.first(), other.first()) > 0 ? one.first() : other.first(),
        Arrays.compareUnsigned(one.last(), other.last()) < 0 ? one.last() : other.last(),
        false);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    if (recheck == null || exact) {
      return nextFound(wanted);
    }
    // The batches grow, so that a small LIMIT does not read a large table row by row.
    for (int size = wanted; ; size = Math.clamp(2L * size, 1, Batch.CAPACITY)) {
      Batch rows = nextFound(size);
      if (rows == null) {
        return null;
      }
      int[] selection = new int[rows.size()];
      int passed = recheck.filter(rows, selection, scope);
      if (passed > 0) {
        return rows.select(selection, passed);
      }
    }
  }

  private @Nullable Batch nextFound(int wanted) {
    if (wholeTable != null) {
      return wholeTable.next(wanted);
    }
    while (rest != null) {
      scope.checkCancelled();
      Batch passed = fetch(nextKeys(Math.clamp(wanted, fetchSize, Batch.CAPACITY)));
      fetchSize = Math.min(2 * fetchSize, Batch.CAPACITY);
      if (passed.size() > 0) {
        return plan.columns().isEmpty() ? passed.withoutColumns() : passed;
      }
    }
    return null;
  }

  private List<Key> nextKeys(int count) {
    List<Key> keys = new ArrayList<>();
    while (rest != null && keys.size() < count) {
      Key key = candidates.seek(rest);
      rest = key == null ? null : key.next();
      if (key != null) {
        keys.add(key);
      }
    }
    return keys;
  }

  private Batch fetch(List<Key> keys) {
    List<byte @Nullable []> values =
        keys.isEmpty() ? List.of() : context.data().reads().read(keys, ReadSpec.PLAIN).values();
    List<Key> present = new ArrayList<>();
    List<byte[]> rows = EntryProgram.present(keys, values, present);
    fetched += rows.size();
    return program.run(present, rows, scope);
  }

  @Override
  public void close() {
    if (wholeTable != null) {
      wholeTable.close();
      wholeTable = null;
    }
    if (search != null) {
      report(search.entries());
      search = null;
    }
    candidates.close();
    candidates = _ -> null;
    rest = null;
  }

  /// Counts one scan for each index, and attributes all entries and rows to the first.
  private void report(long entries) {
    List<IndexLayout> indexes = plan.terms().indexes();
    TableUsage usage = context.data().usage();
    for (int i = 0; i < indexes.size(); i++) {
      usage.read(indexes.get(i).tableId(), indexes.get(i).indexId(), 1, i == 0 ? entries : 0);
    }
    usage.fetched(indexes.getFirst().tableId(), indexes.getFirst().indexId(), fetched);
  }
}
