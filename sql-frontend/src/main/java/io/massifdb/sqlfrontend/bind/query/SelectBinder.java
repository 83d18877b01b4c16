package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.Windows;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.PaddedSides;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds one SELECT. Its clauses are bound in PostgreSQL's order, which decides the types of
/// parameters and which of two errors is reported.
final class SelectBinder {
  private final QueryExpr query;
  private final QueryBody.Select select;
  private final Scope own;
  private final RowLocks locks;
  private boolean givesKeys;

  SelectBinder(QueryExpr query, QueryBody.Select select, Scope own, RowLocks locks) {
    this.query = query;
    this.select = select;
    this.own = own;
    this.locks = locks;
  }

  /// Also outputs the [CursorKeys].
  SelectBinder withKeys() {
    givesKeys = true;
    return this;
  }

  /// @param needsResults false if it only matters whether there are rows
  OpenQuery bind(boolean needsResults) {
    locks.refuse(select.distinct() || !select.distinctOn().isEmpty(), "DISTINCT clause");
    locks.refuse(!select.groupBy().isEmpty(), "GROUP BY clause");
    locks.refuse(select.having() != null, "HAVING clause");
    Source from = new FromBinder(own, locks).bind(null, select.from());
    locks.requireNamesIn(own.level());
    if (GroupingSets.areIn(select.groupBy())) {
      from.rows().columns().forEach(Column::makeNullable);
    }
    Scope scope = own.seeing(from.names());
    new Windows(scope).define(select.windows());
    List<Output> outputs = TargetList.bind(select.targets(), scope.in(Clause.SELECT));

    RexNode where = condition(select.where(), scope.in(Clause.WHERE), "WHERE");
    Rows rows = from.rows().filter(where);
    RexNode having = condition(select.having(), scope.in(Clause.HAVING), "HAVING");
    if (givesKeys) {
      outputs = new ArrayList<>(outputs);
      outputs.addAll(CursorKeys.of(select, scope, from.names(), locks));
    }
    TargetList targets = new TargetList(scope, outputs);
    Ordering ordering =
        new Ordering(
            query, select.distinct(), select.distinctOn(), targets, scope.in(Clause.ORDER_BY));

    if (!locks.equals(RowLocks.NONE) && !scope.binding().isLenient()) {
      locks.requireLockableRows(scope.level());
      checkPaddedSides(where, outputs);
    }
    boolean groups =
        !select.groupBy().isEmpty()
            || select.having() != null
            || !scope.level().aggregates().isEmpty();
    // GROUP BY may call set-returning functions of its own, so it is bound before they are
    // collected.
    Grouping grouping = groups ? new Grouping(select, targets, scope) : null;
    WindowsAndSets computed = new WindowsAndSets(scope.level());
    if (grouping != null) {
      rows = SetExpansion.apply(rows, computed.takeSetsOf(grouping.keys()), scope);
      grouping.liftTargets();
      having = grouping.above(having);
      computed.replaceAll(grouping::above);
      rows = grouping.apply(rows).filter(having);
    }
    if (!needsResults && scope.level().sets().isEmpty()) {
      return new OpenQuery(scope, rows, List.of());
    }
    return ordering.apply(computed.apply(rows, targets.values(), ordering::beforeSets, scope));
  }

  private void checkPaddedSides(RexNode where, List<Output> outputs) {
    PaddedSides sides = own.level().paddedSides();
    sides.filter(where);
    RowLock lock = sides.paddedLock();
    if (lock == null) {
      return;
    }
    if (!query.locks().isEmpty() || query.limit() != null || query.offset() != null) {
      throw RowLocks.inapplicable(lock, "the nullable side of an outer join");
    }
    // The lock is that of an outer query, whose conditions may reject the padded rows.
    sides.passOn(Each.map(outputs, it -> it.value().rex()));
  }

  private static RexNode condition(@Nullable Expr condition, Scope scope, String clause) {
    return condition == null
        ? scope.binding().rex().makeLiteral(true)
        : new ExpressionBinder(scope).condition(condition, clause);
  }
}
