package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.execution.operator.ValuesRecognizer;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.nested.Bindings;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates the expressions of one call. One that reads no table needs no statement and no
/// operators.
final class Expressions {
  private final Frame frame;
  private final NestedStatements nested;

  Expressions(Frame frame) {
    this.frame = frame;
    this.nested = frame.runtime.nested();
  }

  Datum evaluate(Sql sql) {
    return evaluate(frame.body.prepared(sql), sql);
  }

  @Nullable Object evaluate(Sql sql, SqlType type) {
    return frame.convert(evaluate(sql), type);
  }

  boolean holds(Sql condition) {
    return evaluate(condition, SqlType.BOOLEAN) instanceof Boolean truth && truth;
  }

  /// @param what the error message if the value is null
  Object required(Sql sql, SqlType type, String what) {
    Object value = evaluate(sql, type);
    if (value == null) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, what);
    }
    return value;
  }

  private Datum evaluate(Body.Prepared prepared, Sql sql) {
    Bindings bindings = frame.bindings(sql);
    PlannedStatement plan = plan(prepared, bindings);
    CompiledExpression simple = prepared.simple;
    if (simple == null) {
      return query(prepared, bindings, plan);
    }
    if (!plan.accesses().isEmpty()) {
      frame.runtime.executor().requireRights(plan);
    }
    return new Datum(simple.value(frame.evaluation()), plan.types().getFirst());
  }

  @SuppressWarnings("ReferenceEquality") // comparing plans would take longer than the expression
  private PlannedStatement plan(Body.Prepared prepared, Bindings bindings) {
    PlannedStatement plan = nested.plan(prepared.statement, bindings);
    if (plan != prepared.plan) {
      if (plan.types().size() != 1) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "query returned " + plan.types().size() + " columns");
      }
      PhysicalPlan.Values values = plan.readOnly() ? ValuesRecognizer.of(plan.plan()) : null;
      prepared.simple =
          values != null && values.rows().size() == 1
              ? Evaluator.compile(values.rows().getFirst().getFirst())
              : null;
      prepared.plan = plan;
    }
    return plan;
  }

  private Datum query(Body.Prepared prepared, Bindings bindings, PlannedStatement plan) {
    FirstRow first = new FirstRow(2);
    var _ = nested.run(prepared.statement, bindings, first);
    if (first.count() > 1) {
      throw new SqlException(SqlState.CARDINALITY_VIOLATION, "query returned more than one row");
    }
    return new Datum(first.values(1).getFirst(), plan.types().getFirst());
  }

  void assign(Command.Assign assign) {
    Sql element = assign.element();
    if (element == null) {
      frame.assign(assign.place(), evaluate(assign.value()));
      return;
    }
    SqlType type = plan(frame.body.prepared(element), frame.bindings(element)).types().getFirst();
    frame.define(assign.temporary(), new Datum(evaluate(assign.value(), type), type));
    frame.assign(
        assign.place(),
        evaluate(frame.body.derived(element, it -> assigning(it, assign.temporary())), element));
  }

  /// Rewrites `SELECT a[i].f` into a query that returns all of `a`, with that element replaced by
  /// the parameter.
  private static ParsedStatement assigning(ParsedStatement element, int parameter) {
    QueryBody.Select select =
        (QueryBody.Select) ((Statement.Query) element.statement()).node().body();
    Expr whole = replaced(select.targets().getFirst().value(), new Expr.Parameter(parameter, 0));
    Statement query =
        new Statement.Query(QueryExpr.of(select.withTargets(List.of(new Target(whole, null)))));
    return new ParsedStatement(query, element.sql(), 0, parameter + 1, List.of());
  }

  private static Expr replaced(Expr part, Expr value) {
    return switch (part) {
      case Expr.Subscript it ->
          replaced(it.array(), new Expr.Subscript(it.array(), it.indexes(), value, it.position()));
      case Expr.Field it ->
          replaced(it.row(), new Expr.WithField(it.row(), it.name(), value, it.position()));
      default -> value;
    };
  }
}
