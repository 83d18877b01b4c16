package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.LexemeTerms;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.access.AccessPaths.Planned;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.plan.TermCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Plans a read through a table's inverted indexes, combining all that apply.
public final class InvertedPaths {
  /// The largest share of rows that a term search is assumed to find. Statistics cover values, not
  /// terms.
  private static final double TERM_SHARE = 0.005;

  /// A comparison of scalars that keeps more rows is tested on the rows alone.
  private static final double SCALAR_SHARE_MAX = 0.5;

  private final TableRead read;
  private final CardinalityEstimator estimator;
  private final List<IndexLayout> indexes;

  private InvertedPaths(TableRead read, CardinalityEstimator estimator, List<IndexLayout> indexes) {
    this.read = read;
    this.estimator = estimator;
    this.indexes = indexes;
  }

  /// @param share the share of the table's rows that the condition finds
  private record Found(TermCondition condition, double share) {
    boolean isScalar() {
      return condition.matches().allMatch(it -> it.part().isScalar());
    }
  }

  /// Returns null if no inverted index supports any of the conditions.
  static @Nullable Planned plan(TableRead read, CardinalityEstimator estimator) {
    InvertedPaths paths = of(read, estimator);
    return paths == null ? null : paths.plan(read.conjuncts());
  }

  /// Plans a read that inverted indexes narrow by further conditions, which the plan does not test.
  /// Returns null if the indexes support none of them.
  ///
  /// @param conditions over the table's ordinals
  public static @Nullable Planned narrowed(
      TableRead read, List<Expression> conditions, CardinalityEstimator estimator) {
    InvertedPaths paths = of(read, estimator);
    if (paths == null) {
      return null;
    }
    List<Expression> all = new ArrayList<>();
    conditions.forEach(it -> all.add(IndexExpressions.replace(it, read.table(), read.generated())));
    if (paths.all(all) == null) {
      return null;
    }
    all.addAll(read.conjuncts());
    return paths.plan(all);
  }

  private static @Nullable InvertedPaths of(TableRead read, CardinalityEstimator estimator) {
    List<IndexLayout> indexes = usable(read);
    return indexes.isEmpty() ? null : new InvertedPaths(read, estimator, indexes);
  }

  static List<IndexLayout> usable(TableRead read) {
    return Each.filter(
        read.table().secondaries(),
        index ->
            index.inverted() != null
                && index.state().isPublic()
                && AccessPaths.applies(read, index));
  }

  static List<String> names(TableRead read) {
    return Each.map(read.table().columns(), TableColumn::name);
  }

  private @Nullable Planned plan(List<Expression> conditions) {
    List<Expression> used = Each.filter(conditions, conjunct -> find(conjunct) != null);
    Found found = all(used);
    if (found == null) {
      return null;
    }
    double rows =
        Math.max(1, found.share() * estimator.spanRows(read.table().primary(), SpanTemplate.ALL));
    Expression shown = Objects.requireNonNull(ExpressionTree.and(used));

    return new Planned(
        scan(found.condition(), shown, rows), JoinCosts.REQUEST + rows * (1 + JoinCosts.SEEK));
  }

  private PhysicalPlan scan(TermCondition terms, Expression shown, double rows) {
    List<TermCondition.Match> matches = new ArrayList<>();
    List<Expression> skippable = new ArrayList<>();
    List<Expression> others = new ArrayList<>();
    for (Expression conjunct : read.conjuncts()) {
      if (find(conjunct) instanceof Found(TermCondition.Match match, _) && maySkipRecheck(match)) {
        matches.add(match);
        skippable.add(conjunct);
      } else {
        others.add(conjunct);
      }
    }
    Expression test = ExpressionTree.and(read.testedOn(read.table().primary(), skippable));
    if (test == null) {
      return TableReads.through(
          read,
          table ->
              new PhysicalPlan.InvertedScan(table, terms, shown, names(read), rows, null, null));
    }
    TableRead wider =
        new TableRead(read.table(), read.output(), others, read.locking(), read.generated())
            .with(ExpressionTree.columns(test));
    TermCondition.Recheck recheck =
        new TermCondition.Recheck(
            matches, ExpressionTree.mapColumns(test, wider.output()::indexOf));
    PhysicalPlan plan =
        TableReads.through(
            wider,
            table ->
                new PhysicalPlan.InvertedScan(
                    table, terms, shown, names(read), rows, null, recheck));
    return wider.output().equals(read.output())
        ? plan
        : new PhysicalPlan.Compute(
            TableReads.outputs(read.table(), read.output()),
            plan,
            null,
            TableReads.columns(read.table(), read.output(), wider.output()));
  }

  /// Skipping pays where the test would compute an expression. It is safe only if the index can
  /// hold no outdated entries, and no row can change while the statement waits for its lock.
  private boolean maySkipRecheck(TermCondition.Match match) {
    return !read.locking().locks()
        && !match.anyElement()
        && match.part().scheme() instanceof LexemeTerms
        && read.table().columns().get(match.part().ordinal()).virtual()
        && match.layout().selfContained()
        && read.generated().entrySet().stream()
            .filter(it -> match.index().dependsOn(it.getKey()))
            .allMatch(it -> IndexExpressions.isRepeatable(it.getValue()));
  }

