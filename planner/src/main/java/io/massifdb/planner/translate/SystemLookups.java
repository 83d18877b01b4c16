package io.massifdb.planner.translate;

import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.SystemAccess.Lookup;
import io.massifdb.planner.plan.SystemAccess.Match;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.table.KeyValues;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Recognises the conditions that give the values of one key of a system table, such as `attrelid =
/// $1` or `relname IN ('a', 'b')`.
record SystemLookups(SystemRelation table, SystemKey key) {
  /// Null unless the condition holds only for rows that the lookup finds.
  @Nullable Lookup of(Expression condition) {
    if (ExpressionTree.isVolatile(condition)
        || ExpressionTree.any(condition, SystemLookups::callsRoutine)) {
      return null;
    }
    return switch (condition) {
      case Expression.Call call when call.arguments().size() == 2 -> ofOperator(call);
      case Expression.In in -> lookup(in.operand(), Match.EQUAL, in.list());
      case Expression.Quantified any
          when !any.all()
              && any.operator().name().equals("=")
              && RoutineFunctions.idOf(any.operator()) == 0 ->
          lookup(any.operand(), Match.ANY_ELEMENT, List.of(any.array()));
      case Expression.Or or -> ofAlternatives(or.operands());
      default -> null;
    };
  }

  private @Nullable Lookup ofOperator(Expression.Call call) {
    Expression left = call.arguments().getFirst();
    Expression right = call.arguments().getLast();
    return switch (AsciiFunctions.plainName(call.function())) {
      case "=" ->
          ExpressionTree.hasColumns(left)
              ? lookup(left, Match.EQUAL, List.of(right))
              : lookup(right, Match.EQUAL, List.of(left));
      case "~~" ->
          isUseless(right, KeyValues::like) ? null : lookup(left, Match.LIKE, List.of(right));
      case "~" ->
          isUseless(right, KeyValues::matching) ? null : lookup(left, Match.REGEX, List.of(right));
      default -> null;
    };
  }

  private static boolean isUseless(
      Expression pattern, Function<String, @Nullable KeyValues> values) {
    return pattern instanceof Expression.Constant constant
        && constant.value() instanceof String text
        && values.apply(text) == null;
  }

  private @Nullable Lookup ofAlternatives(List<Expression> alternatives) {
    List<Expression> values = new ArrayList<>();
    for (Expression alternative : alternatives) {
      Lookup found = of(alternative);
      if (found == null || found.match() != Match.EQUAL) {
        return null;
      }
      values.addAll(found.operands());
    }
    return new Lookup(key, Match.EQUAL, values);
  }

  private @Nullable Lookup lookup(Expression tested, Match match, List<Expression> operands) {
    if (!isKey(tested)) {
      return null;
    }
    for (Expression operand : operands) {
      SqlType type = operand.type();
      if (ExpressionTree.hasColumns(operand)
          || (match == Match.ANY_ELEMENT && !type.isArray())
          || !comparesAsKey(match == Match.ANY_ELEMENT ? type.elementType() : type)) {
        return null;
      }
    }
    return new Lookup(key, match, operands);
  }

  private boolean isKey(Expression tested) {
    return switch (tested) {
      case Expression.Column column ->
          table.columns().get(column.index()).name().equals(key.column());
      case Expression.Cast cast ->
          comparesAsKey(cast.type())
              && cast.type().typmod() == -1
              && cast.type().domain() == null
              && isKey(cast.operand());
      default -> false;
    };
  }

  /// Whether the type holds each value of the key unchanged, and takes only the same ones as equal.
  private boolean comparesAsKey(SqlType type) {
    boolean holdsOids =
        Each.any(
            table.columns(),
            it -> it.name().equals(key.column()) && it.type().kind() == TypeKind.OID);
    return switch (type.kind()) {
      case OID, INT8, REGCLASS, REGTYPE, REGNAMESPACE, REGPROC, REGPROCEDURE -> holdsOids;
      case NAME, TEXT, VARCHAR ->
          !holdsOids && (type.collation() == null || type.collation().deterministic());
      default -> false;
    };
  }

  private static boolean callsRoutine(Expression node) {
    return node instanceof Expression.Call call && RoutineFunctions.idOf(call.function()) != 0;
  }
}
