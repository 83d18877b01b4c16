package io.massifdb.planner.translate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.distribute.Exchanges;
import io.massifdb.planner.distribute.PartialAggregates;
import io.massifdb.planner.locking.LockPlacement;
import io.massifdb.planner.locking.LockedRows;
import io.massifdb.planner.phase.Phases;
import io.massifdb.planner.piece.Computes;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.JoinInput;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.piece.RowOrders;
import io.massifdb.planner.piece.SortPlans;
import io.massifdb.planner.piece.UnusedEmbeddings;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Recursion;
import io.massifdb.planner.rex.Literals;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.planner.scalar.Disjunctions;
import io.massifdb.planner.scalar.Inlining;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Collect;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Spool;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Translates the logical algebra to physical plans, in one walk from the root. It pushes the
/// needed columns and the conditions as far down as they can go, and builds [Piece]s on the way up.
final class RelTranslator implements JoinInput.Translator {
  private final RexTranslator rex;
  private final Leaves leaves;
  private final JoinTranslator joins;
  private final CardinalityEstimator estimator;
  private final PartialAggregates phases;
  private final Exchanges exchanges;
  private final Phases rules;
  private final PlannerSettings settings;

  /// The translator that has the CTEs of the statement.
  private RelTranslator statement = this;

  /// The shared queries seen so far, each after those that it reads.
  private final List<PhysicalPlan.Cte> ctes = new ArrayList<>();

  private final Map<Integer, Piece> cteScans = new HashMap<>();

  public RelTranslator(
      RexTranslator rex,
      Leaves leaves,
      CardinalityEstimator estimator,
      PlannerSettings settings,
      Phases rules) {
    this.rex = rex;
    this.rules = rules;
    this.settings = settings;
    this.leaves = leaves;
    this.estimator = estimator;
    this.joins = new JoinTranslator(this, leaves.goals(), estimator, settings);
    this.exchanges = new Exchanges(estimator, settings);
    this.phases =
        new PartialAggregates(estimator, exchanges, settings.allows(Technique.PARTIAL_AGGREGATE));
  }

  /// Plans the whole node, with its columns in order and under these names. An untyped literal
  /// becomes text for the client.
  public PhysicalPlan root(RelNode node, List<String> names) {
    List<Integer> all = all(node).subList(0, names.size());
    List<SqlType> types = RelTypes.types(node);
    types.replaceAll(type -> type.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : type);
    PhysicalPlan plan =
        translate(rules.optimize(node, this::cost), new TreeSet<>(all), List.of())
            .exactly(all, names, types)
            .plan();
    return ctes.isEmpty() ? plan : new PhysicalPlan.WithCtes(ctes, plan);
  }

  private double cost(RelNode node) {
    return goals().costs().total(complete(node, List.of(), null).plan());
  }

  private Piece shared(int id, String name, RelNode rows) {
    Piece scan = cteScans.get(id);
    if (scan == null) {
      Piece whole =
          translate(rules.optimize(rows, this::cost), new TreeSet<>(all(rows)), List.of())
              .exactly(all(rows), rows.getRowType().getFieldNames(), RelTypes.types(rows));
      ctes.add(new PhysicalPlan.Cte(id, whole.plan()));
      scan =
          Piece.identity(
              new PhysicalPlan.CteScan(whole.plan().columns(), id, name, whole.rows()),
              whole.rows());
      cteScans.put(id, scan);
    }
    return scan;
  }

  private Piece gate(Gate gate) {
    Piece input = complete(gate.getInput(), List.of(), null);
    return gated(gate, input, conjuncts(gate.getCondition(), List.of()));
  }

  /// Starts the input only if the conditions hold: an Apply runs its right side only for a left
  /// row, and the left side here has one row or none.
  private static Piece gated(RelNode node, Piece input, List<Expression> conditions) {
    if (conditions.isEmpty()) {
      return input;
    }
    Piece row = Piece.identity(new PhysicalPlan.Values(List.of(), List.of(List.of())), 1);
    int unread = node.getCluster().createCorrel().getId();
    PhysicalPlan plan =
        new PhysicalPlan.Apply(
            input.plan().columns(),
            row.filtered(conditions).plan(),
            input.plan(),
            JoinKind.INNER,
            unread);
    return new Piece(plan, input.positions(), input.rows());
  }

