package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.statement.cursor.RoutineCursors;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import java.util.Map;

/// OPEN, FETCH, MOVE and CLOSE. A cursor variable holds the name of one of the session's cursors.
record Cursors(Frame frame, Expressions expressions, Statements statements) {
  void open(Command.Open open) {
    for (Map.Entry<Variable, Sql> argument : open.arguments()) {
      Variable parameter = argument.getKey();
      SqlType type = Interpreter.type(parameter, frame);
      frame.define(
          parameter.slot(), new Datum(expressions.evaluate(argument.getValue(), type), type));
    }
    Statements.Ready ready = statements.single(open.query());
    String name = frame.get(open.slot()).text(frame.evaluation());
    if (name == null) {
      frame.variable(open.slot()).requireWritable();
    }
    frame.assign(
        open.slot(),
        Datum.ofText(
            frame
                .runtime
                .cursors()
                .open(name, ready.statement(), ready.bindings(), open.scrolls())));
  }

  void fetch(Command.Fetch fetch) {
    Sql computed = fetch.computed();
    String name = name(fetch.slot());
    long count =
        computed == null
            ? fetch.count()
            : (Long)
                expressions.required(
                    computed, SqlType.INT4, "relative or absolute cursor position is null");
    RoutineCursors.Fetched fetched = frame.runtime.cursors().fetch(name, fetch.direction(), count);
    if (!fetch.into().isEmpty()) {
      frame.assignRow(fetch.into(), fetched.columns(), fetched.row());
    }
    frame.rowCount = fetched.count();
    frame.setFound(frame.rowCount > 0);
  }

  void close(int slot) {
    frame.runtime.cursors().close(name(slot));
  }

  String name(int slot) {
    String name = frame.get(slot).text(frame.evaluation());
    if (name == null) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "cursor variable \"" + frame.variable(slot).name() + "\" is null");
    }
    return name;
  }
}
