package io.massifdb.planner.access;

import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.Column;
import io.massifdb.expression.Expression.Constant;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.translate.Calls;
import io.massifdb.planner.translate.Computes;
import io.massifdb.planner.translate.ConstantFolder;
import io.massifdb.planner.translate.Piece;
import io.massifdb.planner.translate.RelTranslator;
import io.massifdb.planner.translate.SortPlans;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// ORDER BY with LIMIT, on its way down to where the first rows can be had without the others.
///
/// @param keys empty = any rows
/// @param limit without columns, as the offset is
public record FirstRows(List<Key> keys, Expression limit, @Nullable Expression offset) {
  public record Key(Expression value, boolean descending, boolean nullsFirst) {}

  /// As good as no limit, and two of them can be added.
  public static final Expression MANY = new Constant(Long.MAX_VALUE / 2, SqlType.INT8);

  public FirstRows map(UnaryOperator<Expression> change) {
    return new FirstRows(
        Each.map(
            keys, key -> new Key(change.apply(key.value()), key.descending(), key.nullsFirst())),
        limit,
        offset);
  }

  /// Over renumbered columns.
  public FirstRows over(IntUnaryOperator columns) {
    return map(value -> ExpressionTree.mapColumns(value, columns));
  }

  /// With the rows that the offset leaves out.
  public FirstRows fromStart() {
    if (offset == null) {
      return this;
    }
    Expression both =
        Calls.call("+", Calls.call("least", limit, MANY), Calls.call("least", offset, MANY));
    return new FirstRows(keys, ConstantFolder.fold(both), null);
  }

  public List<Expression> values() {
    return Each.map(keys, Key::value);
  }

  public SortedSet<Integer> columns() {
    return RelTranslator.withColumns(new TreeSet<>(), values());
  }

  /// Whether so many first columns alone decide the order.
  public boolean isOver(int width) {
    return columns().tailSet(width).isEmpty() && !Each.any(values(), ExpressionTree::isVolatile);
  }

  /// Column -1 stands for what is computed.
  public List<SortKey> sortKeys() {
    return Each.map(
        keys,
        key ->
            new SortKey(
                key.value() instanceof Column column ? column.index() : -1,
                key.descending(),
                key.nullsFirst()));
  }

  /// How many rows will be looked at, by estimate.
  public double count() {
    double skipped = offset == null ? 0 : CardinalityEstimator.limited(Double.MAX_VALUE, offset);
    return Math.max(1, skipped + CardinalityEstimator.limited(Double.MAX_VALUE, limit));
  }

  /// Of rows that come in order.
  PhysicalPlan limited(PhysicalPlan ordered) {
    return SortPlans.create(ordered, List.of(), limit, offset);
  }

  public Piece limited(Piece ordered) {
    return new Piece(
        limited(ordered.plan()), ordered.positions(), Math.min(ordered.rows(), count()));
  }

  /// Of rows in any order.
  public Piece of(Piece input) {
    return new Piece(
        map(input::map).of(input.plan()), input.positions(), Math.min(input.rows(), count()));
  }

  PhysicalPlan of(PhysicalPlan input) {
    return sorted(input, limit, offset);
  }

  /// All rows in order.
  public PhysicalPlan sorted(PhysicalPlan input) {
    return sorted(input, null, null);
  }

  /// Keys that are computed become further columns.
  private PhysicalPlan sorted(
      PhysicalPlan input, @Nullable Expression count, @Nullable Expression skipped) {
    List<OutputColumn> columns = new ArrayList<>(input.columns());
    List<Expression> projections = new ArrayList<>();
    columns.forEach(column -> projections.add(new Column(projections.size(), column.type())));
    List<SortKey> order = new ArrayList<>();
    for (Key key : keys) {
      int place = key.value() instanceof Column column ? column.index() : columns.size();
      if (place == columns.size()) {
        projections.add(key.value());
        columns.add(new OutputColumn("key" + (order.size() + 1), key.value().type()));
      }
      order.add(new SortKey(place, key.descending(), key.nullsFirst()));
    }
    boolean computes = columns.size() > input.columns().size();
    return SortPlans.create(
        computes ? Computes.create(columns, input, projections) : input, order, count, skipped);
  }
}
