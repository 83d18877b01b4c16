package io.massifdb.execution.operator;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Footprint;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// The rows that a computation makes of one batch, in parts of a few megabytes. A batch is sized by
/// its input, so one that padding or `repeat` widens may not fit into memory. It is then computed a
/// few rows at a time, and a part ends by the real size of its rows.
public final class WideRows {
  /// The largest rows that a table can store still take little memory in a slice of this many.
  public static final int SLICE_ROWS = 16;

  static final long PART_BYTES = 4 << 20;

  /// Expressions that add no more than this to a row need no slices.
  private static final long GROWTH_BYTES_MAX = 2 << 10;

  /// Functions whose result can be any number of times larger than their arguments.
  private static final Set<String> AMPLIFYING =
      Set.of("repeat", "lpad", "rpad", "array_fill", "format", "replace", "regexp_replace");

  private final Batch input;
  private final UnaryOperator<Batch> compute;
  private final boolean sliced;
  private int last;
  private int next;

  /// @param mayWiden is asked only about a batch of more than a few rows
  /// @param compute returns one row for each that it gets
  public WideRows(Batch input, BooleanSupplier mayWiden, UnaryOperator<Batch> compute) {
    this.input = input;
    this.compute = compute;
    this.sliced = input.size() > SLICE_ROWS && mayWiden.getAsBoolean();
  }

  /// Whether the values of the expressions may be far larger than the row that they read.
  public static boolean mayWiden(List<Expression> expressions) {
    long[] growth = {0};
    for (Expression expression : expressions) {
      if (!hasSmallValues(expression.type())
          && ExpressionTree.any(expression, it -> (growth[0] += growth(it)) > GROWTH_BYTES_MAX)) {
        return true;
      }
    }
    return false;
  }

  /// Booleans, numbers, dates and times.
  private static boolean hasSmallValues(SqlType type) {
    return "BNDT".indexOf(type.kind().category()) >= 0;
  }

  private static long growth(Expression node) {
    return switch (node) {
      case Expression.Constant constant when !hasSmallValues(constant.type()) ->
          Footprint.of(constant.value());
      case Expression.Cast cast -> padding(cast.type());
      case Expression.Call call
          when AMPLIFYING.contains(call.function().name())
              || RoutineFunctions.idOf(call.function()) != 0 ->
          Integer.MAX_VALUE;
      default -> 0;
    };
  }

  private static long padding(SqlType type) {
    if (type.isArray()) {
      return padding(type.elementType()) > 1 ? Integer.MAX_VALUE : 0;
    }
    // A composite type may have fields that are padded.
    if (type.hasFields()) {
      return Integer.MAX_VALUE;
    }
    return type.kind() == TypeKind.CHAR || type.kind() == TypeKind.BIT
        ? Math.max(0, type.precision())
        : 0;
  }

  /// Whether rows are left. The first part may be asked for in any case.
  public boolean hasNext() {
    return next < input.size();
  }

  /// The rows of the input from which the last part was made.
  public Batch lastInput() {
    return input.part(last, next);
  }

  public Batch next() {
    last = next;
    if (!sliced) {
      next = input.size();
      return compute.apply(input);
    }
    Batch slice = nextSlice();
    Vector[] columns =
        Batch.vectors(Arrays.stream(slice.columns()).map(Vector::type).toList(), SLICE_ROWS);
    int rows = 0;
    for (Batch some = slice; some != null; ) {
      for (int c = 0; c < columns.length; c++) {
        for (int i = 0; i < some.size(); i++) {
          columns[c].appendFrom(some.column(c), some.row(i));
        }
      }
      rows += some.size();
      some = hasNext() && !fillPart(columns) ? nextSlice() : null;
    }
    return new Batch(rows, columns);
  }

  static boolean fillPart(Vector[] columns) {
    return new Batch(0, columns).memoryBytes() >= PART_BYTES;
  }

  /// The slice is copied, since a constant takes memory for unselected rows too.
  private Batch nextSlice() {
    int from = next;
    next = Math.min(input.size(), from + SLICE_ROWS);
    return compute.apply(input.part(from, next).compact());
  }
}
