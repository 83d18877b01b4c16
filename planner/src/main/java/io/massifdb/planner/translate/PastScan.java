package io.massifdb.planner.translate;

import io.massifdb.expression.call.ClosableRows;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.algebra.PastTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Plans the read of a table AS OF SYSTEM TIME as a function that runs a query at that time. The
/// query takes over the simple comparisons, so that it can use the indexes and partitions of that
/// time. The filter above tests all conditions again.
final class PastScan {
  private static final Set<String> COMPARISONS = Set.of("=", "<", "<=", ">", ">=");

  private final PastTable table;
  private final List<String> tests = new ArrayList<>();
  private final List<Expression> arguments = new ArrayList<>();

  /// The output columns whose types were redefined, each as a row of today's type.
  private final Map<Integer, RowLayout> redefined = new TreeMap<>();

  PastScan(PastTable table) {
    this.table = table;
  }

  Piece plan(
      SortedSet<Integer> needed, List<Expression> conditions, CardinalityEstimator estimator) {
    List<OutputColumn> columns = new ArrayList<>();
    List<String> targets = new ArrayList<>();
    int[] positions = new int[table.fields().size()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int column : needed) {
      PastTable.Field field = table.fields().get(column);
      positions[column] = columns.size();
      columns.add(new OutputColumn(field.name(), field.type()));
      boolean toText = field.conversion() == PastTable.Conversion.TO_TEXT;
      targets.add(Quoting.identifier(field.name()) + (toText ? "::pg_catalog.text" : ""));
      if (field.conversion() == PastTable.Conversion.REDEFINED) {
        redefined.put(
            positions[column], new RowLayout(List.of(new RowColumn(1, field.type(), null))));
      }
    }
    conditions.forEach(this::takeOver);
    String sql =
        "SELECT %s FROM %s%s"
            .formatted(
                String.join(", ", targets),
                table.source(),
                tests.isEmpty() ? "" : " WHERE " + String.join(" AND ", tests));
    SqlType row =
        SqlType.row(RowType.of(Each.map(columns, it -> new RowType.Field(it.name(), it.type()))));
    PhysicalPlan scan =
        new PhysicalPlan.FunctionScan(columns, function(sql, row), arguments, row, false);
    return new Piece(scan, positions, estimator.rows(scan)).filtered(conditions);
  }

  /// The name holds the tests, since functions of one signature count as equal.
  private Function function(String sql, SqlType row) {
    HistoryAccess.Reader reader = table.reader();
    Function.SetReturning rows =
        (values, site) ->
            converted(
                site.context()
                    .history()
                    .query(reader, sql, site.arguments(), Arrays.asList(values)),
                redefined);
    return new Function(
        table.name() + (tests.isEmpty() ? "" : " WHERE " + String.join(" AND ", tests)),
        Each.map(arguments, Expression::type),
        0,
        row,
        Function.Kind.SET_RETURNING,
        false,
        Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
        rows);
  }

  /// Arrays, rows and ranges carry their types, so they are stored and read again under today's.
  private static Iterator<RecordValue> converted(
      Iterator<RecordValue> rows, Map<Integer, RowLayout> redefined) {
    return redefined.isEmpty() ? rows : new Converted(rows, redefined);
  }

  private record Converted(Iterator<RecordValue> rows, Map<Integer, RowLayout> redefined)
      implements Iterator<RecordValue>, ClosableRows {
    @Override
    public boolean hasNext() {
      return rows.hasNext();
    }

    @Override
    public RecordValue next() {
      RecordValue row = rows.next();
      List<@Nullable Object> values = new ArrayList<>(row.values());
      redefined.forEach((column, layout) -> {
        byte[] stored = RowCodec.encode(layout, values.subList(column, column + 1));
        values.set(column, RowCodec.decode(layout, stored)[0]);
      });
      return new RecordValue(row.types(), values);
    }

    @Override
    public void close() {
      ClosableRows.release(rows);
    }
  }

