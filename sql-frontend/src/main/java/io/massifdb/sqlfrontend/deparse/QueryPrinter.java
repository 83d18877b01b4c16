package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.GroupItem;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Target;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Prints one query with its clauses, as PostgreSQL's `get_select_query_def` does.
final class QueryPrinter {
  private final Printer printer;
  private final Layout layout;
  private final CallPrinter calls;
  private final StringBuilder text = new StringBuilder();

  /// The select list, for keys that refer to a result column.
  private final List<ExpressionPrinter.Item> results = new ArrayList<>();

  /// Maps each result column's written name to its printed name.
  private final Map<String, String> resultNames = new HashMap<>();

  /// The printed names of the results that are not simply the column of that name.
  private final Set<String> aliases = new HashSet<>();

  QueryPrinter(Printer printer) {
    this.printer = printer;
    this.layout = printer.layout;
    this.calls = new CallPrinter(printer, new Conversions(printer));
  }

  /// A sub-query, the names of whose results do not matter.
  String inExpression(QueryExpr query) {
    return print(query, List.of(), false);
  }

  String inFrom(QueryExpr query) {
    return print(query, List.of(), true);
  }

  /// @param names replace the result columns' own names; may be empty
  /// @param visible whether the names matter to the enclosing query or the user
  String print(QueryExpr query, List<String> names, boolean visible) {
    int level = layout.level();
    int ctes = printer.ctes.size();
    List<FromItem> from =
        query.body() instanceof QueryBody.Select select ? select.from() : List.of();
    printer.entries.enter(from);
    With with = query.with();
    if (with != null) {
      with(with);
    }
    switch (query.body()) {
      case QueryBody.Select select -> select(select, names, visible);
      case QueryBody.Values values ->
          text.append(layout.enter())
              .append("VALUES ")
              .append(
                  Printer.list(
                      values.rows(), it -> "(" + printer.expressions.expanded(it, ",") + ")"));
      case QueryBody.SetOperation operation -> setOperation(operation, names, visible);
    }
    if (!query.order().isEmpty()) {
      text.append(layout.clause(" ORDER BY ", 1))
          .append(Printer.list(query.order(), it -> sortKey(it.key()) + CallPrinter.direction(it)));
    }
    limits(query);
    query.locks().forEach(it -> text.append(new FromPrinter(printer).lock(it, from)));
    printer.entries.leave();
    printer.ctes.subList(ctes, printer.ctes.size()).clear();
    layout.setLevel(level);
    return text.toString();
  }

  String withClause(With with) {
    with(with);
    return text.toString();
  }

  /// @param statement the text that precedes the targets
  String returning(CharSequence statement, List<Target> targets, boolean visible) {
    text.append(statement);
    addResults(targets);
    targets(List.of(), visible);
    return text.toString();
  }

  private void with(With with) {
    with.ctes().forEach(cte -> printer.ctes.add(cte.name()));
    text.append(layout.enter()).append(with.recursive() ? "WITH RECURSIVE " : "WITH ");
    text.append(Printer.list(with.ctes(), this::cte)).append(layout.line("", -Layout.STEP, 0, 0));
  }

