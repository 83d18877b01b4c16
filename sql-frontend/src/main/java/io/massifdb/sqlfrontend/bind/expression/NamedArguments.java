package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Puts named arguments, as in `make_interval(days => 10)`, into positional order and fills in
/// defaults. Only a few built-in functions have named parameters.
final class NamedArguments {
  /// Parameters with their defaults; one with `?` may be left out, the others must be given.
  private static final Map<String, String> PARAMETERS =
      Map.ofEntries(
          Map.entry("pg_stat_statements_reset", "userid=0 dbid=0 queryid=0"),
          Map.entry("pg_stat_statements", "showtext"),
          Map.entry("make_interval", "years=0 months=0 weeks=0 days=0 hours=0 mins=0 secs=0"),
          Map.entry("make_date", "year month day"),
          Map.entry("make_time", "hour min sec"),
          Map.entry("make_timestamp", "year month mday hour min sec"),
          Map.entry("make_timestamptz", "year month mday hour min sec timezone?"),
          Map.entry("jsonb_set", "jsonb_in path replacement create_if_missing=true"),
          Map.entry(
              "jsonb_set_lax",
              "jsonb_in path replacement create_if_missing=true"
                  + " null_value_treatment=use_json_null"),
          Map.entry("jsonb_insert", "jsonb_in path replacement insert_after=false"),
          Map.entry("jsonb_path_exists", "target path vars={} silent=false"),
          Map.entry("jsonb_path_match", "target path vars={} silent=false"),
          Map.entry("jsonb_path_query", "target path vars={} silent=false"),
          Map.entry("jsonb_path_query_array", "target path vars={} silent=false"),
          Map.entry("jsonb_path_query_first", "target path vars={} silent=false"));

  private NamedArguments() {}

  static List<Expr> positional(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    if (!Each.any(arguments, Expr.NamedArgument.class::isInstance)) {
      return arguments;
    }
    List<String> parameters =
        List.of(PARAMETERS.getOrDefault(call.simpleName(), "").split(" ", -1));
    List<String> names = Each.map(parameters, it -> it.split("[=?]", -1)[0]);
    Map<Integer, Expr> given = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      Expr argument = arguments.get(i);
      int place = i;
      if (argument instanceof Expr.NamedArgument named) {
        place = names.indexOf(named.name());
        argument = named.value();
      }
      if (place < 0 || place >= names.size() || given.put(place, argument) != null) {
        throw undefined(call);
      }
    }
    List<Expr> all = new ArrayList<>();
    for (int i = 0; i < parameters.size(); i++) {
      String parameter = parameters.get(i);
      Expr value = given.get(i);
      if (value != null) {
        all.add(value);
      } else if (parameter.contains("=")) {
        all.add(Expr.Literal.string(parameter.substring(parameter.indexOf('=') + 1), 0));
      } else if (!parameter.endsWith("?")) {
        throw undefined(call);
      }
    }
    return all;
  }

  private static SqlException undefined(Expr.Call call) {
    return Errors.at(
        call.position(),
        SqlState.UNDEFINED_FUNCTION,
        "function " + String.join(".", call.name()) + " with these named arguments does not exist");
  }
}
