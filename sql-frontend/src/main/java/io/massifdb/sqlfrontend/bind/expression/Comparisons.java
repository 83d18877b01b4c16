package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.function.system.MonitoringFunctions;
import io.massifdb.expression.registry.ExtensionOperators;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.QuantifiedOperator;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// Operators over bound values: those of the function library, comparisons of rows, AND, OR, NOT.
public final class Comparisons {
  private final Binding binding;

  public Comparisons(Binding binding) {
    this.binding = binding;
  }

  static boolean isComparison(String symbol) {
    return switch (symbol) {
      case "=", "<>", "<", "<=", ">", ">=" -> true;
      default -> false;
    };
  }

  static ResolvedFunction resolve(String name, List<SqlType> types, int position) {
    try {
      return FunctionLibrary.resolveOrThrow(name, types);
    } catch (SqlException e) {
      throw Errors.at(position, e);
    }
  }

  public RexNode binary(String symbol, Value left, Value right, int position) {
    if (isComparison(symbol) && isConstructor(left) && isConstructor(right)) {
      return rows(symbol, requireNonNull(left.fields()), requireNonNull(right.fields()), position);
    }
    List<Value> values = new DatabaseOrder(binding).operands(symbol, List.of(left, right));
    String name = symbol.equals("-") && areLogPositions(left, right) ? "pg_wal_lsn_diff" : symbol;
    ResolvedFunction resolved =
        resolve(
            name,
            new DatabaseOrder(binding)
                .types(name, values, operandTypes(symbol, values.getFirst(), values.getLast())),
            position);
    note(left, resolved);
    requireInstalled(resolved, Value.types(values), position);
    List<RexNode> operands =
        new TidOperands(binding)
            .checked(symbol, new Coercion(binding).implicit(values, resolved.arguments()));
    // Geometric `=` compares areas; Calcite would mistake it for equality of values. It would also
    // take the `+` of arrays for commutative.
    SqlOperator known =
        DataTypes.of(resolved.arguments().getFirst().kind()).isOrdered()
                && Extension.of(resolved.function()) != Extension.INTARRAY
            ? Operators.binary(name)
            : null;
    Function function =
        AsciiFunctions.under(new DatabaseOrder(binding).letters(values), resolved.function());
    return known == null
        ? binding.call(resolved.result(), true, new ResolvedOperator(function), operands)
        : binding.call(resolved.result(), known, operands);
  }

  /// Resolves the operator by which a construct such as IN compares.
  ResolvedFunction used(String symbol, List<SqlType> types, int position) {
    ResolvedFunction operator = resolve(symbol, types, position);
    notePrivilege(operator);
    return operator;
  }

  private void note(Value operand, ResolvedFunction operator) {
    binding.resolutions().noteFunction(operand.source(), operator.function());
    notePrivilege(operator);
  }

  /// An extension's operator needs EXECUTE on its function. That of a core operator cannot be
  /// revoked.
  private void notePrivilege(ResolvedFunction operator) {
    Function function = ExtensionOperators.functionOf(operator.function());
    if (function != null) {
      binding.noteFunction(function);
    }
  }

  /// An untyped operand beside a vector is a vector too. It is an array if it is appended, and in a
  /// stored definition, where earlier releases accepted one with any operator.
  private static List<SqlType> operandTypes(String symbol, Value left, Value right) {
    return left.type().isVector() || right.type().isVector()
        ? List.of(operandType(symbol, left, right.type()), operandType(symbol, right, left.type()))
        : Value.types(List.of(left, right));
  }

  private static SqlType operandType(String symbol, Value operand, SqlType other) {
    return other.isVector()
            && operand.isUnknown()
            && operand.source() instanceof Expr.Literal literal
            && (symbol.equals("||") || literal.stored())
            && literal.text().contains("{")
        ? SqlType.array(other.elementType())
        : operand.type();
  }