  /// All columns of the node, in their order and under their names.
  ///
  /// @param first null = all rows, in any order
  public Piece complete(RelNode node, List<Expression> conditions, @Nullable FirstRows first) {
    List<Integer> all = all(node);
    Piece piece = translate(node, new TreeSet<>(all), conditions, first);
    return piece.exactly(all, node.getRowType().getFieldNames(), RelTypes.types(node));
  }

  static List<Integer> all(RelNode node) {
    List<Integer> all = new ArrayList<>();
    for (int i = 0; i < node.getRowType().getFieldCount(); i++) {
      all.add(i);
    }
    return all;
  }

  /// @param needed columns of the node that must be carried
  /// @param conditions over the node's columns; the piece delivers only rows for which they are
  ///   true
  public Piece translate(RelNode node, SortedSet<Integer> needed, List<Expression> conditions) {
    Work.checkpoint();
    if (excludeAll(conditions)) {
      return nothing(node);
    }
    return switch (node) {
      case LockedRows locked ->
          new LateLocks(locked, this, leaves).translate(needed, conditions, null);
      case TableScan scan when Leaves.isStored(scan) -> table(scan, needed, conditions, null);
      case SecurityBarrier barrier -> Barriers.translate(barrier, needed, conditions, null, this);
      case Gate gate -> gate(gate).filtered(conditions);
      case Filter filter -> translate(filter.getInput(), needed, with(filter, conditions));
      case Project project -> project(project, needed, conditions, null);
      case TableScan scan -> leaves.scan(scan, needed, conditions);
      case Join join -> joins.join(join, needed, conditions, null);
      case Aggregate aggregate -> aggregates().translate(aggregate, needed, conditions, null);
      case org.apache.calcite.rel.core.Sort sort -> sort(sort, needed, conditions);
      case Values values -> values(values).filtered(conditions);
      case SharedScan scan ->
          statement
              .shared(scan.query().id(), scan.query().name(), scan.query().rows())
              .filtered(conditions);
      case Once once -> shared(once.cteId(), "sub-query", once.rows()).filtered(conditions);
      case ConflictRow row -> row.piece().filtered(conditions);
      case SetOp operation -> new SetOperations(this, operation).translate(needed, conditions);
      case Correlate correlate -> joins.correlate(correlate, needed, conditions, null);
      case TableFunctionScan scan -> leaves.function(scan, rex).filtered(conditions);
      case Collect collect -> collect(collect).filtered(conditions);
      case RepeatUnion repeat -> recursion(repeat).filtered(conditions);
      case Spool spool -> translate(spool.getInput(), needed, conditions);
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, node.getRelTypeName() + " is not supported");
    };
  }

  @Override
  public Piece translate(
      RelNode node,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    return first == null
        ? translate(node, needed, conditions)
        : first(node, needed, conditions, first);
  }

  /// As [#translate], but only the first rows, in their order.
  public Piece first(
      RelNode node, SortedSet<Integer> needed, List<Expression> conditions, FirstRows first) {
    if (excludeAll(conditions)) {
      return first.limited(nothing(node));
    }
    SortedSet<Integer> wide = ExpressionTree.withColumns(needed, first.values());
    return switch (node) {
      case LockedRows locked ->
          new LateLocks(locked, this, leaves).translate(needed, conditions, first);
      case org.apache.calcite.rel.core.Sort sort
          when sort.fetch == null
              && sort.offset == null
              && first.keys().isEmpty()
              && volatileOf(conditions).isEmpty() ->
          exchanged(first(sort.getInput(), needed, conditions, first.orderedBy(keys(sort))));
      case SecurityBarrier barrier -> Barriers.translate(barrier, needed, conditions, first, this);
      case Gate gate -> first.of(translate(gate, wide, conditions));
      case Filter filter -> first(filter.getInput(), needed, with(filter, conditions), first);
      case Project project -> project(project, needed, conditions, first);
      case TableScan scan when Leaves.isStored(scan) -> table(scan, needed, conditions, first);
      case Join join -> joins.join(join, wide, conditions, first);
      case Correlate correlate -> joins.correlate(correlate, wide, conditions, first);
      case Aggregate aggregate -> aggregates().translate(aggregate, wide, conditions, first);
      case Union union when union.all ->
          new SetOperations(this, union).first(wide, conditions, first);
      default -> first.of(translate(node, wide, conditions));
    };
  }

  private AggregateTranslator aggregates() {
    return new AggregateTranslator(this, estimator, phases);
  }

  RowGoals goals() {
    return leaves.goals();
  }

  private Piece table(
      TableScan scan,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    List<Expression> ofOuterRow = Each.filter(conditions, RelTranslator::readsOuterRowAlone);
    List<Expression> own =
        ofOuterRow.isEmpty() ? conditions : Each.filter(conditions, it -> !ofOuterRow.contains(it));
    Piece rows = leaves.table(scan, needed, own, first);
    return gated(scan, rows != null ? rows : lockedLate(scan, needed, own, first), ofOuterRow);
  }

  /// Such a condition is tested once, before the table is read.
  private static boolean readsOuterRowAlone(Expression condition) {
    return !ExpressionTree.hasColumns(condition)
        && ExpressionTree.any(condition, Expression.Correlation.class::isInstance)
        && !ExpressionTree.isVolatile(condition);
  }

  /// Plans the node so that it locks only the rows that pass the conditions and are requested.
  Piece lockedLate(
      RelNode node,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    return new LateLocks(LockPlacement.above(node), this, leaves)
        .translate(needed, conditions, first);
  }

  /// Plans the retest of a locked row. It shares the statement's CTEs but has its own subqueries.
  PhysicalPlan.WithCtes retest(
      RelNode node, SortedSet<Integer> needed, List<Expression> conditions) {
    RelTranslator own = new RelTranslator(rex, leaves, estimator, settings, rules);
    own.statement = statement;
    Piece row =
        own.translate(rules.withoutSubQueries(node), needed, conditions)
            .exactly(
                List.copyOf(needed),
                Each.map(needed, node.getRowType().getFieldNames()::get),
                Each.map(needed, RelTypes.types(node)::get));
    return new PhysicalPlan.WithCtes(own.ctes, row.plan());
  }

  RexTranslator rex() {
    return rex;
  }

  public static boolean isNeverTrue(Expression condition) {
    return condition instanceof Constant constant && !Boolean.TRUE.equals(constant.value());
  }

  private static boolean excludeAll(List<Expression> conditions) {
    for (Expression condition : conditions) {
      if (isNeverTrue(condition)) {
        return true;
      }
    }
    return false;
  }

  static Piece nothing(RelNode node) {
    return Piece.identity(new PhysicalPlan.Values(RelTypes.columns(node), List.of()), 1);
  }

  private List<Expression> with(Filter filter, List<Expression> conditions) {
    List<Expression> all = new ArrayList<>(conditions);
    all.addAll(conjuncts(filter.getCondition(), RelTypes.types(filter.getInput())));
    return all;
  }

  public List<Expression> conjuncts(RexNode condition, List<SqlType> types) {
    return Disjunctions.factored(
        ExpressionTree.conjuncts(ConstantFolder.fold(rex.translate(condition, types))));
  }

  private Piece project(
      Project project,
      SortedSet<Integer> asked,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    if (WindowTranslator.isNeeded(project.getProjects())) {
      return new WindowProjects(
              this,
              estimator,
              project,
              first == null ? asked : ExpressionTree.withColumns(asked, first.values()),
              conditions)
          .translate(first);
    }
    // A volatile result is computed even if it is never read.
    SortedSet<Integer> needed = new TreeSet<>(asked);
    boolean isVolatile = false;
    for (int i = 0; i < project.getProjects().size(); i++) {
      if (Volatility.isVolatile(project.getProjects().get(i))) {
        needed.add(i);
        isVolatile = true;
      }
    }
    if (isVolatile && first != null && !first.keys().isEmpty()) {
      return first.of(
          project(project, ExpressionTree.withColumns(needed, first.values()), conditions, null));
    }
    if (isVolatile && first != null && first.offset() != null) {
      return first.limited(project(project, needed, conditions, first.fromStart()));
    }
    List<SqlType> inputTypes = RelTypes.types(project.getInput());
    List<@Nullable Expression> projections = new ArrayList<>();
    SortedSet<Integer> wanted = ExpressionTree.withColumns(needed, conditions);
    if (first != null) {
      wanted.addAll(first.columns());
    }
    for (int i = 0; i < project.getProjects().size(); i++) {
      projections.add(
          wanted.contains(i)
              ? ConstantFolder.fold(rex.translate(project.getProjects().get(i), inputTypes))
              : null);
    }
    List<Expression> pushed = new ArrayList<>();
    List<Expression> kept = new ArrayList<>();
    for (Expression condition : conditions) {
      Expression below = below(condition, projections);
      if (below == null) {
        kept.add(condition);
      } else {
        pushed.addAll(ExpressionTree.conjuncts(ConstantFolder.fold(below)));
        if (isNeverTrue(below)) {
          pushed.add(below);
        }
      }
    }
    if (first != null && !(kept.isEmpty() && maySortBelow(first, projections))) {
      return first.of(
          project(project, ExpressionTree.withColumns(needed, first.values()), conditions, null));
    }
    SortedSet<Integer> carried = ExpressionTree.withColumns(needed, kept);
    SortedSet<Integer> inputNeeded = new TreeSet<>();
    for (int column : carried) {
      ExpressionTree.addColumns(present(projections.get(column)), inputNeeded);
    }
    Piece input =
        first == null
            ? translate(project.getInput(), inputNeeded, pushed)
            : first(
                project.getInput(),
                inputNeeded,
                pushed,
                first.map(key -> inlined(key, projections)).withoutConstants());
    return computed(project, carried, projections, input).filtered(kept);
  }

  private static boolean maySortBelow(FirstRows first, List<@Nullable Expression> projections) {
    return !Each.any(first.values(), key -> Inlining.bloats(key, projections));
  }

  private static Expression present(@Nullable Expression expression) {
    if (expression == null) {
      throw new AssertionError("the projection was not translated");
    }
    return expression;
  }

  /// The condition in terms of the input; null when it must stay above the projection.
  private static @Nullable Expression below(
      Expression condition, List<@Nullable Expression> projections) {
    for (int column : ExpressionTree.columns(condition)) {
      if (ExpressionTree.isVolatile(present(projections.get(column)))) {
        return null;
      }
    }
    return Inlining.bloats(condition, projections) ? null : inlined(condition, projections);
  }

  private static Expression inlined(Expression expression, List<@Nullable Expression> projections) {
    return ExpressionTree.transform(
        expression,
        node -> node instanceof Column column ? present(projections.get(column.index())) : node);
  }

  static Piece computed(
      Project project,
      SortedSet<Integer> carried,
      List<@Nullable Expression> projections,
      Piece input) {
    int[] positions = new int[projections.size()];
    Arrays.fill(positions, Piece.ABSENT);
    boolean plain = Each.all(carried, column -> present(projections.get(column)) instanceof Column);
    if (plain) {
      for (int column : carried) {
        positions[column] = input.position(((Column) present(projections.get(column))).index());
      }
      return new Piece(input.plan(), positions, input.rows(), lookup(input, carried, projections));
    }
    List<OutputColumn> columns = new ArrayList<>();
    List<Expression> expressions = new ArrayList<>();
    for (int column : carried) {
      Expression expression = input.map(present(projections.get(column)));
      positions[column] = columns.size();
      String name = project.getRowType().getFieldNames().get(column);
      columns.add(new OutputColumn(name, expression.type()));
      expressions.add(expression);
    }
    return new Piece(Computes.create(columns, input.plan(), expressions), positions, input.rows());
  }

  /// The table read behind plain columns, in terms of the projected columns.
  private static @Nullable LookupTarget lookup(
      Piece input, SortedSet<Integer> carried, List<@Nullable Expression> projections) {
    LookupTarget target = input.lookup();
    if (target == null) {
      return null;
    }
    Map<Integer, Integer> shown = new TreeMap<>();
    for (int column : carried) {
      shown.put(column, ((Column) present(projections.get(column))).index());
    }
    return target.projected(shown);
  }

  /// `ARRAY(SELECT ...)`: all rows in one array, which is empty when there is none.
  private Piece collect(Collect collect) {
    RelNode source = collect.getInput();
    Piece input = complete(source, List.of(), null);
    SqlType element = input.plan().columns().getFirst().type();
    ResolvedFunction aggregate = Calls.resolve("array_agg", List.of(element));
    OutputColumn column =
        new OutputColumn(collect.getRowType().getFieldNames().getFirst(), aggregate.result());
    PhysicalPlan all =
        new PhysicalPlan.Aggregate(
            List.of(column),
            input.plan(),
            List.of(),
            List.of(List.of()),
            List.of(
                new AggregateCall(
                    aggregate.function(), List.of(0), aggregate.result(), false, -1, List.of())));
    Expression empty =
        new Constant(
            ArrayValue.of(aggregate.result().elementType(), List.of()), aggregate.result());
    Expression filled =
        new Expression.Coalesce(
            List.of(new Column(0, aggregate.result()), empty), aggregate.result());
    return Piece.identity(new Compute(List.of(column), all, null, List.of(filled)), 1);
  }

  private Piece recursion(RepeatUnion repeat) {
    RelOptTable table = repeat.getTransientTable();
    if (table == null) {
      throw new AssertionError("a recursion without working table");
    }
    List<String> names = repeat.getRowType().getFieldNames();
    List<Integer> all = all(repeat);
    List<SqlType> types = RelTypes.types(repeat);
    Piece seed =
        translate(repeat.getSeedRel(), new TreeSet<>(all), List.of()).exactly(all, names, types);
    Piece step =
        translate(repeat.getIterativeRel(), new TreeSet<>(all), List.of())
            .exactly(all, names, types);
    return Piece.identity(
        new Recursion(
            seed.plan().columns(),
            seed.plan(),
            step.plan(),
            Leaves.workingTableName(table),
            repeat.all),
        seed.rows() * 10);
  }

  private Piece sort(
      org.apache.calcite.rel.core.Sort sort,
      SortedSet<Integer> needed,
      List<Expression> conditions) {
    boolean limits = sort.fetch != null || sort.offset != null;
    List<Expression> above = limits ? conditions : volatileOf(conditions);
    List<Expression> pushed = limits ? List.of() : stableOf(conditions);
    SortedSet<Integer> carried = ExpressionTree.withColumns(needed, above);
    Expression offset = sort.offset == null ? null : count(sort.offset);
    FirstRows first =
        new FirstRows(keys(sort), sort.fetch == null ? null : count(sort.fetch), offset);
    if (sort.fetch != null) {
      Piece rows = nearest(sort.getInput(), carried, pushed, first);
      return exchanged(UnusedEmbeddings.dropped(rows, carried)).filtered(above);
    }
    Piece input =
        translate(sort.getInput(), ExpressionTree.withColumns(carried, first.values()), pushed);
    PhysicalPlan plan =
        SortPlans.create(input.plan(), first.map(input::map).sortKeys(), 0, null, offset);
    return exchanged(new Piece(plan, input.positions(), input.rows())).filtered(above);
  }

  /// As [#first] with a limit, but a vector index may choose the rows. They are sorted all the
  /// same.
  Piece nearest(
      RelNode node, SortedSet<Integer> needed, List<Expression> conditions, FirstRows exact) {
    FirstRows first = exact.withApproximate(exact.isRepeatable() && !exact.keys().isEmpty());
    Piece rows = first(node, needed, conditions, first);
    if (!first.approximate() || !RowOrders.isNearlyOrdered(rows.plan())) {
      return rows;
    }
    // A join, a policy or a lock has taken its rows straight from the index.
    SortedSet<Integer> wide = ExpressionTree.withColumns(needed, first.values());
    return exact.withoutOffset().of(first(node, wide, conditions, first));
  }

  Piece exchanged(Piece sorted) {
    return new Piece(exchanges.sorted(sorted.plan()), sorted.positions(), sorted.rows());
  }

  static List<Expression> volatileOf(List<Expression> conditions) {
    return Each.filter(conditions, ExpressionTree::isVolatile);
  }

  static List<Expression> stableOf(List<Expression> conditions) {
    return Each.filter(conditions, it -> !ExpressionTree.isVolatile(it));
  }

  private static List<FirstRows.Key> keys(org.apache.calcite.rel.core.Sort sort) {
    List<SqlType> types = RelTypes.types(sort);
    List<FirstRows.Key> keys = new ArrayList<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      boolean descending = key.getDirection().isDescending();
      boolean nullsFirst =
          switch (key.nullDirection) {
            case FIRST -> true;
            case LAST -> false;
            case UNSPECIFIED -> descending;
          };
      Column column = new Column(key.getFieldIndex(), types.get(key.getFieldIndex()));
      keys.add(new FirstRows.Key(column, descending, nullsFirst));
    }
    return keys;
  }

  private Expression count(RexNode node) {
    return ConstantFolder.fold(Calls.castKind(rex.translate(node, List.of()), SqlType.INT8));
  }

  private static Piece values(Values values) {
    List<SqlType> types = RelTypes.types(values);

    List<List<Expression>> rows = new ArrayList<>();
    for (var tuple : values.getTuples()) {
      List<Expression> row = new ArrayList<>();
      for (int i = 0; i < tuple.size(); i++) {
        row.add(ConstantFolder.fold(Calls.castTo(Literals.constant(tuple.get(i)), types.get(i))));
      }
      rows.add(row);
    }
    return Piece.identity(
        new PhysicalPlan.Values(RelTypes.columns(values), rows), Math.max(1, rows.size()));
  }
}