  private @Nullable Found find(Expression condition) {
    return switch (condition) {
      case Expression.And and -> all(and.operands());
      case Expression.Or or -> any(or.operands());
      case Expression.In in -> any(Each.map(in.list(), value -> equality(in.operand(), value)));
      case Expression.Call call
          when call.arguments().size() == 2 && call.function().isOperator() -> {
        Expression left = call.arguments().getFirst();
        Expression right = call.arguments().getLast();
        boolean columnFirst = ExpressionTree.hasColumns(left);
        yield match(
            condition,
            call.function().name(),
            columnFirst ? left : right,
            columnFirst ? right : left,
            columnFirst);
      }
      case Expression.Quantified any when !any.all() ->
          match(condition, any.operator().name(), any.operand(), any.array(), true);
      default -> null;
    };
  }

  private static Expression equality(Expression left, Expression right) {
    ResolvedFunction equals = FunctionLibrary.resolve("=", List.of(left.type(), right.type()));
    return equals == null
        ? left
        : new Expression.Call(equals.function(), List.of(left, right), SqlType.BOOLEAN);
  }

  private @Nullable Found all(List<Expression> conditions) {
    List<Found> parts = new ArrayList<>();
    for (Expression condition : conditions) {
      Found found = find(condition);
      if (found != null) {
        parts.add(found);
      }
    }
    if (parts.isEmpty()) {
      return null;
    }
    parts.sort(Comparator.comparingDouble(Found::share));
    return new Found(
        new TermCondition.And(Each.map(parts, Found::condition)),
        combinedShare(parts, /* scalars= */ true) * combinedShare(parts, /* scalars= */ false));
  }

  /// Comparisons of scalars are taken to be independent of searches for terms, as a room is of the
  /// times of its bookings.
  private static double combinedShare(List<Found> parts, boolean scalars) {
    return CardinalityEstimator.combinedSelectivity(
        parts.stream().filter(it -> it.isScalar() == scalars).map(Found::share).toList());
  }

  private @Nullable Found any(List<Expression> conditions) {
    List<TermCondition> parts = new ArrayList<>();
    double scalars = 0;
    double terms = 0;
    for (Expression condition : conditions) {
      Found found = find(condition);
      if (found == null) {
        return null;
      }
      parts.add(found.condition());
      if (found.isScalar()) {
        scalars += found.share();
      } else {
        // Cap the sum, or a few guessed shares would rule out the index.
        terms = Math.min(terms + found.share(), 2 * TERM_SHARE);
      }
    }
    return new Found(new TermCondition.Or(parts), Math.min(1, scalars + terms));
  }

  private @Nullable Found match(
      Expression condition,
      String name,
      Expression indexed,
      Expression operand,
      boolean columnFirst) {
    if (!(withoutRelabeling(indexed) instanceof Expression.Column column)
        || ExpressionTree.hasColumns(operand)
        || ExpressionTree.isVolatile(operand)) {
      return null;
    }
    boolean anyElement = condition instanceof Expression.Quantified;
    SqlType operandType = anyElement ? operand.type().elementType() : operand.type();
    for (IndexLayout index : indexes) {
      List<InvertedLayout.Part> parts = Objects.requireNonNull(index.inverted()).parts();
      for (int place = 0; place < parts.size(); place++) {
        InvertedLayout.Part part = parts.get(place);
        TermScheme.Operator operator =
            new TermScheme.Operator(name, part.type(), operandType, columnFirst);
        if (part.ordinal() == column.index() && part.scheme().supports(operator)) {
          double share = estimator.share(read.table(), condition);
          TermCondition match =
              new TermCondition.Match(index, place, operator, operand, anyElement);
          if (!part.isScalar()) {
            return new Found(match, Math.min(share, TERM_SHARE));
          }
          if (share <= SCALAR_SHARE_MAX || !name.equals("=")) {
            return new Found(match, share);
          }
        }
      }
    }
    return null;
  }

  /// Without a cast that changes neither a value nor the terms by which it is found.
  static Expression withoutRelabeling(Expression value) {
    if (value instanceof Expression.Cast cast) {
      SqlType from = cast.operand().type().withoutModifiers();
      SqlType to = cast.type();
      boolean widens =
          (from.equals(SqlType.VARCHAR) && to.equals(SqlType.TEXT))
              // Only trigrams index a citext for the operators of text, and they ignore case.
              || (from.kind() == TypeKind.CITEXT && to.equals(SqlType.TEXT))
              || (from.kind() == TypeKind.CIDR && to.kind() == TypeKind.INET)
              || ((from.equals(SqlType.INT2) || from.equals(SqlType.INT4))
                  && to.equals(SqlType.INT8));
      if (widens || from.equals(to)) {
        return withoutRelabeling(cast.operand());
      }
    }
    return value;
  }
}
