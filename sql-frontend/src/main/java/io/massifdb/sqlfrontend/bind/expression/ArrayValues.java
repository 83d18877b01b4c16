package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.geometry.ShapeFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// `ARRAY[…]` and subscripts.
public final class ArrayValues {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final Coercion coercion;

  ArrayValues(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.coercion = expressions.coercion();
  }

  RexNode constructor(Expr.ArrayOf array) {
    if (array.elements().isEmpty()) {
      throw Errors.at(
          array.position(),
          new SqlException(
              SqlState.INDETERMINATE_DATATYPE,
              "cannot determine type of empty array",
              null,
              "Explicitly cast to the desired type, for example ARRAY[]::integer[]."));
    }
    return of(expressions.bind(array.elements()), binding);
  }

  /// Arrays of arrays are arrays with one dimension more.
  public static RexNode of(List<Value> elements, Binding binding) {
    SqlType common = Coercion.common("ARRAY", elements);
    return binding.call(
        common.isArray() ? common : SqlType.array(common),
        false,
        SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR,
        new Coercion(binding).implicit(elements, Collections.nCopies(elements.size(), common)));
  }

  /// Inside a cast, each element is cast separately: `ARRAY[1, 'NaN']::float8[]`.
  Value constructor(Expr.ArrayOf array, SqlType target) {
    SqlType type = target.withoutModifiers();
    binding.resolutions().noteType(array, type);
    if (array.elements().isEmpty()) {
      return Constants.string("{}", binding);
    }
    List<Value> values = new ArrayList<>();
    for (Expr element : array.elements()) {
      values.add(
          element instanceof Expr.ArrayOf inner
              ? Value.of(coercion.implicit(constructor(inner, type), type))
              : expressions.bind(element));
    }
    SqlType part = values.stream().anyMatch(it -> it.type().isArray()) ? type : type.elementType();
    List<RexNode> operands = new ArrayList<>();
    for (Value value : values) {
      operands.add(coercion.explicit(value, part, array.position()));
      binding
          .resolutions()
          .noteConversion(value.type().sameKind(part) ? null : value.source(), part);
    }
    return Value.of(
        binding.call(type, false, SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR, operands));
  }

  /// The text form of `ARRAY[...]::oidvector` or `::int2vector`. No cast leads from arrays to these
  /// types, but a constructor may build them. A NULL element is spelled out, so reading it fails.
  Value vectorText(Expr.ArrayOf array, SqlType vector) {
    SqlType type = SqlType.array(vector.elementType());
    List<Value> arguments =
        List.of(
            Value.of(coercion.implicit(constructor(array, type), type)),
            Constants.string(" ", binding),
            Constants.string("NULL", binding));
    ResolvedFunction joined =
        Objects.requireNonNull(FunctionLibrary.resolve("array_to_string", Value.types(arguments)));
    return Value.of(
        binding.call(
            joined.result(),
            false,
            new ResolvedOperator(joined.function()),
            coercion.implicit(arguments, joined.arguments())));
  }

  RexNode subscript(Expr.Subscript subscript) {
    Value whole = expressions.bind(subscript.array());
    if (whole.type().kind() == TypeKind.HSTORE) {
      return hstoreSubscript(whole, subscript);
    }
    boolean slices = subscript.indexes().stream().anyMatch(Expr.Index::slice);
    if (slices && whole.type().kind() == TypeKind.POINT) {
      throw Errors.at(
          whole.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "slices of fixed-length arrays not implemented");
    }
    List<Value> arguments = new ArrayList<>(List.of(whole));
    Expr assigned = subscript.assigned();
    if (assigned != null) {
      arguments.add(assigned(whole.type(), slices, expressions.bind(assigned)));
    }
    for (Expr.Index index : subscript.indexes()) {
      if (slices) {
        // Among slices `[j]` is `[1:j]`.
        arguments.add(index(whole, index.lower(), index.slice() ? Integer.MIN_VALUE : 1));
      }
      arguments.add(index(whole, index.upper(), Integer.MAX_VALUE));
    }
    String name =
        subscript.assigned() == null
            ? slices ? "array_slice" : "array_get"
            : slices ? "array_set_slice" : "array_set";
    if (whole.type().kind() == TypeKind.POINT && name.equals("array_get")) {
      name = ShapeFunctions.COORDINATE;
    }
    ResolvedFunction resolved = FunctionLibrary.resolve(name, Value.types(arguments));
    if (resolved == null) {
      throw Errors.at(
          whole.position(),
          SqlState.DATATYPE_MISMATCH,
          "cannot subscript type %s because it does not support subscripting"
              .formatted(whole.type().displayName()));
    }
    // A part of a vector is an array, since it need not count from 0.
    return binding.call(
        resolved.result().isVector() && whole.type().isVector()
            ? SqlType.array(whole.type().elementType())
            : resolved.result(),
        true,
        new ResolvedOperator(resolved.function()),
        coercion.implicit(arguments, resolved.arguments()));
  }

  private RexNode hstoreSubscript(Value whole, Expr.Subscript subscript) {
    Expr.Index index = subscript.indexes().getFirst();
    Expr key = index.upper();
    if (subscript.indexes().size() > 1 || index.slice() || key == null) {
      throw Errors.at(
          whole.position(), SqlState.FEATURE_NOT_SUPPORTED, "hstore allows only one subscript");
    }
    List<RexNode> operands = new ArrayList<>(List.of(whole.rex()));
    operands.add(coercion.argument(expressions.bind(key), SqlType.TEXT, "a subscript"));
    Expr assigned = subscript.assigned();
    if (assigned != null) {
      operands.add(coercion.argument(expressions.bind(assigned), SqlType.TEXT, "the assignment"));
    }
    Function function =
        FunctionLibrary.functions(assigned == null ? "fetchval" : "hstore_set").getFirst();
    return binding.call(function.result(), true, new ResolvedOperator(function), operands);
  }

  private Value assigned(SqlType whole, boolean slices, Value value) {
    if (!whole.isArray()) {
      return value;
    }
    SqlType wanted = slices ? whole.withoutModifiers() : whole.elementType();
    if (!Coercion.isAssignable(value, wanted)) {
      throw Errors.at(
          value.position(),
          SqlState.DATATYPE_MISMATCH,
          "subscripted assignment requires type %s but expression is of type %s"
              .formatted(wanted.displayName(), value.type().displayName()));
    }
    return Value.of(coercion.assign(value, wanted));
  }

  private Value index(Value whole, @Nullable Expr written, int absent) {
    if (written == null) {
      return Value.of(binding.integer(absent, SqlType.INT4));
    }
    Value index = expressions.bind(written);
    if (!whole.type().isArray() && !whole.type().isVector()) {
      return index;
    }
    if (!Coercion.isAssignable(index, SqlType.INT4)) {
      throw Errors.at(
          index.position(), SqlState.DATATYPE_MISMATCH, "array subscript must have type integer");
    }
    return Value.of(coercion.implicit(index, SqlType.INT4));
  }
}
