package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.GroupingSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/// In `SELECT b, (SELECT … WHERE u.a < max(t.a)) FROM t GROUP BY b` the aggregate belongs to the
/// outer query, whose columns alone it names. Calcite would compute it in the inner one. So the
/// grouping moves into a query of its own, of which such aggregates are columns like any other:
///
/// ```
/// SELECT g.c0 AS b, (SELECT … WHERE u.a < g.c1)
/// FROM (SELECT b AS c0, max(t.a) AS c1 FROM t GROUP BY b) g
/// ```
///
/// What cannot be told before validation is left to [OuterAggregates] to refuse.
final class HoistedAggregates extends SelectRewrite {
  private static final String TABLE = "?hoisted?";

  private HoistedAggregates(ValidationContext context) {
    super(new FromColumns(context, false));
  }

  static void rewrite(SqlNode query, ValidationContext context) {
    if (SqlUtil.containsCall(query, HoistedAggregates::isAggregate)) {
      query.accept(new HoistedAggregates(context));
    }
  }

  private static boolean isAggregate(SqlCall call) {
    return switch (call.getKind()) {
      case FILTER, WITHIN_GROUP, GROUPING -> true;
      default -> SetCalls.isAggregate(call);
    };
  }

  @Override
  void rewrite(SqlSelect select, SqlNodeList order) {
    if (select.getFrom() == null || !hasAggregateInSubQuery(select, order)) {
      return;
    }
    SqlNodeList group = GroupedSets.group(select);
    List<SqlNode> below = new ArrayList<>();
    new Parts(
            select,
            group,
            part -> {
              String name = "?below?" + below.size();
              below.add(QueryTrees.named(part, name));
              return new SqlIdentifier(List.of(TABLE, name), part.getParserPosition());
            })
        .results(select, order);
    SqlSelect groups = QueryTrees.select(below, select.getFrom(), select.getWhere());
    groups.setGroupBy(group);
    select.setFrom(QueryTrees.named(groups, TABLE));
    select.setWhere(select.getHaving());
    select.setGroupBy(null);
    select.setHaving(null);
  }

  private boolean hasAggregateInSubQuery(SqlSelect select, SqlNodeList order) {
    if (Stream.of(select.getSelectList(), select.getHaving(), order)
            .noneMatch(part -> part != null && QueryTrees.hasQuery(part))
        || select.getSelectList().stream()
            .anyMatch(it -> it instanceof SqlIdentifier id && id.isStar())) {
      return false;
    }
    Parts search = new Parts(select, null, UnaryOperator.identity());
    search.results(select, order);
    return search.aggregateInSubQuery;
  }

  /// What of a query's results its groups provide: columns, keys and aggregates.
  private final class Parts extends FreeNames {
    private final SqlSelect select;
    private final List<SqlNode> keys = new ArrayList<>();
    private final UnaryOperator<SqlNode> moved;
    private boolean aggregateInSubQuery;

    Parts(SqlSelect select, @Nullable SqlNodeList group, UnaryOperator<SqlNode> moved) {
      super(names, name -> names.mayHave(name, select.getFrom()) ? moved.apply(name) : name);
      this.select = select;
      this.moved = moved;
      for (SqlNode element : group == null ? SqlNodeList.EMPTY : group) {
        GroupingSets.of(element).forEach(keys::addAll);
      }
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (call.getKind() == SqlKind.OVER) {
        arguments(call.operand(0));
        if (call.operand(1) instanceof SqlWindow window) {
          call.setOperand(1, in(window));
        }
        return call;
      }
      if (isAggregate(call) && belongsHere(call)) {
        aggregateInSubQuery |= isInSubQuery();
        return moved.apply(call);
      }
      if (isAggregate(call)) {
        arguments(call);
        return call;
      }
      boolean key =
          !isInSubQuery() && keys.stream().anyMatch(it -> it.equalsDeep(call, Litmus.IGNORE));
      return key ? moved.apply(call) : super.visit(call);
    }

    /// Of a window function or of another query's aggregate, whose clauses belong to it.
    private void arguments(SqlCall function) {
      for (int i = 0; i < function.operandCount(); i++) {
        if (i == 0 && function.isA(Set.of(SqlKind.FILTER, SqlKind.WITHIN_GROUP))) {
          arguments(function.operand(0));
        } else {
          function.setOperand(i, in(function.operand(i)));
        }
      }
    }

    private boolean belongsHere(SqlCall aggregate) {
      List<SqlIdentifier> columns = FreeNames.of(aggregate, names);
      return columns.isEmpty()
          ? !isInSubQuery()
          : columns.stream().noneMatch(this::isBound)
              && columns.stream().anyMatch(it -> names.home(it, select.getFrom()) != null);
    }
  }
}
