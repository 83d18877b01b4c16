package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Conditions;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// RAISE, ASSERT and GET DIAGNOSTICS.
record Reports(Frame frame, Expressions expressions) {
  void raise(Command.Raise raise) {
    String format = raise.format();
    String condition = raise.condition();
    Map<String, String> options = new HashMap<>();
    if (format != null) {
      options.put("message", formatted(format, raise.arguments()));
    }
    if (condition != null) {
      options.put("errcode", condition);
    }
    for (Map.Entry<String, Sql> option : raise.options()) {
      String value = expressions.evaluate(option.getValue()).text(frame.evaluation());
      if (value == null) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "RAISE statement option cannot be null");
      }
      if (options.put(option.getKey(), value) != null) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "RAISE option already specified: " + option.getKey().toUpperCase(Locale.ROOT));
      }
    }
    SqlException report = report(raise.level(), options);
    if (raise.level().equals("ERROR")) {
      throw report;
    }
    frame.runtime.notices().raise(raise.level(), report.withContext(frame.stack()));
  }

  private static SqlException report(String level, Map<String, String> options) {
    String code = options.get("errcode");
    SqlState state =
        code != null && !code.equals(SqlState.SUCCESSFUL_COMPLETION.code())
            ? Conditions.state(code)
            : level.equals("ERROR")
                ? SqlState.RAISE_EXCEPTION
                : level.equals("WARNING") ? SqlState.WARNING : SqlState.SUCCESSFUL_COMPLETION;
    String message = options.getOrDefault("message", code != null ? code : state.code());
    return new SqlException(state, message, options.get("detail"), options.get("hint"))
        .withSubject(
            new SqlException.Subject(
                options.get("schema"),
                options.get("table"),
                options.get("column"),
                options.get("constraint"),
                options.get("datatype")));
  }

  private String formatted(String format, List<Sql> arguments) {
    StringBuilder message = new StringBuilder();
    int next = 0;
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) != '%') {
        message.append(format.charAt(i));
      } else if (format.startsWith("%%", i)) {
        message.append(format.charAt(i++));
      } else {
        message.append(
            Objects.requireNonNullElse(
                expressions.evaluate(arguments.get(next++)).text(frame.evaluation()), "<NULL>"));
      }
    }
    return message.toString();
  }

  SqlException again() {
    return frame.again(handled("RAISE without parameters"));
  }

  private SqlException handled(String statement) {
    SqlException error = frame.handled;
    if (error == null) {
      throw new SqlException(
          new SqlState("0Z002"), statement + " cannot be used outside an exception handler");
    }
    return error;
  }

  void check(Command.Assert assertion) {
    if (frame.runtime.isOn("check_asserts", true) && !expressions.holds(assertion.condition())) {
      Sql message = assertion.message();
      String text = message == null ? null : expressions.evaluate(message).text(frame.evaluation());
      throw new SqlException(
          new SqlState("P0004"), Objects.requireNonNullElse(text, "assertion failed"));
    }
  }

  void diagnose(Command.Diagnostics diagnostics) {
    for (Map.Entry<Place, String> item : diagnostics.items()) {
      Datum value =
          switch (item.getValue()) {
            case "row_count" -> new Datum(frame.rowCount, SqlType.INT8);
            case "pg_routine_oid" -> new Datum(frame.body.routineOid, SqlType.OID);
            case "pg_context" -> Datum.ofText(frame.stack());
            default -> Datum.ofText(Objects.requireNonNullElse(stacked(item.getValue()), ""));
          };
      frame.assign(item.getKey(), value);
    }
  }

  private @Nullable String stacked(String item) {
    SqlException error = handled("GET STACKED DIAGNOSTICS");
    return switch (item) {
      case "returned_sqlstate" -> error.state().code();
      case "message_text" -> error.message();
      case "pg_exception_detail" -> error.detail();
      case "pg_exception_hint" -> error.hint();
      case "pg_exception_context" -> error.context() + frame.callers();
      case "schema_name" -> error.subject().schema();
      case "table_name" -> error.subject().table();
      case "column_name" -> error.subject().column();
      case "constraint_name" -> error.subject().constraint();
      case "pg_datatype_name" -> error.subject().dataType();
      default -> throw new AssertionError("unknown item " + item);
    };
  }
}
