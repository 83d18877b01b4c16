package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.With;
import java.util.List;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;

/// Checks the recursive term of a CTE, which sees only the rows of the previous iteration. Like
/// PostgreSQL, rejects constructs that would then change meaning or never end.
final class RecursionRules {
  private final String name;
  private int references;

  RecursionRules(String name) {
    this.name = name;
  }

  void check(QueryExpr step) {
    visit(step, null);
  }

  /// @param forbidden the context to name in the error if a recursive reference is illegal here,
  ///   else null
  private void visit(Node node, @Nullable String forbidden) {
    switch (node) {
      case QueryExpr query when hides(query.with()) -> {}
      case FromItem.Table table when table.name().equals(List.of(name)) -> {
        if (forbidden != null || ++references > 1) {
          throw misplaced(table.position(), forbidden == null ? "more than once" : forbidden);
        }
      }
      case FromItem.Join join -> {
        JoinRelType type = JoinRelType.valueOf(join.kind().name());
        visit(join.left(), type.generatesNullsOnLeft() ? "within an outer join" : forbidden);
        visit(join.right(), type.generatesNullsOnRight() ? "within an outer join" : forbidden);
        Expr on = join.on();
        if (on != null) {
          visit(on, forbidden);
        }
      }
      case QueryBody.SetOperation except
          when except.kind() == QueryBody.SetOperation.Kind.EXCEPT -> {
        visit(except.operands().getFirst(), forbidden);
        visit(except.operands().getLast(), "within EXCEPT");
      }
      case QueryBody.Select select -> {
        Trees.children(select).forEach(child -> visit(child, forbidden));
        requireNoAggregate(select);
      }
      case Expr expression ->
          Trees.children(expression).forEach(child -> visit(child, "within a subquery"));
      default -> Trees.children(node).forEach(child -> visit(child, forbidden));
    }
  }

  private boolean hides(@Nullable With with) {
    return with != null && with.ctes().stream().anyMatch(cte -> cte.name().equals(name));
  }

  private void requireNoAggregate(QueryBody.Select select) {
    if (select.from().stream().anyMatch(it -> aliasIn(it, name) != null)
        && select.targets().stream().anyMatch(it -> Calls.anyIn(it.value(), Calls::isAggregate))) {
      throw Errors.at(
          select.position(),
          Errors.INVALID_RECURSION,
          "aggregate functions are not allowed in a recursive query's recursive term");
    }
  }

  /// Returns the alias under which the item reads the named table, or null.
  static @Nullable String aliasIn(FromItem item, String name) {
    return switch (item) {
      case FromItem.Table table when table.name().equals(List.of(name)) ->
          table.alias() == null ? name : table.alias().name();
      case FromItem.Join join -> {
        String left = aliasIn(join.left(), name);
        yield left != null ? left : aliasIn(join.right(), name);
      }
      default -> null;
    };
  }

  SqlException misplaced(int position, String where) {
    return Errors.at(
        position,
        Errors.INVALID_RECURSION,
        "recursive reference to query \"" + name + "\" must not appear " + where);
  }
}
