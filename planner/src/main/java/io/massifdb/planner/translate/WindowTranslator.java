package io.massifdb.planner.translate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.piece.Computes;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Window;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.WindowCall;
import io.massifdb.planner.plan.WindowFrame;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.sqlfrontend.algebra.AggregateOperator;
import io.massifdb.sqlfrontend.algebra.FrameEnd;
import io.massifdb.sqlfrontend.algebra.Operators;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.rel.RelFieldCollation.NullDirection;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.rex.RexWindowBound;
import org.apache.calcite.rex.RexWindowExclusion;
import org.jspecify.annotations.Nullable;

/// Takes the window functions out of projections and computes them below, those of one window
/// together.
final class WindowTranslator {
  private record Frame(List<Integer> partition, List<SortKey> order, WindowFrame frame) {}

  private static final SqlState WINDOWING_ERROR = new SqlState("42P20");

  private final RexTranslator rex;
  private final List<SqlType> inputTypes;
  private final Piece input;
  private final List<Expression> columns = new ArrayList<>();
  private final Map<RexOver, Integer> places = new LinkedHashMap<>();
  private final Map<Frame, List<WindowCall>> windows = new LinkedHashMap<>();
  private final Map<RexOver, Frame> frames = new LinkedHashMap<>();
  private final Map<RexOver, Integer> placesInFrame = new LinkedHashMap<>();

  WindowTranslator(RexTranslator rex, List<SqlType> inputTypes, Piece input) {
    this.rex = rex;
    this.inputTypes = inputTypes;
    this.input = input;
    for (int i = 0; i < input.width(); i++) {
      columns.add(new Column(i, input.plan().columns().get(i).type()));
    }
  }

  /// The input with the results of the window functions as further logical columns, behind those
  /// that it has; `results` tells which is where.
  ///
  /// @param presorted the order of the input, by columns that partition every window
  Piece translate(List<? extends RexNode> projections, List<SortKey> presorted) {
    RexShuttle collector =
        new RexShuttle() {
          @Override
          public RexNode visitOver(RexOver over) {
            if (!frames.containsKey(over)) {
              collect(over);
            }
            return over;
          }
        };
    projections.forEach(projection -> projection.accept(collector));
    PhysicalPlan plan = extendedInput();
    int logicalWidth = input.positions().length;
    int[] positions = Arrays.copyOf(input.positions(), logicalWidth + frames.size());
    Map<Frame, Integer> offsets = new LinkedHashMap<>();
    for (Map.Entry<Frame, List<WindowCall>> entry : windows.entrySet()) {
      offsets.put(entry.getKey(), plan.columns().size());
      List<OutputColumn> output = new ArrayList<>(plan.columns());
      entry.getValue().forEach(call -> output.add(new OutputColumn(call.name(), call.type())));
      Frame frame = entry.getKey();
      plan =
          new Window(
              output,
              plan,
              frame.partition(),
              frame.order(),
              frame.frame(),
              entry.getValue(),
              presorted);
    }
    int place = logicalWidth;
    for (Map.Entry<RexOver, Frame> entry : frames.entrySet()) {
      places.put(entry.getKey(), place);
      Integer offset = offsets.get(entry.getValue());
      Integer within = placesInFrame.get(entry.getKey());
      if (offset == null || within == null) {
        throw new AssertionError("a window function got lost: " + entry.getKey());
      }
      positions[place++] = offset + within;
    }
    return new Piece(plan, positions, input.rows());
  }

  /// Maps each result that shows a column by which every window is partitioned to that input
  /// column.
  static Map<Integer, Integer> partitionColumns(List<RexNode> projections) {
    Map<Integer, Integer> columns = new LinkedHashMap<>();
    for (int i = 0; i < projections.size(); i++) {
      if (projections.get(i) instanceof RexInputRef column
          && !Trees.anyPart(
              projections,
              it ->
                  it instanceof RexOver over && !over.getWindow().partitionKeys.contains(column))) {
        columns.put(i, column.getIndex());
      }
    }
    return columns;
  }

  /// Logical column of each window function's result.
  Map<RexOver, Integer> results() {
    return places;
  }

  List<SqlType> resultTypes() {
    List<SqlType> types = new ArrayList<>();
    for (RexOver over : places.keySet()) {
      types.add(RelTypes.toSqlType(over.getType()));
    }
    return types;
  }

  private PhysicalPlan extendedInput() {
    if (columns.size() == input.width()) {
      return input.plan();
    }
    List<OutputColumn> output = new ArrayList<>(input.plan().columns());
    for (int i = output.size(); i < columns.size(); i++) {
      output.add(new OutputColumn("window" + i, columns.get(i).type()));
    }
    return Computes.create(
        output,
        Each.any(columns, ExpressionTree::isVolatile) ? inWindowOrder() : input.plan(),
        columns);
  }

