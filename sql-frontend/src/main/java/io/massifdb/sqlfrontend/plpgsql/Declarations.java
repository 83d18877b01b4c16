package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;

/// Reads what stands between DECLARE and BEGIN.
final class Declarations {
  private final Source in;

  Declarations(Source in) {
    this.in = in;
  }

  List<Variable> read() {
    List<Variable> declared = new ArrayList<>();
    while (!in.at("begin")) {
      if (in.accept("declare")) {
        continue;
      }
      if (in.at("<<")) {
        throw Source.syntax("block label must be placed before DECLARE, not after");
      }
      int line = in.line();
      if (in.names.isInInnermostBlock(in.peek(0).value)) {
        throw in.near("duplicate declaration");
      }
      String name = in.name();
      if (in.find(List.of(name)) != null) {
        in.shadowing.add(name);
      }
      if (in.accept("alias")) {
        alias(name);
      } else {
        Variable variable =
            in.at("cursor", "scroll", "no") ? cursor(name, line) : variable(name, line);
        in.variables.add(variable);
        in.names = in.names.with(name, variable.slot());
        declared.add(variable);
      }
      in.expect(";");
    }
    return declared;
  }

  private void alias(String name) {
    in.expect("for");
    List<String> other = in.dottedName();
    Place place = in.find(other);
    if (place == null || !place.fields().isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "variable \"" + String.join(".", other) + "\" does not exist");
    }
    in.names = in.names.with(name, place.slot());
  }

  private Variable variable(String name, int line) {
    boolean constant = in.accept("constant");
    Variable.Type type = type();
    if (in.at("collate")) {
      type =
          new Variable.Type.Collated(
              type, collation(in.textUntil(";", "not", ":=", "=", "default")));
    }
    boolean notNull = in.accept("not");
    if (notNull) {
      in.expect("null");
    }
    Sql initial = in.accept(":=", "=", "default") ? in.expressionUntil(";") : null;
    if (notNull && initial == null) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "variable \"" + name + "\" must have a default value, since it's declared NOT NULL");
    }
    return new Variable(in.variables.size(), name, type, constant, notNull, initial, null, line);
  }

  private Variable.Type type() {
    int start = in.mark();
    List<String> name = in.dottedName();
    if (!in.accept("%")) {
      in.reset(start);
      return new Variable.Type.Named(typeName(typeText()));
    }
    Variable.Type copied = copiedType(name);
    if (!in.at("[", "array")) {
      return copied;
    }
    // The bounds mean nothing, so any element type serves to check their syntax.
    boolean word = in.accept("array");
    if (!word || in.at("[")) {
      var _ = typeName("int " + typeText());
    }
    return new Variable.Type.ArrayOf(copied);
  }

  private String typeText() {
    return in.textUntil(";", "collate", "not", ":=", "=", "default", ",", ")");
  }

  /// Reads what follows the `%` behind a name.
  private Variable.Type copiedType(List<String> name) {
    if (in.expect("type", "rowtype").equals("rowtype")) {
      return new Variable.Type.OfRow(name);
    }
    Place place = in.find(name);
    if (place != null) {
      return new Variable.Type.OfVariable(place);
    }
    if (name.size() == 1) {
      throw Source.syntax("invalid type name \"" + name.getFirst() + "%TYPE\"");
    }
    return new Variable.Type.OfColumn(name.subList(0, name.size() - 1), name.getLast());
  }

  private static SqlType typeName(String text) {
    if (SqlParser.parseExpression("NULL::" + text).node() instanceof Expr.Cast cast
        && cast.operand() instanceof Expr.Literal) {
      return cast.type();
    }
    throw Source.syntax("invalid type name \"" + text + "\"");
  }

  private static List<String> collation(String clause) {
    if (SqlParser.parseExpression("NULL " + clause).node() instanceof Expr.Collate collate) {
      return collate.name();
    }
    throw Source.syntax("syntax error at or near \"" + clause + "\"");
  }

  private Variable cursor(String name, int line) {
    boolean scrolls = CursorStatements.scrolls(in);
    in.expect("cursor");
    Names outside = in.names;
    in.names = outside.enter(name);
    List<Variable> parameters = new ArrayList<>();
    if (in.accept("(")) {
      do {
        parameters.add(in.declare(in.name(), type()));
      } while (in.accept(","));
      in.expect(")");
    }
    in.expect("for", "is");
    Variable.Cursor cursor =
        new Variable.Cursor(parameters, in.statement(in.textUntil(";")), scrolls);
    in.names = outside;
    Sql ownName = in.value("'" + name.replace("'", "''") + "'");
    Variable.Type type = new Variable.Type.Named(SqlType.of(TypeKind.REFCURSOR));
    return new Variable(in.variables.size(), name, type, false, false, ownName, cursor, line);
  }
}
