package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads OPEN, FETCH, MOVE and CLOSE, after their first word.
final class CursorStatements {
  private final Source in;

  CursorStatements(Source in) {
    this.in = in;
  }

  /// A cursor is scrollable unless it is declared NO SCROLL.
  static boolean scrolls(Source in) {
    if (in.accept("no")) {
      in.expect("scroll");
      return false;
    }
    var _ = in.accept("scroll");
    return true;
  }

  Command.Open open() {
    Variable variable = cursor();
    Variable.Cursor bound = variable.cursor();
    if (bound != null) {
      return openBound(variable, bound);
    }
    boolean scrolls = scrolls(in);
    in.expect("for");
    return new Command.Open(variable.slot(), SqlStatements.query(in, ";"), scrolls, List.of());
  }

  Command.Open openBound(Variable variable, Variable.Cursor cursor) {
    List<Variable> parameters = cursor.parameters();
    if (in.at("(") == parameters.isEmpty()) {
      throw Source.syntax(
          "cursor \""
              + variable.name()
              + "\" has "
              + (parameters.isEmpty() ? "no " : "")
              + "arguments");
    }
    Map<Variable, Sql> arguments = new LinkedHashMap<>();
    if (in.accept("(")) {
      do {
        if (arguments.size() == parameters.size()) {
          throw Source.syntax("too many arguments for cursor \"" + variable.name() + "\"");
        }
        Variable parameter =
            in.isAt(1, ":=", "=>") ? named(variable, parameters) : parameters.get(arguments.size());
        if (arguments.put(parameter, in.expressionUntil(")", ",")) != null) {
          throw Source.syntax(
              "value for parameter \"%s\" of cursor \"%s\" specified more than once"
                  .formatted(parameter.name(), variable.name()));
        }
      } while (in.accept(","));
      in.expect(")");
    }
    if (arguments.size() < parameters.size()) {
      throw Source.syntax("not enough arguments for cursor \"" + variable.name() + "\"");
    }
    return new Command.Open(
        variable.slot(),
        Command.Query.of(cursor.query()),
        cursor.scrolls(),
        List.copyOf(arguments.entrySet()));
  }

  private Variable named(Variable cursor, List<Variable> parameters) {
    String name = in.name();
    in.expect(":=", "=>");
    return parameters.stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            Source.syntax(
                "cursor \"" + cursor.name() + "\" has no argument named \"" + name + "\""));
  }

  Command.Fetch fetch(boolean move) {
    boolean directed = !in.at("from", "in") && !in.isAt(1, "into", ";") && !in.isAt(1, ".");
    String word =
        directed
                && in.at(
                    "next", "prior", "first", "last", "absolute", "relative", "forward", "backward")
            ? in.next().value
            : "";
    String direction =
        switch (word) {
          case "", "next" -> "forward";
          case "prior" -> "backward";
          case "first", "last" -> "absolute";
          default -> word;
        };
    boolean counted = directed && !in.at("from", "in");
    long count = word.equals("last") ? -1 : counted && in.accept("all") ? Long.MAX_VALUE : 1;
    Sql computed = counted && count == 1 ? in.expressionUntil("from", "in") : null;
    if (!in.accept("from", "in") && directed) {
      throw in.near("expected FROM or IN");
    }
    int slot = cursor().slot();
    if (move) {
      return new Command.Fetch(slot, direction, count, computed, List.of());
    }
    if (counted && direction.endsWith("ward")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "FETCH statement cannot return multiple rows");
    }
    in.expect("into");
    return new Command.Fetch(slot, direction, count, computed, in.targets());
  }

  Variable cursor() {
    Place place = in.place();
    Variable variable = in.variables.get(place.slot());
    if (!place.fields().isEmpty()) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "cursor variable must be a simple variable");
    }
    if (variable.type() instanceof Variable.Type.Named(SqlType type)
        && type.user() == null
        && type.kind() != TypeKind.REFCURSOR) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "variable \"" + variable.name() + "\" must be of type cursor or refcursor");
    }
    return variable;
  }
}
