package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlInternalOperator;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// `make_interval(days => 10)`: the arguments of the few functions whose parameters have names, put
/// in their order. Where one is left out its default stands.
final class NamedArguments {
  private static final SqlOperator NAMED = new SqlInternalOperator("=>", SqlKind.OTHER, 0);

  /// Parameters with their defaults; those without one must be given.
  private static final Map<String, String> PARAMETERS =
      Map.ofEntries(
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

  static SqlNode named(SqlIdentifier name, SqlNode value) {
    return NAMED.createCall(name.getParserPosition(), name, value);
  }

  private static boolean isNamed(SqlNode argument) {
    return argument instanceof SqlCall call && call.getOperator().equals(NAMED);
  }

  /// The arguments by position.
  static List<SqlNode> positional(SqlIdentifier function, List<SqlNode> arguments) {
    if (arguments.stream().noneMatch(NamedArguments::isNamed)) {
      return arguments;
    }
    String listed = PARAMETERS.get(function.names.getLast());
    if (listed == null) {
      throw undefined(function);
    }
    List<String> parameters = Arrays.asList(listed.split(" ", -1));
    List<String> names = parameters.stream().map(it -> it.split("[=?]", -1)[0]).toList();
    @Nullable SqlNode[] given = new @Nullable SqlNode[parameters.size()];
    for (int i = 0; i < arguments.size(); i++) {
      SqlNode argument = arguments.get(i);
      int place =
          isNamed(argument)
              ? names.indexOf(((SqlIdentifier) ((SqlCall) argument).operand(0)).getSimple())
              : i;
      if (place < 0 || place >= given.length || given[place] != null) {
        throw undefined(function);
      }
      given[place] = isNamed(argument) ? ((SqlCall) argument).operand(1) : argument;
    }
    return filled(function, parameters, given);
  }

  private static List<SqlNode> filled(
      SqlIdentifier function, List<String> parameters, @Nullable SqlNode[] given) {
    List<SqlNode> all = new ArrayList<>();
    SqlParserPos pos = function.getParserPosition();
    for (int i = 0; i < given.length; i++) {
      String parameter = parameters.get(i);
      int equals = parameter.indexOf('=');
      SqlNode value = given[i];
      if (value != null) {
        all.add(value);
      } else if (equals > 0) {
        all.add(SqlLiteral.createCharString(parameter.substring(equals + 1), pos));
      } else if (!parameter.endsWith("?")) {
        throw undefined(function);
      }
    }
    return all;
  }

  private static SqlException undefined(SqlIdentifier function) {
    return new SqlException(
            SqlState.UNDEFINED_FUNCTION,
            "function " + function + " with these named arguments does not exist")
        .withPosition(function.getParserPosition().getColumnNum());
  }
}
