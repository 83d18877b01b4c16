package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Target;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Implements SEARCH and CYCLE as extra columns of a recursive CTE's seed and step. The step first
/// passes on the previous row's values of these columns.
final class SearchAndCycle {
  private final With.Cte cte;
  private final List<String> own;
  private final List<String> added = new ArrayList<>();
  private final Scope scope;

  /// @param own the CTE's columns
  SearchAndCycle(With.Cte cte, List<String> own, Scope scope) {
    this.cte = cte;
    this.own = own;
    this.scope = scope;
    With.Search search = cte.search();
    if (search != null) {
      add("search", search.keys(), List.of(search.column()));
    }
    With.Cycle cycle = cte.cycle();
    if (cycle != null) {
      add("cycle", cycle.keys(), List.of(cycle.mark(), cycle.path()));
    }
  }

  private void add(String clause, List<String> keys, List<String> columns) {
    for (String key : keys) {
      if (!own.contains(key)) {
        throw error(clause + " column \"" + key + "\" not in WITH query column list");
      }
    }
    for (String column : columns) {
      if (own.contains(column) || added.contains(column)) {
        throw error(
            clause + " column name \"" + column + "\" already used in WITH query column list");
      }
      added.add(column);
    }
  }

  private SqlException error(String message) {
    return Errors.at(cte.position(), SqlState.SYNTAX_ERROR, message);
  }

  QueryExpr passingOn(QueryExpr step) {
    if (added.isEmpty()) {
      return step;
    }
    if (step.body() instanceof QueryBody.Select select) {
      for (FromItem item : select.from()) {
        String self = RecursionRules.aliasIn(item, cte.name());
        if (self != null) {
          List<Target> targets = new ArrayList<>(select.targets());
          added.forEach(
              it -> targets.add(new Target(new Expr.ColumnRef(List.of(self, it), 0), null)));
          return step.withBody(select.withTargets(targets));
        }
      }
    }
    throw Errors.at(
        cte.position(),
        SqlState.FEATURE_NOT_SUPPORTED,
        "with a SEARCH or CYCLE clause, the recursive reference to WITH query \"%s\" must be at the top level of its right-hand SELECT"
            .formatted(cte.name()));
  }

  BoundQuery ofSeed(BoundQuery seed) {
    List<Expr> values = new ArrayList<>();
    With.Search search = cte.search();
    if (search != null) {
      Expr zero = new Expr.Cast(Expr.Literal.integer(0, 0), SqlType.INT8, 0);
      values.add(search.depthFirst() ? path(null, search.keys()) : row(zero, search.keys()));
    }
    With.Cycle cycle = cte.cycle();
    if (cycle != null) {
      values.add(mark(new Expr.Literal(Expr.Literal.Kind.BOOLEAN, "false", 0), cycle));
      values.add(path(null, cycle.keys()));
    }
    return over(seed, own, values, null);
  }

  /// @param names of the step's columns, with those that it passes on
  BoundQuery ofStep(BoundQuery step, List<String> names) {
    List<Expr> values = new ArrayList<>();
    Expr goesOn = null;
    With.Search search = cte.search();
    if (search != null) {
      Expr before = name(search.column());
      Expr level =
          new Expr.Operator(
              SystemSchemas.PG_CATALOG,
              "+",
              new Expr.Field(before, "f1", 0),
              Expr.Literal.integer(1, 0),
              0);
      values.add(search.depthFirst() ? path(before, search.keys()) : row(level, search.keys()));
    }
    With.Cycle cycle = cte.cycle();
    if (cycle != null) {
      Expr before = name(cycle.path());
      values.add(
          mark(new Expr.QuantifiedArray("=", false, row(null, cycle.keys()), before, 0), cycle));
      values.add(path(before, cycle.keys()));
      goesOn =
          new Expr.Operator(SystemSchemas.PG_CATALOG, "<>", name(cycle.mark()), cycle.yes(), 0);
    }
    return over(step, names, values, goesOn);
  }

  private BoundQuery over(
      BoundQuery part, List<String> names, List<Expr> values, @Nullable Expr where) {
    if (values.isEmpty()) {
      return part;
    }
    Rows rows = scope.rows(part.rows());
    RangeEntry entry =
        RangeEntry.of(cte.name(), null, part.columns(), rows.columns())
            .renamed(new FromItem.Alias(cte.name(), names, List.of()));
    Scope inside = scope.seeing(Namespace.of(entry)).in(Clause.WHERE);
    List<Target> targets = new ArrayList<>();
    own.forEach(it -> targets.add(new Target(name(it), it)));
    values.forEach(it -> targets.add(new Target(it, added.get(targets.size() - own.size()))));
    Rows kept =
        where == null ? rows : rows.filter(new ExpressionBinder(inside).condition(where, "CYCLE"));
    return new OpenQuery(inside, kept, TargetList.bind(targets, inside)).finish();
  }

  private static Expr mark(Expr seen, With.Cycle cycle) {
    return new Expr.Case(null, List.of(new Expr.When(seen, cycle.yes())), cycle.no(), 0);
  }

  private static Expr path(@Nullable Expr before, List<String> keys) {
    Expr row = row(null, keys);
    return before == null
        ? new Expr.ArrayOf(List.of(row), 0)
        : Expr.Call.of("array_append", List.of(before, row), 0);
  }

  private static Expr row(@Nullable Expr first, List<String> keys) {
    return new Expr.Row(
        Stream.concat(Stream.ofNullable(first), keys.stream().map(SearchAndCycle::name)).toList(),
        0);
  }

  private static Expr name(String column) {
    return new Expr.ColumnRef(List.of(column), 0);
  }
}
