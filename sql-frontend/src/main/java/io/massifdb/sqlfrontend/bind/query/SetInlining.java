package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.RoutineUses;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Inlines a set-returning SQL function in FROM, so that conditions, joins and limits reach its
/// tables as they do a view's. A body with errors is not inlined; the call reports them.
final class SetInlining {
  /// Limits expansions per statement. Functions that each read the next twice would grow
  /// exponentially.
  private static final int QUERIES_MAX = 16;

  /// The most calls that an argument may contain, since inlining may copy it.
  private static final int CALLS_MAX = 32;

  private final Scope scope;
  private final Binding binding;
  private final RoutineDescriptor routine;
  private final QueryLevel.SetUse call;

  SetInlining(Scope scope, RoutineDescriptor routine, QueryLevel.SetUse call) {
    this.scope = scope;
    this.binding = scope.binding();
    this.routine = routine;
    this.call = call;
  }

  /// Null if the function must be called.
  @Nullable Rows rows(List<Column> columns) {
    if (!isCandidate() || !Each.all(call.arguments(), SetInlining::mayBeCopied)) {
      return null;
    }
    try {
      QueryExpr body = SqlBodies.soleQuery(routine.body());
      if (body == null
          || SqlBodies.comparesWithNull(body)
          || Trees.any(body, it -> it instanceof QueryExpr query && !query.locks().isEmpty())) {
        return null;
      }
      // The body runs with the current user's privileges, even inside a view.
      Scope root = Scope.root(binding, binding.user());
      RoutineUses.Inlined inlined =
          new RoutineUses.Inlined(routine, Each.map(call.arguments(), Value::of));
      Rows rows =
          scope.rows(
              binding
                  .routines()
                  .inliningQuery(
                      inlined, root, () -> QueryBinder.bind(body, root).finish().rows()));
      List<RexNode> values = converted(Each.map(rows.readAll(), Value::of));
      return values == null || ExpressionSummary.of(rows.node()).isVolatile()
          ? null
          : rows.compute(values, columns);
    } catch (SqlException _) {
      Work.checkpoint();
      return null;
    }
  }

  private boolean isCandidate() {
    RoutineBody body = routine.body();
    RoutineOptions options = routine.options();
    return body.language().equals(RoutineBody.SQL)
        && options.volatility() != RoutineOptions.Volatility.VOLATILE
        && !options.strict()
        && !options.securityDefiner()
        && options.settings().isEmpty()
        && (!body.keepsSearchPath() || body.searchPath().equals(binding.context().searchPath()))
        && !binding.resolutions().areKept()
        && binding.context().variables().allowsInlining()
        && !binding.routines().isInlining(routine.id())
        && binding.routines().queries() < QUERIES_MAX;
  }

  private static boolean mayBeCopied(RexNode argument) {
    ExpressionSummary contents = ExpressionSummary.of(argument);
    return contents.isClosed()
        && !contents.isVolatile()
        && !contents.hasSubQuery()
        && contents.calls() <= CALLS_MAX;
  }

  /// Null unless the query has a fitting column for each of the result.
  private @Nullable List<RexNode> converted(List<Value> given) {
    SqlType result = call.type();
    RowType row = result.row();
    List<SqlType> wanted = row == null ? List.of(result) : row.types();
    boolean wholeRows = given.size() == 1 && given.getFirst().type().kind() == TypeKind.RECORD;
    if (wholeRows
        || given.size() != wanted.size()
        || result.kind() == TypeKind.VOID
        || (row != null && result.domain() != null)) {
      return null;
    }
    List<RexNode> values = new ArrayList<>();
    for (Value value : given) {
      SqlType type = wanted.get(values.size());
      if (!Coercion.isAssignable(value, type)) {
        return null;
      }
      values.add(new Coercion(binding).assign(value, type));
    }
    return values;
  }
}
