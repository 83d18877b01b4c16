package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import java.util.List;
import org.apache.calcite.rel.RelNode;

/// Binds a query with all its clauses.
public final class QueryBinder {
  private QueryBinder() {}

  public static OpenQuery bind(QueryExpr query, Scope outer) {
    return bind(query, outer, RowLocks.NONE, Ctes.Steps.NONE);
  }

  /// For EXISTS: results and order are not computed where they cannot change whether there is a
  /// row.
  public static RelNode exists(QueryExpr query, Scope outer) {
    if (!(query.body() instanceof QueryBody.Select select)
        || query.limit() != null
        || query.offset() != null) {
      return bind(query, outer).finish().rows();
    }
    return outer
        .binding()
        .nested(() -> {
          Scope scope = Ctes.define(query.with(), List.of(query), outer, Ctes.Steps.NONE).child();
          return new SelectBinder(query, select, scope, RowLocks.NONE.and(query.locks()))
              .bind(false)
              .finish()
              .rows();
        });
  }

  /// Binds a SELECT and appends the [CursorKeys] columns.
  public static BoundQuery ofCursor(QueryExpr query, Scope outer) {
    outer.binding().systemColumns().announce(List.of(query));
    try {
      Scope scope = Ctes.define(query.with(), List.of(query), outer, Ctes.Steps.NONE).child();
      return new SelectBinder(
              query, (QueryBody.Select) query.body(), scope, RowLocks.NONE.and(query.locks()))
          .withKeys()
          .bind(true)
          .finish();
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.GROUPING_ERROR)) {
        throw e;
      }
      // ORDER BY, which is bound after the keys, has the query's only aggregate.
      return bind(query, outer).finish();
    }
  }

  /// The query that is the statement itself, whose WITH may change rows.
  public static OpenQuery top(QueryExpr query, Scope outer, Ctes.Steps steps) {
    return bind(query, outer, RowLocks.NONE, steps);
  }

  /// @param inherited from the locking clauses of the query in whose FROM it stands
  static OpenQuery bind(QueryExpr query, Scope outer, RowLocks inherited, Ctes.Steps steps) {
    if (outer.parent() == null) {
      outer.binding().systemColumns().announce(List.of(query));
    }
    return outer
        .binding()
        .nested(() -> {
          Scope scope = Ctes.define(query.with(), List.of(query), outer, steps).child();
          return body(query, scope, inherited.and(query.locks()));
        });
  }

  private static OpenQuery body(QueryExpr query, Scope scope, RowLocks locks) {
    return switch (query.body()) {
      case QueryBody.Select select -> new SelectBinder(query, select, scope, locks).bind(true);
      case QueryBody.Values values -> {
        if (!query.locks().isEmpty() && !scope.binding().isLenient()) {
          throw RowLocks.inapplicable(query.locks().getFirst().lock(), "VALUES");
        }
        yield ordered(query, ValuesBinder.bind(values, scope), "*VALUES*");
      }
      case QueryBody.SetOperation operation -> {
        locks.refuse(true, "UNION/INTERSECT/EXCEPT");
        yield ordered(query, SetOperations.bind(operation, scope), "");
      }
    };
  }

  /// Applies ORDER BY and limits to VALUES or a set operation, whose results act as a table's
  /// columns.
  private static OpenQuery ordered(QueryExpr query, OpenQuery body, String name) {
    if (query.order().isEmpty() && query.limit() == null && query.offset() == null) {
      return body;
    }
    BoundQuery finished = body.finish();
    OpenQuery rows = OpenQuery.of(body.scope(), finished);
    Scope scope =
        body.scope()
            .seeing(
                Namespace.of(RangeEntry.of(name, null, finished.columns(), rows.rows().columns())))
            .in(Clause.VALUES);
    TargetList targets = new TargetList(scope, rows.outputs());
    Ordering ordering = new Ordering(query, false, List.of(), targets, scope);
    if (query.body() instanceof QueryBody.SetOperation
        && targets.all().size() > targets.shown()
        && !scope.binding().isLenient()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "invalid UNION/INTERSECT/EXCEPT ORDER BY clause")
          .withDetail("Only result column names can be used, not expressions or functions.")
          .withHint(
              "Add the expression/function to every SELECT, or move the UNION into a FROM clause.");
    }
    return ordering.apply(rows.rows());
  }
}
