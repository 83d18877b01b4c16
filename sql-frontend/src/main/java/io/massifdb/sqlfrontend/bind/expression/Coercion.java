package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/// Converts values: implicitly for a call, by assignment for a column, explicitly for a cast.
public final class Coercion {
  private final Binding binding;

  public Coercion(Binding binding) {
    this.binding = binding;
  }

  /// Converts the value, ignoring type modifiers. The caller has checked that the conversion
  /// exists.
  public RexNode implicit(Value value, SqlType to) {
    if (to.kind().isPolymorphic() || to.equals(SqlType.UNKNOWN)) {
      return value.rex();
    }
    if (!value.type().sameKind(to)) {
      binding.resolutions().noteConversion(value.source(), to);
      if (to.isCollatable()) {
        binding.resolutions().noteConversion(value.collatedConstant(), to);
      }
    }
    RexNode operand = typed(new CastCalls(binding).applied(value, to, false), to, 0);
    return TypeFactory.sqlType(operand.getType()).sameKind(to) ? operand : cast(operand, to);
  }

  public List<RexNode> implicit(List<Value> values, List<SqlType> types) {
    List<RexNode> converted = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      converted.add(implicit(values.get(i), types.get(i)));
    }
    return converted;
  }

  /// Resolves an unknown type to text. A parameter stays untyped, since a later use may decide its
  /// type.
  public RexNode resolveUnknown(Value value) {
    boolean stays =
        !value.isUnknown() || value.rex() instanceof RexDynamicParam || staysUntyped(value);
    return stays ? value.rex() : implicit(value, SqlType.TEXT);
  }

  private boolean staysUntyped(Value value) {
    return binding.isLenient()
        && TypeFactory.sqlType(value.rex().getType()).equals(SqlType.UNKNOWN);
  }

  /// The type of a column of a set operation or of VALUES.
  public SqlType columnType(String construct, List<Value> values) {
    return values.stream().allMatch(this::staysUntyped)
        ? SqlType.UNKNOWN
        : common(construct, values);
  }

  public RexNode explicit(Value given, SqlType to, int position) {
    Value value = new CastCalls(binding).applied(given, to, true);
    SqlType from = value.type();
    if (!value.isUnknown() && !from.sameKind(to) && Casts.context(from, to) == null) {
      return byFunction(value, to, position);
    }
    RexNode operand = typed(value, to, Math.max(1, position));
    SqlType element = to.isArray() ? to.elementType() : to;
    if (element.kind() == TypeKind.INTERVAL
        && to.typmod() >= 0
        && !value.isUnknown()
        && !from.sameKind(to)) {
      // Only a literal is read with the fields of its type, so '1'::text is a second and no day.
      operand = cast(operand, to.isArray() ? SqlType.array(SqlType.INTERVAL) : SqlType.INTERVAL);
    }
    return TypeFactory.sqlType(operand.getType()).equals(to) ? operand : cast(operand, to);
  }

  /// Whether [#explicit] can convert between the types.
  static boolean isCastable(SqlType from, SqlType to) {
    return Casts.context(from, to) != null || FunctionLibrary.cast(from, to) != null;
  }

  private RexNode byFunction(Value value, SqlType to, int position) {
    SqlType from = value.type();
    Function function = FunctionLibrary.cast(from, to);
    if (function == null) {
      String types = from.displayName() + " to " + to.displayName();
      throw from.isArray() && to.isArray() && isCastable(from.elementType(), to.elementType())
          ? Errors.at(
              position, SqlState.FEATURE_NOT_SUPPORTED, "casting " + types + " is not supported")
          : Errors.at(position, SqlState.CANNOT_COERCE, "cannot cast type " + types);
    }
    binding.resolutions().noteFunction(null, function);
    RexNode converted =
        binding.call(function.result(), true, new ResolvedOperator(function), List.of(value.rex()));
    return function.result().equals(to) ? converted : cast(converted, to);
  }

  /// Converts a value for assignment to a column.
  public RexNode assign(Value value, SqlType to, String column) {
    if (!isAssignable(value, to)) {
      throw Errors.at(
          value.position(),
          new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "column \"%s\" is of type %s but expression is of type %s"
                  .formatted(column, to.displayName(), value.type().displayName()),
              null,
              "You will need to rewrite or cast the expression."));
    }
    OutdatedRows.requireFit(value, to, binding.context().catalog());
    return assign(value, to);
  }

  public static boolean isAssignable(Value value, SqlType to) {
    return value.isUnknown() || value.type().sameKind(to) || Casts.isAssignable(value.type(), to);
  }

  /// Requires [#isAssignable] to hold.
  public RexNode assign(Value value, SqlType to) {
    RexNode operand =
        value.isUnknown()
            ? implicit(value, to.asRead())
            : typed(new CastCalls(binding).applied(value, to, false), to, 0);
    if (!value.type().sameKind(to)) {
      binding.resolutions().noteConversion(value.source(), to);
    }
    if (TypeFactory.sqlType(operand.getType()).equals(to)) {
      return operand;
    }
    return isPlainNull(operand, to)
        ? binding.nullOf(to)
        : binding.call(to, Operators.ASSIGN, List.of(operand));
  }

  public RexNode condition(Value value, String construct) {
    if (!value.isUnknown() && !value.type().sameKind(SqlType.BOOLEAN)) {
      throw mismatch(value, construct, SqlType.BOOLEAN);
    }
    return implicit(value, SqlType.BOOLEAN);
  }

  /// To the one type that a construct takes, such as the bigint of LIMIT.
  public RexNode argument(Value value, SqlType to, String construct) {
    if (!isAssignable(value, to)) {
      throw mismatch(value, construct, to);
    }
    return implicit(value, to);
  }

  private static SqlException mismatch(Value value, String construct, SqlType wanted) {
    return Errors.at(
        value.position(),
        SqlState.DATATYPE_MISMATCH,
        "argument of %s must be type %s, not type %s"
            .formatted(construct, wanted.displayName(), value.type().displayName()));
  }

  public static SqlType common(String construct, List<Value> values) {
    SqlType common = CommonType.of(Value.types(values));
    if (common != null) {
      return common;
    }
    SqlType first = SqlType.UNKNOWN;
    for (Value value : values) {
      SqlType both = value.isUnknown() ? first : CommonType.of(List.of(first, value.type()));
      if (both == null) {
        throw unmatched(construct, first, value);
      }
      first = both;
    }
    throw unmatched(construct, first, values.getFirst());
  }

  private static SqlException unmatched(String construct, SqlType first, Value second) {
    return Errors.at(
        second.position(),
        SqlState.DATATYPE_MISMATCH,
        "%s types %s and %s cannot be matched"
            .formatted(construct, first.displayName(), second.type().displayName()));
  }

  /// Gives the type to a value that has none yet: an untyped parameter, or the fields of `ROW(…)`.
  ///
  /// @param castPosition 0 unless the conversion is explicit
  private RexNode typed(Value value, SqlType to, int castPosition) {
    if (value.isUnknown() && value.rex() instanceof RexDynamicParam parameter) {
      binding.parameters().infer(parameter.getIndex(), to);
      RelDataType type = binding.types().type(to.withoutModifiers(), true);
      return binding.rex().makeDynamicParam(type, parameter.getIndex());
    }
    if (StoredNames.needsOids(value, to, binding) && !binding.resolutions().areKept()) {
      return StoredNames.oids(value, to, binding);
    }
    // A bare record may also be the result of a routine, whose names are its own.
    if (to.domain() != null || (to.user() instanceof RowType named && named.isNamed())) {
      OutdatedRows.requireFit(value, to, binding.context().catalog());
    }
    List<Value> fields = value.fields();
    RowType row = to.row();
    if (fields == null
        || row == null
        || !(value.source() instanceof Expr.Row)
        || (!row.isNamed() && castPosition == 0)
        || row.fields().size() != fields.size()) {
      return value.rex();
    }
    List<RexNode> converted = new ArrayList<>();
    for (Value field : fields) {
      SqlType type = row.fields().get(converted.size()).type();
      if (castPosition == 0 && !isAssignable(field, type)) {
        return value.rex();
      }
      converted.add(castPosition == 0 ? assign(field, type) : explicit(field, type, castPosition));
    }
    return binding.call(SqlType.row(row), true, Operators.ROW, converted);
  }

  private RexNode cast(RexNode operand, SqlType to) {
    boolean nullable =
        operand.getType().isNullable()
            || Casts.mayGiveNull(TypeFactory.sqlType(operand.getType()), to);
    return isPlainNull(operand, to)
        ? binding.nullOf(to)
        : binding.rex().makeAbstractCast(binding.types().type(to, nullable), operand, false);
  }

  /// A domain may not admit NULL.
  private static boolean isPlainNull(RexNode operand, SqlType to) {
    return RexLiteral.isNullLiteral(operand) && to.domain() == null;
  }
}
