package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.Comparisons;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// Joins two sources.
public final class Joins {
  private final Scope scope;
  private final Binding binding;
  private final Namespace before;

  /// @param before the FROM items that precede the join
  public Joins(Scope scope, Namespace before) {
    this.scope = scope;
    this.binding = scope.binding();
    this.before = before;
  }

  Source bind(FromItem.Join join, Source leftItem, Source rightItem) {
    JoinRelType type = JoinRelType.valueOf(join.kind().name());
    Source left = type.generatesNullsOnLeft() ? marked(leftItem) : leftItem;
    Source right = type.generatesNullsOnRight() ? marked(rightItem) : rightItem;
    Namespace both = left.names().plus(right.names());
    if (join.natural() || !join.using().isEmpty()) {
      UsingColumns using = new UsingColumns(join, left.names(), right.names(), scope);
      Rows rows = joined(left, right, using.condition(), type);
      String alias = join.usingAlias();
      if (alias != null) {
        List<Attribute> merged = using.columns().subList(0, join.using().size());
        both = both.plus(Namespace.of(RangeEntry.of(alias, join, merged, rows.columns(), null)));
      }
      return new Source(rows, both.withColumns(using.columns()));
    }
    Expr on = join.on();
    RexNode condition = on == null ? binding.rex().makeLiteral(true) : condition(on, both);
    return new Source(joined(left, right, condition, type), both);
  }

  private Rows joined(Source left, Source right, RexNode condition, JoinRelType type) {
    scope.level().paddedSides().addJoin(left.rows(), right.rows(), condition, type);
    return rows(left.rows(), right.rows(), condition, type);
  }

  /// A whole row is NULL where an outer join finds none. If an entry's own columns cannot tell that
  /// from a row of NULLs, its side gets a column that can. Plans drop that column unless it is
  /// read.
  private Source marked(Source side) {
    if (Each.all(side.names().entries(), it -> it.marker() != null || isSystemTable(it))) {
      return side;
    }
    RexNode present = binding.rex().makeLiteral(true);
    Column marker = scope.column(Column.Kind.PLAIN, "present", present.getType());
    side.rows().columns().forEach(it -> it.mark(marker));
    return new Source(side.rows().extend(Map.of(marker, present)), side.names());
  }

  /// ON sees the two sides alone. In a lenient pass it also sees the earlier items of FROM, after
  /// outer queries and variables.
  public RexNode condition(Expr on, Namespace sides) {
    Scope around = scope.in(Clause.JOIN);
    Scope inner =
        before.entries().isEmpty() || !binding.isLenient()
            ? around
            : around.seeing(before.asLastResort()).defining(Map.of());
    return new ExpressionBinder(inner.seeing(sides)).condition(on, "JOIN/ON");
  }

  public Rows rows(Rows left, Rows right, RexNode condition, JoinRelType type) {
    Column.Reference lateral = left.readBy(right);
    if (lateral != null && type.generatesNullsOnLeft()) {
      throw Errors.at(
          lateral.position(),
          new SqlException(
              SqlState.INVALID_COLUMN_REFERENCE,
              "invalid reference to FROM-clause entry for table \""
                  + nameOf(lateral.column())
                  + "\"",
              "The combining JOIN type must be INNER or LEFT for a LATERAL reference.",
              null));
    }
    Rows joined =
        lateral != null
            ? lateral(left, right, condition, type)
            : ExpressionSummary.of(condition).hasSubQuery()
                ? queried(left, right, condition, type)
                : left.join(right, condition, type);
    if (type.generatesNullsOnLeft()) {
      left.columns().forEach(Column::pad);
    }
    if (type.generatesNullsOnRight()) {
      right.columns().forEach(Column::pad);
    }
    return joined;
  }

  /// As in PostgreSQL, the conditions of an inner join that do not read the right side act as those
  /// of WHERE. Queries rely on them to keep a function from rows on which it would fail.
  private Rows lateral(Rows left, Rows right, RexNode condition, JoinRelType type) {
    if (type != JoinRelType.INNER) {
      return left.lateral(right.filter(condition), type);
    }
    List<RexNode> ofLeft = new ArrayList<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode part : RexUtil.flatten(List.of(condition), SqlStdOperatorTable.AND)) {
      boolean isOfLeft =
          !ExpressionSummary.of(part).isVolatile()
              && right.readBy(Rows.one(scope).filter(part)) == null;
      (isOfLeft ? ofLeft : others).add(part);
    }
    Comparisons comparisons = new Comparisons(binding);
    return left.lateral(right.filter(comparisons.and(others)), type)
        .filter(comparisons.and(ofLeft));
  }

  private String nameOf(Column column) {
    return scope.level().entries().stream()
        .filter(entry -> entry.columns().contains(column))
        .map(RangeEntry::name)
        .findFirst()
        .orElse(column.name());
  }

  /// Builds a join whose condition has sub-queries. They may read both sides, so they go in a
  /// filter: above an inner join, or on the nullable side of an outer join, which then runs for
  /// each row of the other. A full join adds the unmatched right rows.
  private Rows queried(Rows left, Rows right, RexNode condition, JoinRelType type) {
    return switch (type) {
      case LEFT -> left.lateral(right.filter(condition), JoinRelType.LEFT);
      case RIGHT -> right.lateral(left.filter(condition), JoinRelType.LEFT);
      case FULL -> {
        Rows matched = left.lateral(right.filter(condition), JoinRelType.LEFT);
        Rows lonely = right.lateral(left.filter(condition), JoinRelType.ANTI);
        List<RexNode> padded = new ArrayList<>();
        left.columns().forEach(it -> padded.add(binding.nullOf(TypeFactory.sqlType(it.type()))));
        padded.addAll(right.readAll());
        RelNode rest = lonely.compute(padded, matched.columns()).node();
        yield matched.over(LogicalUnion.create(List.of(matched.node(), rest), true));
      }
      default -> left.join(right, binding.rex().makeLiteral(true), type).filter(condition);
    };
  }

  private static boolean isSystemTable(RangeEntry entry) {
    return entry.relation() != null && entry.table() == null;
  }
}