  /// Volatile arguments are computed in the order of the first window, if its keys are columns.
  private PhysicalPlan inWindowOrder() {
    Frame frame = windows.keySet().iterator().next();
    List<SortKey> keys =
        new ArrayList<>(Each.map(frame.partition(), it -> new SortKey(it, false, false)));
    keys.addAll(frame.order());
    return keys.isEmpty() || Each.any(keys, it -> it.column() >= input.width())
        ? input.plan()
        : new PhysicalPlan.Sort(input.plan(), keys);
  }

  private void collect(RexOver over) {
    if (over.isDistinct()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "DISTINCT is not implemented for window functions");
    }
    RexWindow window = over.getWindow();
    List<Integer> partition = new ArrayList<>();
    window.partitionKeys.forEach(key -> partition.add(column(translate(key))));
    List<SortKey> order = new ArrayList<>();
    for (FirstRows.Key key : orderKeys(window, this::translate)) {
      order.add(new SortKey(column(key.value()), key.descending(), key.nullsFirst()));
    }
    Frame frame = new Frame(partition, order, frame(window, order));
    List<WindowCall> calls = windows.computeIfAbsent(frame, _ -> new ArrayList<>());
    frames.put(over, frame);
    placesInFrame.put(over, calls.size());
    calls.add(call(over));
  }

  static List<FirstRows.Key> orderKeys(
      RexWindow window, java.util.function.Function<RexNode, Expression> translation) {
    List<FirstRows.Key> keys = new ArrayList<>();
    for (RexFieldCollation key : window.orderKeys) {
      boolean descending = key.getDirection().isDescending();
      boolean nullsFirst =
          key.getNullDirection() == NullDirection.UNSPECIFIED
              ? descending
              : key.getNullDirection() == NullDirection.FIRST;
      keys.add(new FirstRows.Key(translation.apply(key.left), descending, nullsFirst));
    }
    return keys;
  }

  static boolean countsRows(RexWindow window) {
    return unit(window) == WindowFrame.Unit.ROWS;
  }

  static boolean isCurrentRow(@Nullable RexWindowBound bound) {
    RexCall end = end(bound);
    return bound == null || bound.isCurrentRow() || (end != null && end.getOperands().isEmpty());
  }

  private WindowCall call(RexOver over) {
    String name = over.getOperator().getName().toLowerCase(Locale.ROOT);
    List<Expression> arguments = new ArrayList<>();
    List<RexNode> filter = new ArrayList<>();
    RexShuttle unfiltered =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            if (call.getOperator().equals(Operators.OCCURRENCE)) {
              return call.getOperands().getFirst().accept(this);
            }
            if (call.getOperator().equals(Operators.FILTERED)) {
              filter.add(call.getOperands().get(1));
              return call.getOperands().getFirst();
            }
            return super.visitCall(call);
          }
        };
    over.getOperands().forEach(operand -> arguments.add(translate(operand.accept(unfiltered))));
    SqlType type = RelTypes.toSqlType(over.getType());
    List<SqlType> types = Each.map(arguments, Expression::type);
    ResolvedFunction resolved =
        Each.any(FunctionLibrary.functions(name), WindowTranslator::isAggregate)
            ? Calls.resolve(name, types)
            : AggregateOperator.routineOf(over.getOperator());
    if (resolved == null) {
      convertShifted(name, arguments, type);
      return new WindowCall(name, null, Each.map(arguments, this::argument), null, type);
    }
    List<Integer> converted = Each.map(Calls.cast(arguments, resolved.arguments()), this::argument);
    return new WindowCall(
        name,
        resolved.function(),
        converted,
        filter.isEmpty() ? null : condition(filter.getFirst()),
        resolved.result());
  }

  private int condition(RexNode filter) {
    Expression condition = translate(filter);
    if (!condition.type().sameKind(SqlType.BOOLEAN) && !condition.type().equals(SqlType.UNKNOWN)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "argument of FILTER must be type boolean, not type " + condition.type());
    }
    return argument(condition);
  }

  /// The value and the default of LAG and LEAD get their common type.
  private static void convertShifted(String name, List<Expression> arguments, SqlType type) {
    if (name.equals("lag") || name.equals("lead")) {
      for (int i = 0; i < arguments.size(); i += 2) {
        arguments.set(i, Calls.castTo(arguments.get(i), type));
      }
    }
  }

  private static boolean isAggregate(Function function) {
    return function.kind() == Function.Kind.AGGREGATE;
  }

  private Expression translate(RexNode node) {
    return input.map(rex.translate(node, inputTypes));
  }

  /// Window functions share their keys, but not a volatile argument.
  private int argument(Expression expression) {
    if (!ExpressionTree.isVolatile(expression)) {
      return column(expression);
    }
    columns.add(expression);
    return columns.size() - 1;
  }

  private int column(Expression expression) {
    if (expression instanceof Column column) {
      return column.index();
    }
    int known = columns.indexOf(expression);
    if (known >= 0) {
      return known;
    }
    columns.add(expression);
    return columns.size() - 1;
  }

  private WindowFrame frame(RexWindow window, List<SortKey> order) {
    RexWindowBound lower = window.getLowerBound();
    RexWindowBound upper = window.getUpperBound();
    WindowFrame.Unit unit = unit(window);
    if (unit == WindowFrame.Unit.GROUPS && order.isEmpty()) {
      throw new SqlException(WINDOWING_ERROR, "GROUPS mode requires an ORDER BY clause");
    }
    return new WindowFrame(
        unit, bound(lower, unit, order), bound(upper, unit, order), exclude(window.getExclude()));
  }

  private static WindowFrame.Unit unit(RexWindow window) {
    if (!window.isRows()) {
      return WindowFrame.Unit.RANGE;
    }
    RexCall end = end(window.getLowerBound());
    end = end == null ? end(window.getUpperBound()) : end;
    return end == null || end.getOperator().equals(FrameEnd.ROWS)
        ? WindowFrame.Unit.ROWS
        : end.getOperator().equals(FrameEnd.RANGE)
            ? WindowFrame.Unit.RANGE
            : WindowFrame.Unit.GROUPS;
  }

  private static @Nullable RexCall end(@Nullable RexWindowBound bound) {
    return bound != null
            && bound.getOffset() instanceof RexCall call
            && call.getOperator() instanceof FrameEnd
        ? call
        : null;
  }

  private WindowFrame.Bound bound(
      @Nullable RexWindowBound bound, WindowFrame.Unit unit, List<SortKey> order) {
    RexCall end = end(bound);
    if (bound == null || isCurrentRow(bound)) {
      return WindowFrame.Bound.of(WindowFrame.Kind.CURRENT_ROW);
    }
    if (bound.isUnbounded()) {
      return WindowFrame.Bound.of(
          bound.isPreceding()
              ? WindowFrame.Kind.UNBOUNDED_PRECEDING
              : WindowFrame.Kind.UNBOUNDED_FOLLOWING);
    }
    if (end == null) {
      throw new AssertionError("an end without unit: " + bound);
    }
    Expression offset = rex.translate(end.getOperands().getFirst(), List.of());
    WindowFrame.Kind kind =
        bound.isPreceding() ? WindowFrame.Kind.PRECEDING : WindowFrame.Kind.FOLLOWING;
    return unit == WindowFrame.Unit.RANGE
        ? distance(kind, offset, order)
        : new WindowFrame.Bound(kind, count(unit, offset), null);
  }

  private static Expression count(WindowFrame.Unit unit, Expression offset) {
    return switch (offset.type().kind()) {
      case INT2, INT4, INT8 -> offset;
      case UNKNOWN, TEXT, NUMERIC, FLOAT4, FLOAT8 ->
          new Expression.Cast(offset, SqlType.INT8, true);
      default ->
          throw new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "argument of " + unit + " must be type bigint, not type " + offset.type());
    };
  }

  private WindowFrame.Bound distance(
      WindowFrame.Kind kind, Expression offset, List<SortKey> order) {
    if (order.size() != 1) {
      throw new SqlException(
          WINDOWING_ERROR,
          "RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column");
    }
    SortKey key = order.getFirst();
    boolean subtract = (kind == WindowFrame.Kind.PRECEDING) != key.descending();
    RangeOffset range = RangeOffset.create(columns.get(key.column()), offset, subtract);
    return new WindowFrame.Bound(
        kind,
        range.offset(),
        new WindowFrame.Limit(column(range.position()), column(range.value())));
  }

  private static WindowFrame.Exclude exclude(@Nullable RexWindowExclusion exclusion) {
    return switch (exclusion) {
      case EXCLUDE_CURRENT_ROW -> WindowFrame.Exclude.CURRENT_ROW;
      case EXCLUDE_GROUP -> WindowFrame.Exclude.GROUP;
      case EXCLUDE_TIES -> WindowFrame.Exclude.TIES;
      case EXCLUDE_NO_OTHER -> WindowFrame.Exclude.NO_OTHERS;
      case null -> WindowFrame.Exclude.NO_OTHERS;
    };
  }

  static boolean isNeeded(List<? extends RexNode> projections) {
    return Each.any(projections, RexOver::containsOver);
  }
}
