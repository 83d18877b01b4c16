package io.massifdb.planner.cost;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.In;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.expression.tree.Expression.Quantified;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.peek.ColumnShare;
import io.massifdb.planner.peek.PatternShare;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.statistics.ColumnStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Estimates for which share of rows a condition is true: from the statistics of its columns where
/// there are any, else by rules of thumb in the spirit of PostgreSQL's defaults.
public final class Selectivity {
  static final double EQUAL = 0.01;

  /// The minimum share between two bounds, because statistics are too inexact to prove a range
  /// empty.
  private static final double BETWEEN_MIN = 0.0001;

  private static final double OTHER = 0.25;

  /// A list of values is taken to keep at most this share of a column without statistics.
  private static final double LIST_MAX = 0.5;

  private final IntFunction<@Nullable ColumnStatistics> columns;

  /// @param columns returns the statistics of a column, numbered as in the conditions
  public Selectivity(IntFunction<@Nullable ColumnStatistics> columns) {
    this.columns = columns;
  }

  /// Estimates without statistics.
  public static double withoutStatistics(@Nullable Expression condition) {
    return new Selectivity(_ -> null).of(condition);
  }

  public double of(@Nullable Expression condition) {
    double share = 1;
    Map<Expression, ColumnSpan.Range> bounded = new LinkedHashMap<>();
    for (Expression conjunct : ExpressionTree.conjuncts(condition)) {
      Bound bound = Bound.of(conjunct);
      if (bound == null || statistics(bound.operand()) == null || bound.readsRow()) {
        share *= conjunct(conjunct);
      } else {
        bounded.merge(bound.operand(), bound.range(), (a, b) -> both(bound.operand(), a, b));
      }
    }
    for (Map.Entry<Expression, ColumnSpan.Range> entry : bounded.entrySet()) {
      ColumnSpan.Range range = entry.getValue();
      boolean isBetween = range.lower() != null && range.upper() != null;
      share *= Math.max(span(entry.getKey(), range), isBetween ? BETWEEN_MIN : 0);
    }
    return share;
  }

  /// A comparison by `<`, `<=`, `>` or `>=`, as a range of its operand that is open at one end.
  private record Bound(Expression operand, ColumnSpan.Range range, Expression value) {
    static @Nullable Bound of(Expression conjunct) {
      if (!(conjunct instanceof Call call) || call.arguments().size() != 2) {
        return null;
      }
      String name = call.function().name();
      if (!(name.equals("<") || name.equals("<=") || name.equals(">") || name.equals(">="))) {
        return null;
      }
      boolean mirrored = isMirrored(call);
      Expression value = call.arguments().get(mirrored ? 0 : 1);
      boolean inclusive = name.endsWith("=");
      return new Bound(
          call.arguments().get(mirrored ? 1 : 0),
          name.startsWith("<") == mirrored
              ? new ColumnSpan.Range(value, inclusive, null, false)
              : new ColumnSpan.Range(null, false, value, inclusive),
          value);
    }

    boolean readsRow() {
      return ExpressionTree.hasColumns(value);
    }
  }

  private static boolean isMirrored(Call comparison) {
    return !(bare(comparison.arguments().get(0)) instanceof Column)
        && bare(comparison.arguments().get(1)) instanceof Column;
  }

  /// The range with one more bound. Of two bounds on one side the tighter one counts.
  private ColumnSpan.Range both(Expression column, ColumnSpan.Range range, ColumnSpan.Range more) {
    boolean isLower = more.lower() != null;
    ColumnSpan.Range low = isLower ? more : range;
    ColumnSpan.Range high = isLower ? range : more;
    ColumnSpan.Range merged =
        new ColumnSpan.Range(
            low.lower(), low.lowerInclusive(), high.upper(), high.upperInclusive());
    boolean replaces = (isLower ? range.lower() : range.upper()) != null;
    return replaces && span(column, range) <= span(column, merged) ? range : merged;
  }

  private double conjunct(Expression conjunct) {
    return switch (conjunct) {
      case Call call when call.arguments().size() == 2 -> comparison(call);
      case In in -> list(in.operand(), new ColumnSpan.Points(in.list()));
      case Quantified any when !any.all() && any.operator().name().equals("=") ->
          list(any.operand(), new ColumnSpan.Elements(any.array()));
      case IsNull isNull -> span(isNull.operand(), new ColumnSpan.Null());
      case Not not -> Math.max(0, 1 - conjunct(not.operand()));
      case Or or -> {
        double none = 1;
        for (Expression operand : or.operands()) {
          none *= 1 - Math.clamp(of(operand), 0, 1);
        }
        yield 1 - none;
      }
      case Column column when column.type().equals(SqlType.BOOLEAN) ->
          equal(column, new Constant(true, SqlType.BOOLEAN));
      default -> OTHER;
    };
  }

