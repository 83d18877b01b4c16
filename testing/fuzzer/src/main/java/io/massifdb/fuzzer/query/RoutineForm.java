package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cases.ValueType;
import io.massifdb.fuzzer.query.Scope.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A function gets a generated body in one of the ways that are inlined or called; then a query
/// calls it.
final class RoutineForm {
  private final Choices choices;
  private final QueryGenerator queries;
  private final Scope row;
  private final String table;
  private final List<ValueType> inputs;
  private final ValueType result;

  /// @param row of the table, as `t`
  RoutineForm(Choices choices, QueryGenerator queries, TableModel table, Scope row) {
    this.choices = choices;
    this.queries = queries;
    this.row = row;
    this.table = table.name();
    this.inputs = queries.types(choices.between(1, 3));
    this.result = queries.types(1).getFirst();
  }

  List<Tree> statements() {
    List<Column> parameters = new ArrayList<>();
    for (ValueType type : inputs) {
      parameters.add(new Column("p" + parameters.size(), type, true));
    }
    boolean set = choices.percent(25);
    String head =
        "CREATE FUNCTION made(%s) RETURNS %s%s%s%s"
            .formatted(
                parameters.stream()
                    .map(it -> it.text() + " " + it.type().sql())
                    .collect(Collectors.joining(", ")),
                set ? "SETOF " : "",
                result.sql(),
                choices.any("", " STABLE"),
                choices.any("", " STRICT"));
    Tree body = set ? rows(parameters) : value(parameters);
    return List.of(sql(head, body), query(set));
  }

  private Tree value(List<Column> parameters) {
    Tree value = queries.expressions().value(result, Scope.of(parameters, List.of()), 2);
    return switch (choices.below(5)) {
      case 0 -> sql(" RETURN ", value);
      case 1 -> sql(" LANGUAGE sql AS $body$ SELECT ", value, " $body$");
      case 2 -> sql(" LANGUAGE plpgsql AS $body$ BEGIN RETURN ", value, "; END $body$");
      case 3 -> program(parameters, value);
      default -> sql(" LANGUAGE sql AS $body$ SELECT 1; SELECT ", value, " $body$");
    };
  }

  /// A variable goes through a loop, a branch and a block with a handler.
  private Tree program(List<Column> parameters, Tree initial) {
    List<Column> variables = new ArrayList<>(parameters);
    variables.add(new Column("v", result, true));
    Scope scope = Scope.of(variables, List.of());
    return sql(
        " LANGUAGE plpgsql AS $body$ DECLARE v " + result.sql() + " := ",
        initial,
        "; BEGIN FOR i IN 1.." + choices.between(0, 3) + " LOOP IF (",
        queries.expressions().value(ValueType.BOOL, scope, 1),
        ") THEN v := ",
        queries.expressions().value(result, scope, 1),
        "; ELSE SELECT ",
        queries.expressions().value(result, scope, 1),
        " INTO v; END IF; END LOOP; RAISE no_data_found;",
        " EXCEPTION WHEN no_data_found THEN RETURN v; END $body$");
  }

  private Tree rows(List<Column> parameters) {
    Tree query = queries.query(List.of(result), parameters, 0, false);
    return switch (choices.below(3)) {
      case 0 -> sql(" BEGIN ATOMIC ", query, "; END");
      case 1 -> sql(" LANGUAGE sql AS $body$ ", query, " $body$");
      default ->
          sql(
              " LANGUAGE plpgsql AS $body$ DECLARE v " + result.sql() + "; BEGIN FOR v IN ",
              query,
              " LOOP RETURN NEXT v; END LOOP; END $body$");
    };
  }

  private Tree query(boolean set) {
    String from = " FROM " + table + " AS t";
    return set && choices.percent(70)
        ? sql("SELECT t.id, m.*" + from + ", ", call(), " AS m")
        : sql("SELECT t.id, ", call(), from);
  }

  private Tree call() {
    boolean named = choices.percent(30);
    List<Tree> arguments = new ArrayList<>();
    for (ValueType type : inputs) {
      String name = named ? "p" + arguments.size() + " => " : "";
      arguments.add(sql(name, queries.expressions().value(type, row, 1)));
    }
    return sql("made(", Tree.list(", ", arguments), ")");
  }
}
