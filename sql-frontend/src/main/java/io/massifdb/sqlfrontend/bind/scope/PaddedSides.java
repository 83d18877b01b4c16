package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/// Finds the locked tables of one query that an outer join may pad with NULLs. A row that is not
/// there cannot be locked, so PostgreSQL refuses the lock, unless a condition rejects the padded
/// rows and thereby makes the join an inner one. In doubt, a condition counts as rejecting them.
public final class PaddedSides {
  private final List<Locked> tables = new ArrayList<>(0);
  private final List<Side> sides = new ArrayList<>(0);

  /// The sides that an outer query may still resolve, each with the places of the results that are
  /// NULL in its padded rows.
  private final List<Result> results = new ArrayList<>(0);

  private int count;

  private record Locked(RowLock lock, List<Column> columns) {}

  /// @param lock null if no table of the side is locked
  /// @param on the join's condition, which also filters the first `below` sides once the join is an
  ///   inner one
  private record Side(
      int number, @Nullable RowLock lock, Set<Column> columns, @Nullable RexNode on, int below) {}

  private record Result(RowLock lock, List<Integer> places) {}

  public void addTable(RowLock lock, Rows rows) {
    tables.add(new Locked(lock, rows.columns()));
  }

  /// Adds a view or a sub-query to whose tables the lock has been passed on.
  public void addQuery(RowLock lock, PaddedSides inner, Rows rows) {
    if (!inner.tables.isEmpty()) {
      addTable(lock, rows);
    }
    for (Result it : inner.results) {
      sides.add(
          new Side(
              count++, it.lock, Set.copyOf(Each.map(it.places, rows.columns()::get)), null, 0));
    }
  }

  public void addJoin(Rows left, Rows right, RexNode on, JoinRelType type) {
    if (tables.isEmpty()) {
      return;
    }
    int below = count;
    if (type == JoinRelType.INNER) {
      filter(on);
    } else if (type != JoinRelType.FULL) {
      List<Column> optional = (type == JoinRelType.LEFT ? right : left).columns();
      sides.removeAll(rejected(on, Each.filter(sides, it -> optional.containsAll(it.columns))));
    }
    if (type.generatesNullsOnLeft()) {
      pad(left, on, below);
    }
    if (type.generatesNullsOnRight()) {
      pad(right, on, below);
    }
  }

  private void pad(Rows side, RexNode on, int below) {
    Set<Column> columns = Set.copyOf(side.columns());
    List<Locked> locked = Each.filter(tables, it -> !Collections.disjoint(columns, it.columns));
    sides.add(
        new Side(count++, locked.isEmpty() ? null : locked.getFirst().lock, columns, on, below));
  }

  /// Notes a condition that all rows must pass.
  public void filter(RexNode condition) {
    sides.removeAll(rejected(condition, sides));
  }

  /// Returns a lock on a side that is still padded, or null.
  public @Nullable RowLock paddedLock() {
    for (Side side : sides) {
      if (side.lock != null) {
        return side.lock;
      }
    }
    return null;
  }

  /// Leaves the padded sides to the query that reads these results.
  public void passOn(List<RexNode> values) {
    for (Side side : sides) {
      if (side.lock != null) {
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
          if (rejected(values.get(i), sides).contains(side)) {
            places.add(i);
          }
        }
        results.add(new Result(side.lock, places));
      }
    }
  }

  private static List<Side> rejected(RexNode condition, List<Side> candidates) {
    // A side comes after those below it, so one pass from the end reaches them all.
    List<Side> reduced = new ArrayList<>();
    for (Side side : candidates.reversed()) {
      if (needs(condition, side)
          || Each.any(
              reduced, it -> it.on != null && side.number < it.below && needs(it.on, side))) {
        reduced.add(side);
      }
    }
    return reduced;
  }

  /// Whether the value is NULL, or the condition not true, in a row where the side is padded.
  private static boolean needs(RexNode value, Side side) {
    if (!(value instanceof RexCall call) || !reads(call, side)) {
      return false;
    }
    List<RexNode> operands = call.getOperands();
    if (call instanceof RexSubQuery || operands.isEmpty()) {
      return true;
    }
    return switch (call.getKind()) {
      case IS_NULL, IS_NOT_TRUE, IS_NOT_FALSE, IS_NOT_DISTINCT_FROM -> false;
      case IS_DISTINCT_FROM -> Each.any(operands, RexLiteral::isNullLiteral);
      case NOT -> !operands.getFirst().isA(SqlKind.EXISTS);
      // PostgreSQL first computes what reads no column, which may leave just one operand.
      case OR -> Each.all(operands, it -> readsNoColumn(it) || needs(it, side));
      case COALESCE -> readsNoColumn(operands.getFirst());
      case CASE ->
          readsNoColumn(operands.getFirst()) || RexLiteral.isNullLiteral(operands.getLast());
      default -> Each.any(operands, it -> needs(it, side));
    };
  }

  private static boolean reads(RexNode value, Side side) {
    return Each.any(ColumnRewriter.references(value), it -> side.columns.contains(it.column()));
  }

  private static boolean readsNoColumn(RexNode value) {
    return ColumnRewriter.references(value).isEmpty();
  }
}