  private String cte(With.Cte cte) {
    if (!printer.allowsChanges && !(cte.statement() instanceof Statement.Query)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "views must not contain data-modifying statements in WITH");
    }
    StringBuilder one = new StringBuilder(Printer.name(cte.name()));
    if (!cte.columns().isEmpty()) {
      one.append('(').append(Printer.names(cte.columns())).append(')');
    }
    Boolean kept = cte.materialized();
    one.append(kept != null ? kept ? " AS MATERIALIZED (" : " AS NOT MATERIALIZED (" : " AS (");
    one.append(layout.line(""))
        .append(
            cte.statement() instanceof Statement.Query query
                ? new QueryPrinter(printer).inFrom(query.node())
                : ChangePrinter.print((Statement.Change) cte.statement(), true, printer))
        .append(layout.line(")"));
    With.Search search = cte.search();
    if (search != null) {
      one.append(search.depthFirst() ? " SEARCH DEPTH" : " SEARCH BREADTH").append(" FIRST BY ");
      one.append(Printer.names(search.keys()))
          .append(" SET ")
          .append(Printer.name(search.column()));
    }
    With.Cycle cycle = cte.cycle();
    if (cycle != null) {
      String marks =
          " TO "
              + printer.expressions.text(cycle.yes())
              + " DEFAULT "
              + printer.expressions.text(cycle.no());
      one.append(" CYCLE ")
          .append(Printer.names(cycle.keys()))
          .append(" SET ")
          .append(Printer.name(cycle.mark()));
      one.append(marks.equals(" TO true DEFAULT false") ? "" : marks)
          .append(" USING ")
          .append(Printer.name(cycle.path()));
    }
    return one.toString();
  }

  private void addResults(List<Target> targets) {
    for (Target target : targets) {
      for (ExpressionPrinter.Item item : printer.expressions.items(target.value())) {
        String alias = target.alias();
        results.add(
            alias != null ? new ExpressionPrinter.Item(item.value(), alias, item.column()) : item);
      }
    }
  }

  private void select(QueryBody.Select select, List<String> names, boolean visible) {
    text.append(layout.enter()).append(select.distinct() ? "SELECT DISTINCT" : "SELECT");
    addResults(select.targets());
    for (int i = 0; i < results.size(); i++) {
      String name = Printer.name(i < names.size() ? names.get(i) : results.get(i).name());
      if (!name.equals(results.get(i).value().text())) {
        aliases.add(name);
      }
    }
    if (!select.distinctOn().isEmpty()) {
      text.append(" DISTINCT ON (")
          .append(Printer.list(select.distinctOn(), this::sortKey))
          .append(')');
    }
    targets(names, visible);
    new FromPrinter(printer).append(" FROM ", select.from(), text);
    condition(" WHERE ", 1, select.where());
    if (!select.groupBy().isEmpty()) {
      text.append(layout.clause(" GROUP BY ", 1)).append(select.distinctSets() ? "DISTINCT " : "");
      text.append(Printer.list(select.groupBy(), it -> group(it, null)));
    }
    condition(" HAVING ", 0, select.having());
    if (!select.windows().isEmpty()) {
      text.append(layout.clause(" WINDOW ", 1))
          .append(
              Printer.list(
                  select.windows(),
                  it -> Printer.name(requireNonNull(it.name())) + " AS " + calls.window(it)));
    }
  }

  private void targets(List<String> names, boolean visible) {
    boolean severalLines = false;
    for (int i = 0; i < results.size(); i++) {
      ExpressionPrinter.Item item = results.get(i);
      String name = i < names.size() ? names.get(i) : item.name();
      resultNames.putIfAbsent(item.name(), name);
      String implied =
          item.column() != null ? item.column() : visible || printer.stores() ? null : "?column?";
      String target =
          item.value().text() + (name.equals(implied) ? "" : " AS " + Printer.name(name));
      if (i == 0) {
        text.append(' ').append(target);
      } else {
        layout.appendItem(text, target, severalLines);
      }
      severalLines = Layout.hasSeveralLines(target);
    }
  }

  private void condition(String keyword, int plus, @Nullable Expr condition) {
    if (condition != null) {
      text.append(layout.clause(keyword, plus)).append(printer.expressions.text(condition));
    }
  }

  /// In ORDER BY and DISTINCT ON, a bare name would mean the result of that name.
  private String sortKey(Expr key) {
    String printed = key(key);
    String item = printer.entries.omittedItem();
    return item != null && aliases.contains(printed) ? Printer.name(item) + "." + printed : printed;
  }

  /// A key that means a result is stored as its number, and shown as its expression.
  private String key(Expr key) {
    Integer place = printer.resolutions.result(key);
    if (place != null && (printer.stores() || place >= results.size())) {
      return String.valueOf(place + 1);
    }
    Printed result = place != null ? results.get(place).value() : overResults(key);
    // A bare number would be read as a column position.
    if (result.shape() == Printed.Shape.CONSTANT && !result.text().contains("::")) {
      return result.text()
          + (result.text().contains(".")
              ? "::numeric"
              : Character.isDigit(result.text().charAt(0)) ? "::integer" : "::boolean");
    }
    return calls.key(result);
  }

  private Printed overResults(Expr key) {
    Map<String, String> outer = printer.results;
    Map<String, String> texts = new HashMap<>(outer);
    resultNames.forEach((own, given) -> texts.put(own, Printer.name(given)));
    results.reversed().forEach(it -> texts.put(it.name(), "(" + it.value().text() + ")"));
    printer.results = texts;
    Printed printed = printer.expressions.print(key);
    printer.results = outer;
    return printed;
  }

  private String group(GroupItem item, GroupItem.@Nullable Kind parent) {
    if (item.kind() != GroupItem.Kind.KEYS) {
      String word = item.kind() == GroupItem.Kind.SETS ? "GROUPING SETS " : item.kind().name();
      return word + "(" + Printer.list(item.items(), it -> group(it, item.kind())) + ")";
    }
    String keys = Printer.list(item.keys(), this::key);
    boolean bare =
        parent == null
            ? !item.keys().isEmpty()
            : parent != GroupItem.Kind.SETS && item.keys().size() == 1;
    return bare ? keys : "(" + keys + ")";
  }

  private void limits(QueryExpr query) {
    condition(" OFFSET ", 0, query.offset());
    Expr limit = query.limit();
    if (query.withTies() && limit != null) {
      text.append(layout.clause(" FETCH FIRST (", 0))
          .append(printer.expressions.text(limit))
          .append(") ROWS WITH TIES");
    } else {
      condition(" LIMIT ", 0, query.limit());
    }
  }

  private void setOperation(QueryBody.SetOperation operation, List<String> names, boolean visible) {
    QueryExpr first = operation.operands().getFirst();
    QueryBody.SetOperation left = bareOperation(first);
    if (left == null) {
      operand(first, names, visible, operation.operands().size() == 1);
    } else if (left.kind() == operation.kind() && left.all() == operation.all()) {
      setOperation(left, names, visible);
    } else {
      text.append('(').append(layout.line("", Layout.STEP, 0, 0));
      setOperation(left, names, visible);
      text.append(layout.line(") ", -Layout.STEP, 0, 0));
    }
    boolean closed =
        left != null && (left.kind() != operation.kind() || left.all() != operation.all());
    for (QueryExpr operand : operation.operands().subList(1, operation.operands().size())) {
      text.append(closed ? "" : layout.line(""))
          .append(operation.kind())
          .append(operation.all() ? " ALL " : " ");
      closed = false;
      QueryBody.SetOperation right = bareOperation(operand);
      if (right != null) {
        text.append('(').append(layout.line("", Layout.STEP, 0, 0));
        setOperation(right, names, false);
        text.append(layout.line(")", -Layout.STEP, 0, 0));
      } else {
        text.append(layout.line(""));
        operand(operand, names, false, false);
      }
    }
  }

  private static QueryBody.@Nullable SetOperation bareOperation(QueryExpr query) {
    return query.isBare() && query.body() instanceof QueryBody.SetOperation operation
        ? operation
        : null;
  }

  private void operand(QueryExpr query, List<String> names, boolean visible, boolean alone) {
    QueryPrinter operand = new QueryPrinter(printer);
    String inner = operand.print(query, names, visible);
    if (resultNames.isEmpty()) {
      resultNames.putAll(operand.resultNames);
    }
    text.append(query.isBare() && !alone ? inner : "(" + inner + ")");
  }
}
