package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;

/// Binds a conversion for which CREATE CAST has named a function as a call of that function. So it
/// runs as any other call does, and needs the same privilege.
record CastCalls(Binding binding) {
  /// Returns the result of the call, or the value itself if no function converts it to the type.
  ///
  /// @param explicit whether the statement has written the cast
  Value applied(Value value, SqlType to, boolean explicit) {
    SqlType from = value.type();
    UserCasts.UserCast cast = UserCasts.byFunction(from, to);
    if (cast == null) {
      if (from.isArray()
          && to.isArray()
          && UserCasts.byFunction(from.elementType(), to.elementType()) != null) {
        throw Errors.at(
            value.position(),
            new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "casting %s to %s by the function for their elements is not supported"
                        .formatted(from.displayName(), to.displayName()))
                .withHint("Create a cast between the array types."));
      }
      return value;
    }
    CatalogSnapshot catalog = binding.context().catalog();
    RoutineDescriptor function =
        CatalogRoutines.current(catalog.routine(cast.functionId()).orElseThrow(), catalog);
    List<String> constants =
        List.of(Integer.toString(to.typmod()), Boolean.toString(explicit))
            .subList(0, function.inputs().size() - 1);
    binding
        .resolutions()
        .noteCastCall(
            value.source(),
            new Resolutions.CastCall(cast.id(), function, constants, to.base().withoutModifiers()));
    return Value.of(call(function, value, constants));
  }

  private RexNode call(RoutineDescriptor function, Value value, List<String> constants) {
    ExpressionBinder binder = new ExpressionBinder(Scope.root(binding, AccessLog.NONE));
    List<Value> arguments = new ArrayList<>(List.of(Value.of(value.rex())));
    constants.forEach(it -> arguments.add(binder.bind(SqlParser.parseExpression(it).node())));
    Expr.Call call =
        new Expr.Call(
            List.of(StoredText.relation(function.id())),
            List.of(),
            Set.of(),
            List.of(),
            null,
            null,
            value.position());
    return requireNonNull(
        new RoutineCalls(binder, call).bindAmong(call, List.of(function), arguments));
  }
}
