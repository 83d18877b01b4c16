package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.scalar.ConstantFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A required order and a row goal, pushed down the plan to where the first rows can be read
/// without the others.
///
/// With a limit, a plan delivers no more rows than that. Without one it must be able to deliver all
/// rows, because a join or a filter above decides how many it needs; the goal is then only an
/// estimate.
///
/// @param keys empty if any rows will do
/// @param limit references no columns; nor does the offset
/// @param count the estimated number of rows that will be requested, including skipped ones
/// @param approximate whether a vector index may choose the rows. Without a limit they then come
///   only nearly in order
public record FirstRows(
    List<Key> keys,
    @Nullable Expression limit,
    @Nullable Expression offset,
    double count,
    boolean approximate) {
  public record Key(Expression value, boolean descending, boolean nullsFirst) {
    public Key with(Expression other) {
      return new Key(other, descending, nullsFirst);
    }
  }

  /// Effectively no limit, but small enough that two can be added.
  private static final Expression MANY = new Constant(Long.MAX_VALUE / 2, SqlType.INT8);

  public FirstRows(List<Key> keys, @Nullable Expression limit, @Nullable Expression offset) {
    this(keys, limit, offset, estimate(limit, offset), false);
  }

  private static double estimate(@Nullable Expression limit, @Nullable Expression offset) {
    double skipped = offset == null ? 0 : CardinalityEstimator.limited(Double.MAX_VALUE, offset);
    return Math.max(1, skipped + CardinalityEstimator.limited(Double.MAX_VALUE, limit));
  }

  /// Returns the same order without a limit, for a caller that expects to need `rows` rows.
  public FirstRows expecting(double rows) {
    return new FirstRows(keys, null, null, Math.max(1, rows), approximate);
  }

  public FirstRows withApproximate(boolean allowed) {
    return new FirstRows(keys, limit, offset, count, allowed);
  }

  public FirstRows orderedBy(List<Key> others) {
    return new FirstRows(others, limit, offset, count, approximate);
  }

  public FirstRows prefix(Predicate<Expression> test) {
    return orderedBy(keys.stream().takeWhile(key -> test.test(key.value())).toList());
  }

  public FirstRows map(UnaryOperator<Expression> change) {
    return orderedBy(Each.map(keys, key -> key.with(change.apply(key.value()))));
  }

  /// Without the keys that are constants, such as the label of a branch of a union.
  public FirstRows withoutConstants() {
    return orderedBy(Each.filter(keys, key -> !(key.value() instanceof Constant)));
  }

  public FirstRows over(IntUnaryOperator columns) {
    return map(value -> ExpressionTree.mapColumns(value, columns));
  }

  /// Moves the offset into the limit, so that the skipped rows are included.
  public FirstRows fromStart() {
    return new FirstRows(
        keys, limit == null ? null : withSkipped(limit, offset), null, count, approximate);
  }

  /// The sum of a limit and an offset, either of which may be NULL or huge.
  public static Expression withSkipped(Expression limit, @Nullable Expression offset) {
    return offset == null
        ? limit
        : ConstantFolder.fold(
            Calls.call("+", Calls.call("least", limit, MANY), Calls.call("least", offset, MANY)));
  }

  /// Whether keys and counts may be computed more than once.
  public boolean isRepeatable() {
    return !Each.any(values(), ExpressionTree::isVolatile)
        && (limit == null || !ExpressionTree.isVolatile(limit))
        && (offset == null || !ExpressionTree.isVolatile(offset));
  }

  public List<Expression> values() {
    return Each.map(keys, Key::value);
  }

  public SortedSet<Integer> columns() {
    return ExpressionTree.withColumns(new TreeSet<>(), values());
  }

  /// Whether the order depends only on the first `width` columns.
  public boolean isOver(int width) {
    return columns().tailSet(width).isEmpty() && !Each.any(values(), ExpressionTree::isVolatile);
  }

  public boolean isOverPlainColumns() {
    return Each.all(values(), Column.class::isInstance);
  }

  /// Column -1 stands for a computed key.
  public List<SortKey> sortKeys() {
    return Each.map(
        keys,
        key ->
            new SortKey(
                key.value() instanceof Column column ? column.index() : -1,
                key.descending(),
                key.nullsFirst()));
  }

  public PhysicalPlan limited(PhysicalPlan ordered) {
    return SortPlans.create(ordered, List.of(), 0, limit, offset);
  }

  public Piece limited(Piece ordered) {
    return new Piece(limited(ordered.plan()), ordered.positions(), rowsOf(ordered));
  }

  /// Sorts rows that come in any order, and applies the limit.
  public Piece of(Piece input) {
    return of(input, 0);
  }

  /// @param presorted the number of leading keys by which the input is already sorted
  public Piece of(Piece input, int presorted) {
    return presorted == keys.size()
        ? limited(input)
        : new Piece(map(input::map).of(input.plan(), presorted), input.positions(), rowsOf(input));
  }

  private double rowsOf(Piece input) {
    return limit == null ? input.rows() : Math.min(input.rows(), count);
  }

  /// Takes the wanted rows of an input that has the first key nearly in order, and sorts them. With
  /// further keys, it sorts the rows that tie in the first one before it chooses.
  public PhysicalPlan ofNearlyOrdered(PhysicalPlan input) {
    return withoutOffset().of(keys.size() == 1 ? limited(input) : of(input, 1), 0);
  }

  /// The same order and limit, for an input that has skipped the rows already.
  public FirstRows withoutOffset() {
    return new FirstRows(keys, limit, null);
  }

  /// Keys that are computed become further columns.
  public PhysicalPlan of(PhysicalPlan input, int presorted) {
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
        computes ? Computes.create(columns, input, projections) : input,
        order,
        presorted,
        limit,
        offset);
  }
}