  private @Nullable ColumnStatistics statistics(Expression expression) {
    return bare(expression) instanceof Column column ? columns.apply(column.index()) : null;
  }

  /// Without a cast that keeps the values and their order, as that of a `varchar` to `text` does.
  private static Expression bare(Expression value) {
    if (value instanceof Expression.Cast(Column column, SqlType to, _)) {
      SqlType from = column.type();
      boolean keeps =
          (from.kind().isInteger() && to.kind().isInteger())
              || (from.kind() == TypeKind.VARCHAR
                  && to.kind() == TypeKind.TEXT
                  && Objects.equals(from.collation(), to.collation()));
      return keeps ? column : value;
    }
    return value;
  }

  private double comparison(Call call) {
    Bound bound = Bound.of(call);
    if (bound != null) {
      return span(bound.operand(), bound.range());
    }
    boolean mirrored = isMirrored(call);
    Expression column = call.arguments().get(mirrored ? 1 : 0);
    Expression value = call.arguments().get(mirrored ? 0 : 1);
    return switch (call.function().name()) {
      case "=" -> equal(column, value);
      case "<>" -> Math.max(0, present(column) - equal(column, value));
      case "~~", "~~*" -> matching(call);
      case "!~~", "!~~*" -> Math.max(0, present(call.arguments().getFirst()) - matching(call));
      default -> OTHER;
    };
  }

  /// The share of the rows that match the pattern of the call, whether or not the call negates
  /// that.
  private double matching(Call call) {
    Expression operand = call.arguments().getFirst();
    Expression column = operand instanceof Expression.Cast cast ? cast.operand() : operand;
    ColumnStatistics known = column instanceof Column ? statistics(column) : null;
    return known == null
            || !column.type().kind().isText()
            || call.function().origin() instanceof Function.Origin.Routine
            || !ExpressionTree.isPushable(operand)
        ? PatternShare.GUESS
        : Peeking.share(new PatternShare(known, column.type(), call));
  }

  /// The share of the rows in which it is not NULL.
  private double present(Expression column) {
    ColumnStatistics known = statistics(column);
    return known == null ? 1 : 1 - known.nullFraction();
  }

  private double equal(Expression column, Expression value) {
    if (!(bare(value) instanceof Column other)) {
      return span(column, new ColumnSpan.Points(List.of(value)));
    }
    if (other.equals(bare(column))) {
      return present(column);
    }
    ColumnStatistics known = statistics(column);
    if (known == null) {
      return EQUAL;
    }
    ColumnStatistics otherKnown = statistics(other);
    double distinct = otherKnown == null ? 1 : otherKnown.distinct();
    return 1 / Math.max(1, Math.max(known.distinct(), distinct));
  }

  private double list(Expression operand, ColumnSpan values) {
    return Math.min(statistics(operand) == null ? LIST_MAX : 1, span(operand, values));
  }

  /// Returns the share of an index's entries that match one span per leading key column.
  ///
  /// @param types the types of the key columns
  double of(List<ColumnSpan> spans, List<SqlType> types) {
    double share = 1;
    for (int i = 0; i < spans.size(); i++) {
      share *= span(new Column(i, types.get(i)), spans.get(i));
    }
    return share;
  }

  private double span(Expression operand, ColumnSpan span) {
    ColumnStatistics known = statistics(operand);
    if (known != null) {
      return Peeking.share(new ColumnShare(known, bare(operand).type(), span));
    }
    return switch (span) {
      case ColumnSpan.Points points -> Math.min(1, points.values().size() * EQUAL);
      case ColumnSpan.Elements elements ->
          Math.min(1, Peeking.count(elements.array(), ColumnShare.ELEMENTS) * EQUAL);
      case ColumnSpan.Each _ -> 1;
      case ColumnSpan.Null _ -> EQUAL;
      case ColumnSpan.Range range when range.lower() != null && range.upper() != null ->
          ColumnShare.BOTH_BOUNDS;
      case ColumnSpan.Range range ->
          range.lower() == null && range.upper() == null ? 1 - EQUAL : ColumnShare.ONE_BOUND;
    };
  }
}
