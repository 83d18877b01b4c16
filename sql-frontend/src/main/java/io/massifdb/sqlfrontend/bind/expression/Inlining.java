package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.RoutineUses;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Inlines a simple SQL function, so that its expression can be folded, pushed down to ranges and
/// matched with indexes. A body with errors is not inlined; the call reports them.
final class Inlining {
  /// Limits expansions per statement. Functions that each call the next twice would grow
  /// exponentially.
  private static final int EXPANSIONS_MAX = 500;

  /// The most calls that an argument may contain, since inlining may copy it.
  private static final int CALLS_MAX = 32;

  private final Binding binding;
  private final RoutineDescriptor routine;
  private final RoutineOptions.Volatility promise;

  /// @param promise a body that is more volatile than this is not inlined
  Inlining(Binding binding, RoutineDescriptor routine, RoutineOptions.Volatility promise) {
    this.promise = promise;
    this.binding = binding;
    this.routine = routine;
  }

  /// Null if the function must be called.
  @Nullable RexNode of(List<Value> inputs, SqlType result) {
    if (!isCandidate(inputs, result) || !Each.all(inputs, Inlining::mayBeCopied)) {
      return null;
    }
    try {
      Expr body = SqlBodies.soleExpression(routine.body());
      if (body == null
          || Trees.any(body, QueryExpr.class::isInstance)
          || SqlBodies.comparesWithNull(body)) {
        return null;
      }
      ExpressionBinder binder =
          new ExpressionBinder(Scope.root(binding, binding.user()).in(Clause.WHERE));
      int restricted = binding.restrictedCalls();
      Value value =
          binding
              .routines()
              .inlining(new RoutineUses.Inlined(routine, inputs), () -> binder.bind(body));
      // Only a call checks the body's privileges wherever it stands, as in the check of a domain.
      if (binding.restrictedCalls() > restricted) {
        return null;
      }
      Value typed = Value.of(binder.coercion().resolveUnknown(value));
      if (!Coercion.isAssignable(typed, result)) {
        return null;
      }
      RexNode converted = binder.coercion().assign(typed, result);
      return keepsPromise(converted, inputs) ? guarded(converted, inputs, result) : null;
    } catch (SqlException _) {
      Work.checkpoint();
      return null;
    }
  }

  /// The argument that a name or `$n` means within the body that is being inlined.
  static Value argument(Expr name, RoutineUses.Inlined body, Binding binding) {
    List<String> parts = name instanceof Expr.ColumnRef column ? column.parts() : List.of();
    Variables.Found found =
        name instanceof Expr.Parameter parameter
            ? new Variables.Found(parameter.index(), 0)
            : SqlBodies.variables(body.routine()).find(parts);
    if (found == null || found.parameter() >= body.arguments().size()) {
      throw new SqlException(SqlState.UNDEFINED_PARAMETER, "there is no such parameter");
    }
    Value value = body.arguments().get(found.parameter());
    for (String field : parts.subList(found.parts(), parts.size())) {
      value = new RowValues(binding).field(value, field);
    }
    return value;
  }

  private boolean isCandidate(List<Value> inputs, SqlType result) {
    RoutineBody body = routine.body();
    return body.language().equals(RoutineBody.SQL)
        && routine.kind() == RoutineDescriptor.Kind.FUNCTION
        && !routine.returnsSet()
        && !routine.options().securityDefiner()
        && routine.options().settings().isEmpty()
        // IS NULL is also true of a row of NULLs.
        && !(routine.options().strict()
            && Each.any(inputs, it -> it.type().kind() == TypeKind.RECORD))
        && result.kind() != TypeKind.VOID
        && result.kind() != TypeKind.RECORD
        && (!body.keepsSearchPath() || body.searchPath().equals(binding.context().searchPath()))
        && !binding.resolutions().areKept()
        && !binding.routines().isInlining(routine.id())
        && binding.routines().expansions() < EXPANSIONS_MAX;
  }

  private static boolean mayBeCopied(Value argument) {
    ExpressionSummary contents = ExpressionSummary.of(argument.rex());
    return !contents.isVolatile() && !contents.hasSubQuery() && contents.calls() <= CALLS_MAX;
  }

  /// A function may be declared less volatile than its body, as wrappers for indexes are.
  private boolean keepsPromise(RexNode body, List<Value> inputs) {
    return switch (promise) {
      case VOLATILE -> true;
      case STABLE -> !ExpressionSummary.of(body).isVolatile();
      case IMMUTABLE -> isImmutable(body, inputs);
    };
  }

  private static boolean isImmutable(RexNode node, List<Value> inputs) {
    if (!(node instanceof RexCall call) || Each.any(inputs, it -> it.rex().equals(node))) {
      return true;
    }
    return call.getOperator().isDeterministic()
        && !call.getOperator().isDynamicFunction()
        && !isTime(call)
        && Each.all(call.getOperands(), it -> !isTime(it) && isImmutable(it, inputs));
  }

  /// Conversions of times may read the session's zone and style.
  private static boolean isTime(RexNode node) {
    char category = TypeFactory.sqlType(node.getType()).kind().category();
    return category == 'D' || category == 'T';
  }

  private RexNode guarded(RexNode body, List<Value> inputs, SqlType result) {
    List<RexNode> branches = new ArrayList<>();
    for (Value input : routine.options().strict() ? inputs : List.<Value>of()) {
      if (input.rex().getType().isNullable()) {
        branches.add(binding.test(SqlStdOperatorTable.IS_NULL, input.rex()));
        branches.add(binding.nullOf(result));
      }
    }
    branches.add(body);
    return branches.size() == 1
        ? body
        : binding.call(result, true, SqlStdOperatorTable.CASE, branches);
  }
}
