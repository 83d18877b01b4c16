package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.expression.SystemValueUses;
import io.massifdb.sqlfrontend.bind.query.Ctes;
import io.massifdb.sqlfrontend.bind.query.QueryBinder;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.NamedQuery;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/// Binds a whole statement, whose WITH may have steps that run before it.
public final class StatementBinder implements Ctes.Steps {
  private final List<BoundStatement.Step> steps = new ArrayList<>();

  /// Whether the statement has several queries, which would each compute a volatile CTE.
  private final boolean hasParts;

  private StatementBinder(boolean hasParts) {
    this.hasParts = hasParts;
  }

  public static BoundStatement bind(Statement statement, Scope scope) {
    BoundStatement bound = unchecked(statement, scope);
    SystemValueUses.check(bound, scope.binding());
    return bound;
  }

  private static BoundStatement unchecked(Statement statement, Scope scope) {
    if (statement instanceof Utility.DeclareCursor cursor) {
      return new BoundStatement.Select(QueryBinder.ofCursor(cursor.query().node(), scope));
    }
    if (statement instanceof Utility.Copy copy) {
      return new BoundStatement.Select(CopyCondition.bind(copy, scope.child()));
    }
    if (statement instanceof Statement.Change) {
      scope.binding().systemColumns().announce(Trees.parts(statement));
    }
    boolean plain =
        statement instanceof Statement.Query query
            && (query.node().with() == null
                || query.node().with().ctes().stream()
                    .allMatch(cte -> cte.statement() instanceof Statement.Query));
    StatementBinder top = new StatementBinder(!plain);
    BoundStatement body = bind(statement, scope, top);
    return top.steps.isEmpty()
        ? body
        : new BoundStatement.WithSteps(top.steps, body, BoundStatement.Outcome.BODY);
  }

  private static BoundStatement bind(Statement statement, Scope outer, Ctes.Steps steps) {
    if (statement instanceof Statement.Query query) {
      return new BoundStatement.Select(QueryBinder.top(query.node(), outer, steps).finish());
    }
    With with = ((Statement.Change) statement).with();
    Scope scope = with == null ? outer : Ctes.define(with, Trees.parts(statement), outer, steps);
    return switch (statement) {
      case Statement.Insert insert -> new InsertBinder(insert, scope).bind();
      case Statement.Update update -> UpdateBinder.bind(update, scope.child());
      case Statement.Delete delete -> UpdateBinder.bind(delete, scope.child());
      case Statement.Merge merge -> new MergeBinder(merge, scope.child()).bind();
      case Statement.Query _, Ddl _, Utility _, JobStatement _ ->
          throw new AssertionError("not a change of rows: " + statement.tag());
    };
  }

  @Override
  public @Nullable NamedQuery run(With.Cte cte, Scope scope, boolean isVolatile) {
    if (cte.statement() instanceof Statement.Query && !(isVolatile && hasParts)) {
      return null;
    }
    BoundStatement bound = bind(cte.statement(), scope, Ctes.Steps.NONE);
    String name = scope.binding().stepName(cte.name());
    steps.add(new BoundStatement.Step(name, bound, null));
    List<Heading> columns = bound.columns();
    return position -> {
      if (columns == null) {
        throw Errors.at(
            position,
            SqlState.FEATURE_NOT_SUPPORTED,
            "WITH query \"" + cte.name() + "\" does not have a RETURNING clause");
      }
      return new BoundQuery(scan(name, columns, scope), columns);
    };
  }

  /// Scans the rows that a step stored.
  static RelNode scan(String step, List<Heading> columns, Scope scope) {
    StoredRows rows =
        new StoredRows(
            step,
            columns.stream().map(Heading::name).toList(),
            columns.stream().map(Heading::type).toList());
    return Scans.of(scope.binding().cluster(), rows);
  }
}
