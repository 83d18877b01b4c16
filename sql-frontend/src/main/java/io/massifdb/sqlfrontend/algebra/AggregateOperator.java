package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.util.Optionality;
import org.jspecify.annotations.Nullable;

/// A built-in aggregate, identified by name. Its operands are already converted, so
/// `FunctionLibrary.resolve(name, types)` finds the overload again. `count` uses Calcite's own
/// operator, which Calcite's rules know.
public final class AggregateOperator extends SqlAggFunction {
  private final @Nullable ResolvedFunction routine;

  public AggregateOperator(String name) {
    this(name, null);
  }

  /// For a user-defined aggregate.
  public AggregateOperator(ResolvedFunction routine) {
    this(routine.function().name(), routine);
  }

  private AggregateOperator(String name, @Nullable ResolvedFunction routine) {
    super(
        name,
        null,
        kind(name),
        AggregateOperator::resultType,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION,
        false,
        false,
        Optionality.OPTIONAL);
    this.routine = routine;
  }

  /// Null unless the operator is that of a user's aggregate.
  public static @Nullable ResolvedFunction routineOf(org.apache.calcite.sql.SqlOperator operator) {
    return operator instanceof AggregateOperator aggregate ? aggregate.routine : null;
  }

  private static SqlKind kind(String name) {
    return switch (name) {
      case "sum", "min", "max", "avg" -> SqlKind.valueOf(name.toUpperCase(Locale.ROOT));
      default -> SqlKind.OTHER_FUNCTION;
    };
  }

  /// Every aggregate except count is nullable, because its input may be empty.
  private static RelDataType resultType(SqlOperatorBinding binding) {
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < binding.getOperandCount(); i++) {
      types.add(TypeFactory.sqlType(binding.getOperandType(i)));
    }
    ResolvedFunction routine = routineOf(binding.getOperator());
    ResolvedFunction resolved =
        routine != null
            ? routine
            : FunctionLibrary.resolveOrThrow(binding.getOperator().getName(), types);
    return ((TypeFactory) binding.getTypeFactory()).type(resolved.result(), true);
  }
}