  /// Values of an extension's type bring their operators along; others need the extension. Of the
  /// older extensions, released versions ask that only for pg_trgm.
  private void requireInstalled(ResolvedFunction operator, List<SqlType> operands, int position) {
    Extension owner = Extension.of(operator.function());
    if (owner != null
        && (owner == Extension.PG_TRGM || owner.feature() != FormatFeature.BASE)
        && Each.all(operands, it -> Extension.of(it) == null)
        && !new CatalogExtensions(binding.context().catalog(), binding.context().databaseId())
            .provides(owner, null)) {
      String name = operator.function().name();
      throw Errors.at(
          position,
          Each.all(operands, it -> it.kind() == TypeKind.UNKNOWN)
              ? new SqlException(
                  SqlState.AMBIGUOUS_FUNCTION,
                  "operator is not unique: "
                      + (operands.size() > 1 ? "unknown " : "")
                      + name
                      + " unknown")
              : FunctionLibrary.undefined(name, operands));
    }
  }

  /// Only `ROW(…)` compares field by field, so that a NULL in it makes the answer unknown.
  static boolean isConstructor(Value value) {
    return value.source() instanceof Expr.Row && value.fields() != null;
  }

  RexNode prefix(String symbol, Value value, int position) {
    ResolvedFunction resolved = resolve(symbol, List.of(value.type()), position);
    note(value, resolved);
    requireInstalled(resolved, List.of(value.type()), position);
    List<RexNode> operand = new Coercion(binding).implicit(List.of(value), resolved.arguments());
    return switch (symbol) {
      case "+" -> operand.getFirst();
      case "-" -> binding.call(resolved.result(), SqlStdOperatorTable.UNARY_MINUS, operand);
      default ->
          binding.call(resolved.result(), true, new ResolvedOperator(resolved.function()), operand);
    };
  }

  static void requireSameWidth(List<Value> left, List<Value> right, int position) {
    if (left.size() != right.size()) {
      throw Errors.at(
          position, SqlState.SYNTAX_ERROR, "unequal number of entries in row expressions");
    }
  }

  RexNode rows(String symbol, List<Value> left, List<Value> right, int position) {
    requireSameWidth(left, right, position);
    if (left.isEmpty()) {
      throw Errors.at(
          position, SqlState.FEATURE_NOT_SUPPORTED, "cannot compare rows of zero length");
    }
    if (symbol.equals("=") || symbol.equals("<>")) {
      List<RexNode> tests = new ArrayList<>();
      for (int i = 0; i < left.size(); i++) {
        tests.add(binary("=", left.get(i), right.get(i), position));
      }
      return symbol.equals("=") ? and(tests) : not(and(tests));
    }
    // `(a, b) < (c, d)` is `a < c OR a = c AND b < d`.
    SharedOperands shared = new SharedOperands(binding);
    List<Value> lefts = shared.each(left, 2);
    List<Value> rights = shared.each(right, 2);
    RexNode rest = binary(symbol, lefts.getLast(), rights.getLast(), position);
    for (int i = lefts.size() - 2; i >= 0; i--) {
      RexNode equal = binary("=", lefts.get(i), rights.get(i), position);
      RexNode decided = binary(symbol.substring(0, 1), lefts.get(i), rights.get(i), position);
      rest = or(List.of(decided, and(List.of(equal, rest))));
    }
    return shared.around(rest);
  }

  RexNode distinct(Value left, Value right, boolean negated, int position) {
    List<Value> lefts = left.fields();
    List<Value> rights = right.fields();
    if (lefts != null && rights != null) {
      requireSameWidth(lefts, rights, position);
      List<RexNode> tests = new ArrayList<>();
      for (int i = 0; i < lefts.size(); i++) {
        tests.add(distinct(lefts.get(i), rights.get(i), negated, position));
      }
      return negated ? and(tests) : or(tests);
    }
    List<Value> values = List.of(left, right);
    List<SqlType> types = used("=", operandTypes("=", left, right), position).arguments();
    return binding.call(
        SqlType.BOOLEAN,
        false,
        negated ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM : SqlStdOperatorTable.IS_DISTINCT_FROM,
        new TidOperands(binding).checked("=", new Coercion(binding).implicit(values, types)));
  }

