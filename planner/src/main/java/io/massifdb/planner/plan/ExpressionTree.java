package io.massifdb.planner.plan;

import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.tree.DomainConditions;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.And;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.Quantified;
import io.massifdb.expression.tree.Nodes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Inspects and rewrites expression trees.
public final class ExpressionTree {
  private ExpressionTree() {}

  /// Replaces nodes from the leaves upwards; what does not change stays the same object.
  @SuppressWarnings("ReferenceEquality")
  public static Expression transform(Expression expression, UnaryOperator<Expression> change) {
    Work.checkpoint();
    List<Expression> children = expression.children();
    if (children.isEmpty()) {
      return change.apply(expression);
    }
    List<Expression> changed = null;
    for (int i = 0; i < children.size(); i++) {
      Expression child = children.get(i);
      Expression other = transform(child, change);
      if (other != child) {
        changed = changed == null ? new ArrayList<>(children) : changed;
        changed.set(i, other);
      }
    }
    return change.apply(changed == null ? expression : Nodes.withChildren(expression, changed));
  }

  public static Expression mapColumns(Expression expression, IntUnaryOperator map) {
    return transform(
        expression,
        node ->
            node instanceof Column column && map.applyAsInt(column.index()) != column.index()
                ? new Column(map.applyAsInt(column.index()), column.type())
                : node);
  }

  public static Expression substitute(Expression expression, List<Expression> replacements) {
    return transform(
        expression,
        node -> node instanceof Column column ? replacements.get(column.index()) : node);
  }

  public static boolean any(Expression expression, Predicate<Expression> test) {
    Work.checkpoint();
    if (test.test(expression)) {
      return true;
    }
    for (Expression child : expression.children()) {
      if (any(child, test)) {
        return true;
      }
    }
    return false;
  }

  /// Whether it depends on the row: by a column, or by a value of a `Let` around it.
  public static boolean hasColumns(Expression expression) {
    if (expression instanceof Expression.Let) {
      return any(expression, node -> node instanceof Column);
    }
    for (Expression child : expression.children()) {
      if (hasColumns(child)) {
        return true;
      }
    }
    return expression instanceof Column || expression instanceof Expression.Bound;
  }

  public static int size(Expression expression) {
    int size = 1;
    for (Expression child : expression.children()) {
      size += size(child);
    }
    return size;
  }

  public static boolean isVolatile(Expression expression) {
    return any(expression, node -> node instanceof Call call && call.function().isVolatile());
  }

  public static SortedSet<Integer> columns(Expression expression) {
    SortedSet<Integer> found = new TreeSet<>();
    addColumns(expression, found);
    return found;
  }

  public static void addColumns(Expression expression, Set<Integer> found) {
    if (expression instanceof Column column) {
      found.add(column.index());
      return;
    }
    Work.checkpoint();
    for (Expression child : expression.children()) {
      addColumns(child, found);
    }
  }

  public static List<Expression> conjuncts(@Nullable Expression expression) {
    List<Expression> found = new ArrayList<>();
    collectConjuncts(expression, found);
    return found;
  }

  private static void collectConjuncts(@Nullable Expression expression, List<Expression> found) {
    if (expression instanceof And and) {
      and.operands().forEach(operand -> collectConjuncts(operand, found));
    } else if (expression != null && !isTrue(expression)) {
      found.add(expression);
    }
  }

  /// The conjunction; null for none.
  public static @Nullable Expression and(List<Expression> conjuncts) {
    return switch (conjuncts.size()) {
      case 0 -> null;
      case 1 -> conjuncts.getFirst();
      default -> new And(conjuncts);
    };
  }

  public static boolean isTrue(Expression expression) {
    return expression instanceof Constant constant && Boolean.TRUE.equals(constant.value());
  }

  /// Whether the expression gives the same result at a range as at the gateway, once its
  /// subexpressions without columns are replaced by their values. A range has no session, catalog
  /// or clock.
  public static boolean isPushable(Expression expression) {
    if (isVolatile(expression) || !OlderNodes.allow(expression)) {
      return false;
    }
    return !any(expression, node -> !isSessionFree(node) && hasColumns(node));
  }

  private static boolean isSessionFree(Expression node) {
    return switch (node) {
      case Call call ->
          !call.function().isStable()
              && !call.function().isGatewayOnly()
              && !Configurations.needsCatalog(call);
      case Cast cast ->
          isSessionFree(cast.operand().type(), cast.type()) && !checksNeedSession(cast.type());
      case Quantified quantified ->
          !quantified.operator().isStable() && !quantified.operator().isGatewayOnly();
      default -> true;
    };
  }

  /// Whether a conversion to the type checks a domain whose condition needs the session or clock.
  public static boolean checksNeedSession(SqlType target) {
    return DomainConditions.any(
        target, it -> isVolatile(it) || any(it, node -> !isSessionFree(node)));
  }

  public static boolean isSessionFree(SqlType from, SqlType to) {
    return from.sameKind(to)
        || (isZoneless(from) && isZoneless(to))
        // Only the output of a cube depends on the session.
        || (from.kind().isText() && to.kind() == TypeKind.CUBE)
        || (isSessionFree(from) && isSessionFree(to) && !isStyled(from, to));
  }

  /// Time types that convert to each other by arithmetic alone. Their text still depends on the
  /// session.
  private static boolean isZoneless(SqlType type) {
    return switch (type.kind()) {
      case DATE, TIME, TIMESTAMP, INTERVAL -> true;
      default -> false;
    };
  }

  /// The text of these depends on `extra_float_digits` and `bytea_output`.
  private static boolean isStyled(SqlType from, SqlType to) {
    return switch (from.kind()) {
      case FLOAT4, FLOAT8, BYTEA -> to.kind().isText();
      default -> false;
    };
  }

  private static boolean isSessionFree(SqlType type) {
    TypeKind kind = type.kind();
    return switch (kind) {
      case DATE, TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ, INTERVAL, ARRAY, RECORD -> false;
      default -> !kind.isRegistered() && !DataTypes.of(kind).hasStyledText();
    };
  }

  public static boolean areConstants(List<Expression> expressions) {
    for (Expression expression : expressions) {
      if (!(expression instanceof Constant)) {
        return false;
      }
    }
    return true;
  }

  public static SortedSet<Integer> withColumns(
      SortedSet<Integer> needed, List<Expression> expressions) {
    SortedSet<Integer> all = new TreeSet<>(needed);
    for (Expression expression : expressions) {
      addColumns(expression, all);
    }
    return all;
  }

  public static boolean touchesOnly(Expression conjunct, int from, int end) {
    SortedSet<Integer> columns = columns(conjunct);
    return !columns.isEmpty() && columns.first() >= from && columns.last() < end;
  }
}
