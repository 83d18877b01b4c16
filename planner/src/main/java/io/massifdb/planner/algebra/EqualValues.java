package io.massifdb.planner.algebra;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/// Decides where one of several equal values may stand for the others (ADR 0127).
///
/// Grouping, DISTINCT, set operations and window partitions go by the equality of a column's type.
/// Values that are equal by it can still have different forms: 1.0 and 1.00, 0 and -0, `1 day` and
/// `24 hours`, or `Ann` and `ann` in `citext`. Every rule that relies on equal values being alike
/// asks here. The answers are yes only for known cases, so a new function is safe by default.
public final class EqualValues {
  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  /// These compare the parts of arrays, ranges and `jsonb` by the equality of the parts.
  private static final Set<String> CONTAINMENTS = Set.of("@>", "<@", "&&");

  /// These look at the keys of a `jsonb`, and leave its numbers as they are.
  private static final Set<String> JSON_KEY_OPERATORS = Set.of("?", "?|", "?&", "->", "#>");

  /// Division is missing, because the scale of its operands decides where it rounds.
  private static final Set<String> EXACT_ARITHMETIC = Set.of("+", "-", "*", "abs");

  /// How the results of an expression relate for two rows whose columns are equal.
  private enum Results {
    IDENTICAL,
    EQUAL,
    UNRELATED
  }

  private EqualValues() {}

  /// Whether equal values of the type are identical.
  public static boolean haveOneForm(SqlType type) {
    Collation collation = type.collation();
    return switch (type.kind()) {
      // The modifier gives all values the same scale, or the same padding.
      case NUMERIC -> type.precision() >= 0;
      case CHAR -> type.precision() >= 0 && (collation == null || collation.deterministic());
      default -> KeyCodec.isExact(type);
    };
  }

  /// Whether `=` between values of the two types is the equality by which each type groups. One
  /// value then matches at most one group of the other side. That does not hold for `numeric` and
  /// `float8`, for `citext` and `text`, or for the `=` of boxes, which compares areas.
  public static boolean shareEquality(SqlType one, SqlType other) {
    if (one.kind().isInteger() && other.kind().isInteger()) {
      return true;
    }
    if (isPlainText(one) && isPlainText(other)) {
      return Objects.equals(one.collation(), other.collation())
          || (haveOneForm(one) && haveOneForm(other));
    }
    // Anonymous rows are all of one kind, whatever the types and collations of their fields.
    return one.sameKind(other)
        && DataTypes.of(one.kind()).isOrdered()
        && Objects.equals(fields(one), fields(other));
  }

  /// Whether the condition has the same result for all rows whose columns are equal. It then keeps
  /// or drops whole groups, and may be tested before the rows are grouped.
  public static boolean treatsAlike(Expression condition) {
    return treatsAlike(condition, _ -> false);
  }

  /// @param hasOneForm whether a column is identical in all rows of a group, whatever its type
  public static boolean treatsAlike(Expression condition, IntPredicate hasOneForm) {
    return !ExpressionTree.isVolatile(condition)
        && results(condition, hasOneForm) == Results.IDENTICAL;
  }

  public static boolean isPlainText(SqlType type) {
    return type.kind() == TypeKind.TEXT || type.kind() == TypeKind.VARCHAR;
  }

  private static List<SqlType> fields(SqlType type) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    return row == null ? List.of() : row.types();
  }

  private static Results results(Expression node, IntPredicate hasOneForm) {
    if (node instanceof Expression.Column column && hasOneForm.test(column.index())) {
      return Results.IDENTICAL;
    }
    if (node instanceof Expression.Column || node instanceof Expression.Bound) {
      return equalValuesOf(node.type());
    }
    boolean identical = true;
    for (Expression child : node.children()) {
      Results ofChild = results(child, hasOneForm);
      if (ofChild == Results.UNRELATED) {
        return ofChild;
      }
      identical &= ofChild == Results.IDENTICAL;
    }
    if (identical) {
      return Results.IDENTICAL;
    }
    return keepsEquality(node) ? equalValuesOf(node.type()) : Results.UNRELATED;
  }

  private static Results equalValuesOf(SqlType type) {
    return haveOneForm(type) ? Results.IDENTICAL : Results.EQUAL;
  }

  /// Whether the node gives equal results for equal operands.
  private static boolean keepsEquality(Expression node) {
    List<SqlType> operands = Each.map(node.children(), Expression::type);
    return switch (node) {
      case Expression.IsNull _, Expression.Let _, Expression.CaseWhen _, Expression.Coalesce _ ->
          true;
      case Expression.In _, Expression.IsDistinct _ -> areComparedAlike(operands);
      case Expression.Quantified it ->
          isOneOf(COMPARISONS, it.operator())
              && areComparedAlike(List.of(it.operand().type(), it.array().type().elementType()));
      case Expression.Call call -> keepsEquality(call.function(), operands);
      case Expression.Cast cast -> keepsEquality(cast.operand().type(), cast.type());
      default -> false;
    };
  }

  private static boolean keepsEquality(Function function, List<SqlType> operands) {
    SqlType first = operands.getFirst();
    boolean isJson = first.kind() == TypeKind.JSONB;
    if (isOneOf(COMPARISONS, function)) {
      return areComparedAlike(operands);
    }
    if (isOneOf(CONTAINMENTS, function)) {
      return (isJson || first.isArray() || first.kind().category() == 'R')
          && areComparedAlike(operands);
    }
    if (isOneOf(JSON_KEY_OPERATORS, function)) {
      return isJson && Each.all(operands.subList(1, operands.size()), EqualValues::haveOneForm);
    }
    return isOneOf(EXACT_ARITHMETIC, function) && Each.all(operands, EqualValues::isNumber);
  }

  private static boolean keepsEquality(SqlType from, SqlType to) {
    // The check of a domain may look at the form.
    if (to.domain() != null || to.hasDomainParts()) {
      return false;
    }
    if (isNumber(from) && isNumber(to)) {
      return true;
    }
    // A length cuts a string, and other modifiers may round each part of a value.
    if (!to.equals(to.withoutModifiers())) {
      return false;
    }
    // The conversion of a padded string drops the blanks that its equality ignores.
    boolean unpads = from.kind() == TypeKind.CHAR && isPlainText(to);
    return shareEquality(unpads ? SqlType.TEXT.withCollation(from.collation()) : from, to);
  }

  private static boolean areComparedAlike(List<SqlType> operands) {
    return Each.all(operands, EqualValues::isNumber)
        || Each.all(operands, it -> shareEquality(operands.getFirst(), it));
  }

  private static boolean isNumber(SqlType type) {
    return switch (type.kind()) {
      case INT2, INT4, INT8, NUMERIC, FLOAT4, FLOAT8 -> true;
      default -> false;
    };
  }

  private static boolean isOneOf(Set<String> names, Function function) {
    return names.contains(function.name())
        && !(function.origin() instanceof Function.Origin.Routine);
  }
}
