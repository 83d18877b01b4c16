package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Resolves user-defined operators.
public final class OperatorCalls {
  private OperatorCalls() {}

  /// Returns null if no user-defined operator applies.
  static @Nullable RexNode bind(
      Expr.Operator operator, List<Value> operands, ExpressionBinder expressions) {
    BindContext context = expressions.binding().context();
    List<RoutineDescriptor> defined =
        CatalogRoutines.visible(
            operator.name(), context.catalog(), context.databaseId(), context.searchPath());
    if (operator.schema() == null) {
      defined = Each.filter(defined, it -> !isHidden(it, context.order()));
    }
    if (defined.isEmpty()
        || isBuiltInComparison(operator.symbol(), Value.types(operands), defined)) {
      return null;
    }
    Expr.Call call =
        new Expr.Call(
            operator.name(), List.of(), Set.of(), List.of(), null, null, operator.position());
    return new RoutineCalls(expressions, call).bindAmong(operator, defined, operands);
  }

  /// Refuses a construct that would compare by the built-in operator although a user's operator
  /// takes exactly these types. Only a symbol between two values can call the latter.
  public static void requireBuiltIn(
      String construct, String symbol, Value left, Value right, Scope scope) {
    if (Comparisons.isConstructor(left) && Comparisons.isConstructor(right)) {
      List<Value> lefts = requireNonNull(left.fields());
      List<Value> rights = requireNonNull(right.fields());
      for (int i = 0; i < Math.min(lefts.size(), rights.size()); i++) {
        requireBuiltIn(construct, symbol, lefts.get(i), rights.get(i), scope);
      }
    } else {
      requireBuiltIn(construct, symbol, List.of(left.type(), right.type()), scope);
    }
  }

  static void requireBuiltIn(String construct, String symbol, List<SqlType> types, Scope scope) {
    BindContext context = scope.binding().context();
    for (RoutineDescriptor defined :
        CatalogRoutines.visible(
            List.of(symbol), context.catalog(), context.databaseId(), context.searchPath())) {
      if (CatalogRoutines.areSame(defined.inputTypes(), assumed(types))
          && !isHidden(defined, context.order())
          && scope.isNewText()) {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "%s cannot use the operator %s that a user defined".formatted(construct, symbol))
            .withHint("Write the operator between its two operands.");
      }
    }
  }

  /// An operand without a type is taken to have that of the other.
  private static List<SqlType> assumed(List<SqlType> types) {
    SqlType known = types.getFirst().equals(SqlType.UNKNOWN) ? types.getLast() : types.getFirst();
    return Each.map(types, it -> it.equals(SqlType.UNKNOWN) ? known : it);
  }

  /// A comparison that the library has for a built-in type stands in `pg_catalog`, or in the schema
  /// of the type's extension.
  private static boolean isHidden(RoutineDescriptor operator, SearchOrder order) {
    List<SqlType> types = operator.inputTypes();
    SqlType left = types.getFirst();
    SqlType right = types.getLast();
    return Comparisons.isComparison(operator.name())
        && types.size() == 2
        && Each.all(
            types,
            it ->
                it.user() == null
                    && !it.isArray()
                    && !it.kind().isPolymorphic()
                    && it.kind() != TypeKind.VARCHAR)
        && (left.kind() == right.kind() || Each.all(types, it -> it.kind().isInteger()))
        && !order.hides(operator.schemaId(), Extension.of(left))
        && FunctionLibrary.resolve(operator.name(), types) != null;
  }

  /// The library has one polymorphic entry where PostgreSQL has an operator for each type, so that
  /// entry would lose against any that fits one side.
  private static boolean isBuiltInComparison(
      String symbol, List<SqlType> types, List<RoutineDescriptor> defined) {
    List<SqlType> assumed = assumed(types);
    return Comparisons.isComparison(symbol)
        && !Each.any(defined, it -> CatalogRoutines.areSame(it.inputTypes(), assumed))
        && FunctionLibrary.resolve(symbol, types) != null;
  }
}
