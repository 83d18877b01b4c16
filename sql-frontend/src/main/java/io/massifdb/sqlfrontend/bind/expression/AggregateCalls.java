package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.AggregateOperator;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.SortItem;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// One call of an aggregate. It belongs to the innermost query whose columns it names, and to the
/// query that it stands in if it names none.
final class AggregateCalls {
  private static final Set<String> ORDERED_SET =
      Set.of("percentile_cont", "percentile_disc", "mode");

  private final ExpressionBinder expressions;
  private final Binding binding;
  private final Expr.Call call;
  private final String name;

  AggregateCalls(ExpressionBinder expressions, Expr.Call call) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.call = call;
    this.name = call.simpleName();
  }

  RexNode bind(List<Value> arguments) {
    if (ORDERED_SET.contains(name) && !call.order().isEmpty()) {
      return withinGroup(arguments);
    }
    if (ORDERED_SET.contains(name) && call.over() == null) {
      throw error(
          SqlState.WRONG_OBJECT_TYPE, "WITHIN GROUP is required for ordered-set aggregate " + name);
    }
    // DISTINCT also sorts the values, and its keys must be among them.
    boolean sorts = call.has(Expr.Call.Flag.DISTINCT) && !name.equals("count");
    DatabaseOrder order = new DatabaseOrder(binding);
    List<Value> ordered = order.operands(name, arguments);
    return of(sorts ? Each.map(ordered, order::distinctKey) : ordered, keys());
  }

  /// `percentile_cont(0.5) WITHIN GROUP (ORDER BY x)` is `percentile_cont(0.5, x ORDER BY x)`.
  RexNode withinGroup(List<Value> arguments) {
    if (call.over() != null) {
      throw error(
          SqlState.FEATURE_NOT_SUPPORTED,
          "OVER is not supported for ordered-set aggregate " + name);
    }
    List<Value> keys = keys();
    if (HypotheticalSets.NAMES.contains(name)) {
      return new HypotheticalSets(this, call, binding, filter()).bind(arguments, keys);
    }
    List<Value> all = new ArrayList<>(arguments);
    if (ORDERED_SET.contains(name)) {
      all.addAll(keys);
    }
    return of(all, keys);
  }

  RexNode ofRoutine(ResolvedFunction routine, List<RexNode> operands) {
    if (call.has(Expr.Call.Flag.WITHIN_GROUP)) {
      throw error(
          SqlState.WRONG_OBJECT_TYPE,
          name + " is not an ordered-set aggregate, so it cannot have WITHIN GROUP");
    }
    return of(
        new AggregateOperator(routine),
        operands,
        keys(),
        binding.types().type(routine.result(), true));
  }

  private List<Value> keys() {
    DatabaseOrder order = new DatabaseOrder(binding);
    return Each.map(
        expressions.bind(Each.map(call.order(), SortItem::key)),
        call.has(Expr.Call.Flag.DISTINCT) ? order::distinctKey : order::sortKey);
  }

  private @Nullable RexNode filter() {
    Expr filter = call.filter();
    return filter == null
        ? null
        : new ExpressionBinder(expressions.scope().in(Clause.FILTER)).condition(filter, "FILTER");
  }

  private RexNode of(List<Value> arguments, List<Value> keys) {
    Coercion coercion = expressions.coercion();
    List<SqlType> types = Value.types(arguments);
    SqlAggFunction function;
    RelDataType result;
    if (name.equals("grouping") && !arguments.isEmpty()) {
      requireFewArguments(arguments);
      function = Operators.GROUPING;
      result = binding.types().type(SqlType.INT4, false);
    } else if (name.equals("count") && arguments.size() <= 1) {
      if (arguments.isEmpty() && !call.has(Expr.Call.Flag.STAR)) {
        throw error(
            SqlState.WRONG_OBJECT_TYPE,
            "count(*) must be used to call a parameterless aggregate function");
      }
      function = SqlStdOperatorTable.COUNT;
      result = binding.types().type(SqlType.INT8, false);
    } else {
      ResolvedFunction resolved =
          Comparisons.resolve(
              name, new DatabaseOrder(binding).types(name, arguments, types), call.position());
      binding.resolutions().noteFunction(null, resolved.function());
      binding.noteFunction(resolved.function());
      types = resolved.arguments();
      function = new AggregateOperator(name);
      result = binding.types().type(resolved.result(), true);
    }
    List<RexNode> operands = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      operands.add(
          coercion.resolveUnknown(Value.of(coercion.implicit(arguments.get(i), types.get(i)))));
    }
    return new DatabaseOrder(binding).result(of(function, operands, keys, result));
  }

  private RexNode of(
      SqlAggFunction function, List<RexNode> operands, List<Value> keys, RelDataType result) {
    Coercion coercion = expressions.coercion();
    if (call.over() != null) {
      return new WindowCalls(expressions, call).aggregate(function, operands, filter(), result);
    }
    List<RexFieldCollation> order = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      order.add(SortKeys.of(coercion.resolveUnknown(keys.get(i)), call.order().get(i)));
    }
    boolean distinct = call.has(Expr.Call.Flag.DISTINCT);
    for (int i = 0; distinct && !binding.isLenient() && i < order.size(); i++) {
      if (!isAmong(order.get(i).left, operands)) {
        throw Errors.at(
            Trees.start(call.order().get(i).key()),
            SqlState.INVALID_COLUMN_REFERENCE,
            "in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list");
      }
    }
    RexNode filter = filter();
    int direct =
        ORDERED_SET.contains(name) && call.has(Expr.Call.Flag.WITHIN_GROUP)
            ? operands.size() - keys.size()
            : 0;
    return register(
        new QueryLevel.DirectArguments(
            operands.subList(0, direct),
            values -> {
              List<RexNode> all = new ArrayList<>(values);
              all.addAll(operands.subList(direct, operands.size()));
              return new QueryLevel.AggregateUse(function, distinct, all, order, filter);
            }),
        result);
  }

  /// An operand may have been converted to the aggregate's type. Two bindings of one sub-query are
  /// never equal, so a key that has one passes.
  private static boolean isAmong(RexNode key, List<RexNode> operands) {
    return ExpressionSummary.of(key).hasSubQuery()
        || Each.any(
            operands,
            it ->
                it.equals(key)
                    || (it instanceof RexCall cast
                        && cast.isA(SqlKind.CAST)
                        && cast.getOperands().getFirst().equals(key)));
  }

  private void requireFewArguments(List<Value> arguments) {
    if (arguments.size() > Limits.GROUPING_ARGUMENTS) {
      throw error(
          SqlState.TOO_MANY_ARGUMENTS,
          "GROUPING must have fewer than " + (Limits.GROUPING_ARGUMENTS + 1) + " arguments");
    }
  }

  RexNode register(QueryLevel.DirectArguments direct, RelDataType type) {
    QueryLevel.AggregateUse use = direct.use().apply(direct.values());
    List<Column.Reference> references = new ArrayList<>();
    use.arguments().forEach(it -> references.addAll(ColumnRewriter.references(it)));
    use.order().forEach(it -> references.addAll(ColumnRewriter.references(it.left)));
    RexNode filter = use.filter();
    if (filter != null) {
      references.addAll(ColumnRewriter.references(filter));
    }
    Scope here = expressions.scope();
    int depth =
        references.isEmpty()
            ? here.level().depth()
            : Collections.max(Each.map(references, it -> it.column().depth()));
    for (Column.Reference reference : references) {
      if (reference.column().depth() == depth) {
        requireNoCall(reference);
      }
    }
    Scope owner = here.at(depth);
    owner.clause().require(Column.Kind.AGGREGATE, call.position());
    int occurrence =
        use.isVolatile() ? owner.level().occurrence(use, call.position(), owner.clause()) : 0;
    Column column =
        owner
            .level()
            .aggregates()
            .computeIfAbsent(
                use.withOccurrence(occurrence),
                _ -> owner.column(Column.Kind.AGGREGATE, name, type));
    if (!direct.values().isEmpty()) {
      owner.level().directArguments().put(column, direct);
    }
    return column.read(call.position());
  }

  private static void requireNoCall(Column.Reference inner) {
    Column.Kind kind = inner.column().kind();
    if (kind != Column.Kind.PLAIN) {
      throw Errors.at(
          inner.position(),
          kind == Column.Kind.SET ? SqlState.FEATURE_NOT_SUPPORTED : SqlState.GROUPING_ERROR,
          "aggregate function calls cannot "
              + switch (kind) {
                case WINDOW -> "contain window function calls";
                case SET -> "contain set-returning function calls";
                case AGGREGATE, PLAIN -> "be nested";
              });
    }
  }

  private SqlException error(SqlState state, String message) {
    return Errors.at(call.position(), state, message);
  }
}
