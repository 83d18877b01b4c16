package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.util.List;

/// Reads what stands before LOOP, and declares the loop's own variable.
final class LoopHeads {
  private final Source in;

  LoopHeads(Source in) {
    this.in = in;
  }

  Command.Iteration read() {
    if (in.at("loop")) {
      return new Command.Iteration.While(null);
    }
    return switch (in.next().value) {
      case "while" -> new Command.Iteration.While(in.expressionUntil("loop"));
      case "foreach" -> elements();
      default -> forLoop();
    };
  }

  private Command.Iteration elements() {
    List<Place> targets = in.targets();
    int slice = 0;
    if (in.accept("slice")) {
      if (in.peek(0).kind != MassifGrammarConstants.ICONST || in.peek(0).value.length() > 9) {
        throw in.unexpected();
      }
      slice = Integer.parseInt(in.next().value);
    }
    in.expect("in");
    in.expect("array");
    return new Command.Iteration.Elements(targets, slice, in.expressionUntil("loop"));
  }

  /// Only what follows IN tells whether the names before it are declared here.
  private Command.Iteration forLoop() {
    int targets = in.mark();
    String name = in.name();
    boolean single = in.textUntil("in").isEmpty();
    in.expect("in");
    int source = in.mark();
    Place place = in.isName(0) ? in.find(in.dottedName()) : null;
    Variable variable = place == null ? null : in.variables.get(place.slot());
    if (variable != null && variable.cursor() != null && single) {
      Command.Open open =
          new CursorStatements(in)
              .openBound(
                  variable,
                  new Variable.Cursor(
                      variable.cursor().parameters(), variable.cursor().query(), false));
      return new Command.Iteration.CursorRows(
          in.declare(name, new Variable.Type.Named(SqlType.RECORD)).slot(), open);
    }
    in.reset(source);
    boolean reverse = in.accept("reverse");
    String first = in.textUntil("loop", "..");
    if (in.at("..")) {
      if (!single) {
        throw Source.syntax("integer FOR loop must have only one target variable");
      }
      return integers(name, reverse, in.value(first));
    }
    if (reverse) {
      throw Source.syntax("cannot specify REVERSE in query FOR loop");
    }
    in.reset(targets);
    if (in.find(in.dottedName()) == null) {
      throw Source.syntax(
          "loop variable of loop over rows must be a record variable or list of scalar variables");
    }
    in.reset(targets);
    List<Place> places = in.targets();
    in.expect("in");
    return new Command.Iteration.Rows(places, SqlStatements.query(in, "loop"));
  }

  private Command.Iteration integers(String name, boolean reverse, Sql from) {
    Sql to = in.upperBound();
    Sql step = in.accept("by") ? in.expressionUntil("loop") : null;
    return new Command.Iteration.Integers(
        in.declare(name, new Variable.Type.Named(SqlType.INT4)).slot(), reverse, from, to, step);
  }
}
