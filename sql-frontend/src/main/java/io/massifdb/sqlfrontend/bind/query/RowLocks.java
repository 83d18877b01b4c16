package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The locking clauses that apply to one FROM.
///
/// @param all the lock on each table; null when only those of `named` are locked
record RowLocks(@Nullable RowLock all, List<LockingClause> named) {
  static final RowLocks NONE = new RowLocks(null, List.of());

  RowLocks and(List<LockingClause> clauses) {
    if (clauses.isEmpty()) {
      return this;
    }
    RowLock each = all;
    List<LockingClause> some = new ArrayList<>(named);
    for (LockingClause clause : clauses) {
      if (clause.tables().isEmpty()) {
        each = each == null ? clause.lock() : each.and(clause.lock());
      } else {
        some.add(clause);
      }
    }
    return new RowLocks(each, some);
  }

  /// Returns the lock on the named FROM item, or null.
  @Nullable RowLock of(String name) {
    RowLock lock = all;
    for (LockingClause clause : named) {
      if (clause.tables().stream().anyMatch(it -> it.names.getLast().equals(name))) {
        lock = lock == null ? clause.lock() : lock.and(clause.lock());
      }
    }
    return lock;
  }

  /// Returns the locks inside the named sub-query: its lock applies to all its tables.
  RowLocks below(String name) {
    return new RowLocks(of(name), List.of());
  }

  /// Returns the locks inside a sub-query without an alias, which no clause can name.
  RowLocks belowUnnamed() {
    return new RowLocks(all, List.of());
  }

  /// Tells the reader's query of a view or a sub-query that was bound with these locks.
  void noteQuery(OpenQuery inner, Rows rows, Scope reader) {
    if (all != null) {
      reader.level().paddedSides().addQuery(all, inner.scope().level().paddedSides(), rows);
    }
  }

  void refuse(boolean present, String what) {
    RowLock lock = all != null || named.isEmpty() ? all : named.getFirst().lock();
    if (present && lock != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, lock.clause() + " is not allowed with " + what);
    }
  }

  /// Refuses locks on a query whose rows are not those of its tables.
  void requireLockableRows(QueryLevel level) {
    refuse(!level.aggregates().isEmpty(), "aggregate functions");
    refuse(!level.windows().isEmpty(), "window functions");
    refuse(!level.sets().isEmpty(), "set-returning functions in the target list");
    for (RangeEntry entry : level.entries()) {
      RowLock lock = of(entry.name());
      if (lock == null) {
        continue;
      }
      if (entry.relation() == null && new RowLocks(null, named).of(entry.name()) != null) {
        switch (entry.item()) {
          case FromItem.Functions _ -> throw inapplicable(lock, "a function");
          case FromItem.Table _ -> throw inapplicable(lock, "a WITH query");
          case FromItem.Join _ -> throw inapplicable(lock, "a join");
          case null, default -> {}
        }
      }
    }
  }

  static SqlException inapplicable(RowLock lock, String what) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, lock.clause() + " cannot be applied to " + what);
  }

  void requireNamesIn(QueryLevel level) {
    for (LockingClause clause : named) {
      for (SqlIdentifier table : clause.tables()) {
        if (level.entries().stream().noneMatch(it -> it.answersTo(table.names.getLast()))) {
          throw Errors.at(
              table,
              SqlState.UNDEFINED_TABLE,
              "relation \"%s\" in %s clause not found in FROM clause"
                  .formatted(table, clause.lock().clause()));
        }
      }
    }
  }
}