  private void takeOver(Expression condition) {
    switch (condition) {
      case Expression.Call call when isComparison(call.function()) -> {
        String operator = "OPERATOR(pg_catalog." + call.function().name() + ")";
        Expression left = call.arguments().getFirst();
        Expression right = call.arguments().getLast();
        add("%1$s " + operator + " %2$s", left, right, right.type());
        add("%2$s " + operator + " %1$s", right, left, left.type());
      }
      case Expression.In in when !in.operand().type().isArray() -> {
        SqlType type = in.operand().type().withoutModifiers();
        addAny(in.operand(), new Expression.ArrayConstructor(in.list(), SqlType.array(type)));
      }
      case Expression.Quantified any
          when !any.all() && isComparison(any.operator()) && any.operator().name().equals("=") ->
          addAny(any.operand(), any.array());
      case Expression.Or or -> alternatives(or);
      default -> {}
    }
  }

  /// The binder writes a short IN as comparisons.
  private void alternatives(Expression.Or or) {
    Expression tested = null;
    List<Expression> values = new ArrayList<>();
    for (Expression each : or.operands()) {
      if (!(each instanceof Expression.Call call)
          || !isComparison(call.function())
          || !call.function().name().equals("=")
          || (tested != null && !tested.equals(call.arguments().getFirst()))) {
        return;
      }
      tested = call.arguments().getFirst();
      values.add(call.arguments().getLast());
    }
    SqlType type = Objects.requireNonNull(tested).type().withoutModifiers();
    if (Each.all(values, it -> it.type().withoutModifiers().equals(type))) {
      takeOver(new Expression.In(tested, values));
    }
  }

  private void addAny(Expression tested, Expression array) {
    if (array.type().isArray()) {
      add("%1$s OPERATOR(pg_catalog.=) ANY (%2$s)", tested, array, array.type().elementType());
    }
  }

  private void add(String form, Expression tested, Expression value, SqlType compared) {
    Expression.Column column = column(tested);
    if (column == null || !isKnown(value) || !comparesAlike(tested.type(), compared)) {
      return;
    }
    PastTable.Field field = table.fields().get(column.index());
    if (field.conversion() == PastTable.Conversion.NONE) {
      arguments.add(value);
      tests.add(form.formatted(Quoting.identifier(field.name()), "$" + arguments.size()));
    }
  }

  private static boolean isComparison(Function function) {
    return function.arguments().size() == 2
        && COMPARISONS.contains(function.name())
        && function.origin().equals(Function.Origin.BUILT_IN);
  }

  /// The column, if the expression is one or a cast of one that changes no comparison.
  private static Expression.@Nullable Column column(Expression tested) {
    if (tested instanceof Expression.Cast(Expression.Column column, SqlType type, _)) {
      boolean widens =
          (isInteger(column.type()) && isInteger(type))
              || (column.type().kind() == TypeKind.VARCHAR && type.equals(SqlType.TEXT));
      return widens && isPlain(column.type()) ? column : null;
    }
    return tested instanceof Expression.Column column ? column : null;
  }

  private static boolean comparesAlike(SqlType tested, SqlType value) {
    return isPlain(tested)
        && isPlain(value)
        && (tested.kind() == value.kind() || (isInteger(tested) && isInteger(value)));
  }

  /// A user's type may have changed since, and a collation need not be the column's own.
  private static boolean isPlain(SqlType type) {
    return type.user() == null && type.collation() == null && !type.isArray();
  }

  private static boolean isInteger(SqlType type) {
    return type.kind() == TypeKind.INT2
        || type.kind() == TypeKind.INT4
        || type.kind() == TypeKind.INT8;
  }

  /// Whether the value can be computed before any row, without an error that a row would prevent.
  private static boolean isKnown(Expression value) {
    return switch (value) {
      case Expression.Constant _, Expression.Parameter _, Expression.Correlation _ -> true;
      case Expression.ArrayConstructor array -> Each.all(array.elements(), PastScan::isKnown);
      case Expression.Cast(Expression operand, SqlType type, _) ->
          isKnown(operand)
              && ((isInteger(operand.type()) && type.equals(SqlType.INT8))
                  || (operand.type().kind() == TypeKind.VARCHAR && type.equals(SqlType.TEXT)));
      default -> false;
    };
  }
}
