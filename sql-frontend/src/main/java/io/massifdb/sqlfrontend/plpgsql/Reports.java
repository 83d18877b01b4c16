package io.massifdb.sqlfrontend.plpgsql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Reads RAISE, ASSERT, GET DIAGNOSTICS and the conditions of a handler, after their first word.
final class Reports {
  private static final Set<String> CURRENT_ITEMS =
      Set.of("row_count", "pg_routine_oid", "pg_context");
  private static final Set<String> STACKED_ITEMS =
      Set.of(
          "returned_sqlstate",
          "column_name",
          "constraint_name",
          "pg_datatype_name",
          "message_text",
          "table_name",
          "schema_name",
          "pg_exception_detail",
          "pg_exception_hint",
          "pg_exception_context");

  private final Source in;

  Reports(Source in) {
    this.in = in;
  }

  Command raise() {
    if (in.at(";")) {
      return new Command.Reraise();
    }
    String level =
        in.at("debug", "log", "info", "notice", "warning", "exception")
            ? in.next().value
            : "exception";
    String format = null;
    String condition = null;
    List<Sql> arguments = List.of();
    if (in.atString()) {
      format = in.next().value;
      arguments = in.accept(",") ? in.expressionsUntil(";", "using") : List.of();
      long places = format.replace("%%", "").chars().filter(it -> it == '%').count();
      if (places != arguments.size()) {
        throw Source.syntax(
            "too "
                + (places < arguments.size() ? "many" : "few")
                + " parameters specified for RAISE");
      }
    } else if (!in.at("using")) {
      condition = in.accept("sqlstate") ? state() : in.name();
      var _ = Conditions.state(condition);
    }
    return new Command.Raise(
        level.equals("exception") ? "ERROR" : level.toUpperCase(Locale.ROOT),
        condition,
        format,
        arguments,
        options());
  }

  private List<Map.Entry<String, Sql>> options() {
    List<Map.Entry<String, Sql>> options = new ArrayList<>();
    for (boolean more = in.accept("using"); more; more = in.accept(",")) {
      if (!in.at(
          "errcode",
          "message",
          "detail",
          "hint",
          "column",
          "constraint",
          "datatype",
          "table",
          "schema")) {
        throw in.near("unrecognized RAISE statement option");
      }
      String name = in.next().value;
      in.expect("=", ":=");
      options.add(Map.entry(name, in.expressionUntil(";", ",")));
    }
    return options;
  }

  private String state() {
    if (!in.atString() || !Conditions.isState(in.peek(0).value)) {
      throw in.near("invalid SQLSTATE code");
    }
    return in.next().value;
  }

  List<String> conditions() {
    List<String> states = new ArrayList<>();
    do {
      states.addAll(
          in.accept("sqlstate")
              ? List.of(state())
              : in.accept("others") ? List.of("") : Conditions.states(in.name()));
    } while (in.accept("or"));
    return states;
  }

  Command assertion() {
    Sql condition = in.expressionUntil(";", ",");
    return new Command.Assert(condition, in.accept(",") ? in.expressionUntil(";") : null);
  }

  Command.Diagnostics diagnostics() {
    boolean stacked = !in.accept("current") && in.accept("stacked");
    in.expect("diagnostics");
    List<Map.Entry<Place, String>> items = new ArrayList<>();
    do {
      Place target = in.target();
      in.expect("=", ":=");
      String item = in.peek(0).value;
      if (!CURRENT_ITEMS.contains(item) && !STACKED_ITEMS.contains(item)) {
        throw in.near("unrecognized GET DIAGNOSTICS item");
      }
      if (stacked
          ? CURRENT_ITEMS.contains(item) && !item.equals("pg_context")
          : STACKED_ITEMS.contains(item)) {
        throw Source.syntax(
            "diagnostics item %s is not allowed in GET %s DIAGNOSTICS"
                .formatted(item.toUpperCase(Locale.ROOT), stacked ? "STACKED" : "CURRENT"));
      }
      items.add(Map.entry(target, in.name()));
    } while (in.accept(","));
    return new Command.Diagnostics(stacked, items);
  }
}
