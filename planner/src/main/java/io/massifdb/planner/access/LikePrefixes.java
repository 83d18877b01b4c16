package io.massifdb.planner.access;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.regex.LikePrefix;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of an index that holds all texts which match a LIKE pattern. For a parameter the
/// gateway computes the bounds in each run, so one plan serves all patterns that have a prefix.
final class LikePrefixes {
  /// These two are not in the function library, because they occur only in spans, which never leave
  /// the gateway.
  private static final Function START = function("like_prefix", LikePrefixes::literalPrefix);

  private static final Function END =
      function("like_prefix_end", pattern -> successor(literalPrefix(pattern)));

  private LikePrefixes() {}

  private static Function function(
      String name, java.util.function.Function<String, @Nullable String> body) {
    Function.Scalar scalar = (a, _) -> body.apply((String) Objects.requireNonNull(a[0]));
    return new Function(
        name,
        List.of(SqlType.TEXT),
        0,
        SqlType.TEXT,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STRICT),
        scalar);
  }

  /// Null if the pattern begins with a wildcard, or is not known.
  static ColumnSpan.@Nullable Range span(Expression pattern) {
    if (pattern instanceof Constant constant) {
      return constant.value() instanceof String text ? span(literalPrefix(text)) : null;
    }
    if (!pattern.type().kind().isText()) {
      return null;
    }
    Expression start = new Expression.Call(START, List.of(pattern), SqlType.TEXT);
    Expression end = new Expression.Call(END, List.of(pattern), SqlType.TEXT);
    Constant isOpen = Peeking.truth(new Expression.IsNull(end));
    return isOpen == null || ExpressionTree.isTrue(isOpen)
        ? null
        : new ColumnSpan.Range(start, true, end, false);
  }

  private static ColumnSpan.@Nullable Range span(String prefix) {
    if (prefix.isEmpty()) {
      return null;
    }
    String end = successor(prefix);
    return new ColumnSpan.Range(
        new Constant(prefix, SqlType.TEXT),
        true,
        end == null ? null : new Constant(end, SqlType.TEXT),
        false);
  }

  private static String literalPrefix(String pattern) {
    return LikePrefix.of(pattern).text();
  }

  /// The least text above all texts with this prefix, by code points; null when there is none.
  private static @Nullable String successor(String prefix) {
    int[] points = prefix.codePoints().toArray();
    for (int i = points.length - 1; i >= 0; i--) {
      int next = points[i] + 1;
      if (next == Character.MIN_SURROGATE) {
        next = Character.MAX_SURROGATE + 1;
      }
      if (next <= Character.MAX_CODE_POINT) {
        points[i] = next;
        return new String(points, 0, i + 1);
      }
    }
    return null;
  }
}