  /// `left symbol ANY (array)`, or ALL.
  public RexNode quantified(String symbol, boolean all, Value left, Value array, int position) {
    boolean vector = array.type().isVector();
    if (!array.isUnknown() && !array.type().isArray() && !vector) {
      throw Errors.at(
          position, SqlState.WRONG_OBJECT_TYPE, "op ANY/ALL (array) requires array on right side");
    }
    SqlType element =
        array.isUnknown() ? elementFor(symbol, left, position) : array.type().elementType();
    Value item = new Value(array.rex(), element, null, null);
    ResolvedFunction resolved =
        resolve(
            symbol,
            new DatabaseOrder(binding)
                .types(symbol, List.of(left, array), Value.types(List.of(left, item))),
            position);
    note(left, resolved);
    // Released versions take the other operators of pg_trgm here without the extension.
    if (symbol.equals("%")) {
      requireInstalled(resolved, List.of(left.type(), element), position);
    }
    if (!resolved.result().equals(SqlType.BOOLEAN)) {
      throw Errors.at(
          position,
          SqlState.WRONG_OBJECT_TYPE,
          "op ANY/ALL (array) requires operator to yield boolean");
    }
    SqlType wanted = resolved.arguments().getLast();
    List<SqlType> types =
        List.of(
            resolved.arguments().getFirst(),
            vector && wanted.sameKind(element) ? array.type() : SqlType.array(wanted));
    return binding.call(
        SqlType.BOOLEAN,
        true,
        new QuantifiedOperator(
            symbol,
            all,
            isComparison(symbol) ? "" : new DatabaseOrder(binding).letters(List.of(left, array))),
        new TidOperands(binding)
            .checked(symbol, new Coercion(binding).implicit(List.of(left, array), types)));
  }

  /// Infers the element type of an untyped array.
  private static SqlType elementFor(String symbol, Value left, int position) {
    if (left.isUnknown()) {
      return SqlType.TEXT;
    }
    return isComparison(symbol)
        ? left.type()
        : resolve(symbol, List.of(left.type(), SqlType.UNKNOWN), position).arguments().getLast();
  }

  public RexNode and(List<RexNode> conditions) {
    return connected(SqlStdOperatorTable.AND, conditions);
  }

  public RexNode or(List<RexNode> conditions) {
    return connected(SqlStdOperatorTable.OR, conditions);
  }

  private RexNode connected(SqlOperator operator, List<RexNode> conditions) {
    return switch (conditions.size()) {
      case 0 -> binding.rex().makeLiteral(operator.getKind() == SqlKind.AND);
      case 1 -> conditions.getFirst();
      default -> binding.call(SqlType.BOOLEAN, operator, RexUtil.flatten(conditions, operator));
    };
  }

  public RexNode not(RexNode condition) {
    return binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.NOT, List.of(condition));
  }

  RexNode negatedIf(boolean negated, RexNode condition) {
    return negated ? not(condition) : condition;
  }

  /// Recognizes the subtraction of WAL positions in a definition that was stored when they were
  /// text and not `pg_lsn`.
  private boolean areLogPositions(Value left, Value right) {
    return mayBeText(left)
        && mayBeText(right)
        && !(left.isUnknown() && right.isUnknown())
        && (binding.isLenient() || looksLikeLogPosition(left) || looksLikeLogPosition(right));
  }

  private static boolean mayBeText(Value value) {
    return value.isUnknown() || value.type().kind() == TypeKind.TEXT;
  }

  private static boolean looksLikeLogPosition(Value value) {
    return value.source() instanceof Expr.Literal literal
        && literal.stored()
        && MonitoringFunctions.isPosition(literal.text());
  }
}
