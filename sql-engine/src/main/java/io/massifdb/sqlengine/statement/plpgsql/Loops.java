package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.nested.RowSink;
import io.massifdb.sqlengine.statement.cursor.RoutineCursors;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs one loop.
final class Loops {
  private final Interpreter interpreter;
  private final Frame frame;
  private final Expressions expressions;
  private final Command.Loop loop;
  private final Command.@Nullable Line line;
  private Command.@Nullable Exit leaving;
  private boolean turned;

  Loops(Interpreter interpreter, Command.Loop loop) {
    this.interpreter = interpreter;
    this.frame = interpreter.frame;
    this.expressions = interpreter.expressions;
    this.loop = loop;
    this.line = frame.line;
  }

  /// Returns the jump that leaves this loop for an outer target, or null.
  Command.@Nullable Exit run() {
    switch (loop.turns()) {
      case Command.Iteration.While(Sql condition) -> {
        while ((condition == null || expressions.holds(condition)) && iterate()) {
          // Everything happens in the condition.
        }
        return leaving;
      }
      case Command.Iteration.Integers it -> integers(it);
      case Command.Iteration.Rows it -> rows(it);
      case Command.Iteration.CursorRows it -> cursor(it);
      case Command.Iteration.Elements it -> elements(it);
    }
    frame.setFound(turned);
    return leaving;
  }

  /// Runs the body once; false when the loop ends.
  private boolean iterate() {
    frame.evaluation().checkCancelled();
    Headroom.requireForEffect(interpreter.turns++);
    turned = true;
    Command.Exit jump = interpreter.lines(loop.body());
    frame.line = line;
    if (jump == null) {
      return true;
    }
    if (jump.target() != loop.id()) {
      leaving = jump;
      return false;
    }
    return jump.continues();
  }

  private void integers(Command.Iteration.Integers range) {
    long from = bound(range.from(), "lower bound");
    long to = bound(range.to(), "upper bound");
    Sql by = range.step();
    long step = by == null ? 1 : bound(by, "BY value");
    if (step <= 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "BY value of FOR loop must be greater than zero");
    }
    frame.define(range.slot(), new Datum(null, SqlType.INT4));
    for (long i = from; range.reverse() ? i >= to : i <= to; i += range.reverse() ? -step : step) {
      frame.set(range.slot(), i);
      if (!iterate()) {
        return;
      }
    }
  }

  private long bound(Sql sql, String what) {
    return (Long) expressions.required(sql, SqlType.INT4, what + " of FOR loop cannot be null");
  }

  private void rows(Command.Iteration.Rows rows) {
    NestedStatements nested = frame.runtime.nested();
    Statements.Ready ready = interpreter.statements.single(rows.query());
    RowSink body =
        new RowSink() {
          private @Nullable SqlType type;

          @Override
          public boolean row(List<Column> columns, @Nullable Object[] row) {
            if (type == null) {
              type = Statements.rowType(columns);
            }
            frame.assignRow(rows.targets(), Datum.row(type, Arrays.asList(row)));
            return iterate();
          }

          @Override
          public Pause pause() {
            return loop.mayCommit() && nested.mayCommit() ? Pause.COMMITS : Pause.STATEMENTS;
          }
        };
    List<Column> columns = nested.run(ready.statement(), ready.bindings(), body).columns();
    if (!turned && columns != null) {
      frame.assignRow(rows.targets(), columns, null);
    }
  }

  private void cursor(Command.Iteration.CursorRows rows) {
    RoutineCursors cursors = frame.runtime.cursors();
    Datum before = frame.get(rows.open().slot());
    interpreter.cursors.open(rows.open());
    String name = interpreter.cursors.name(rows.open().slot());
    try {
      if (loop.mayCommit() && frame.runtime.nested().mayCommit()) {
        cursors.hold(name);
      }
      frame.define(rows.slot(), new Datum(null, SqlType.RECORD));
      RoutineCursors.Fetched next = cursors.fetch(name, "forward", 1);
      for (; next.row() != null; next = cursors.fetch(name, "forward", 1)) {
        frame.assign(rows.slot(), Datum.row(Statements.rowType(next.columns()), next.row()));
        if (!iterate()) {
          return;
        }
      }
    } finally {
      cursors.closeIfOpen(name);
      frame.assign(rows.open().slot(), before);
    }
  }

  private void elements(Command.Iteration.Elements each) {
    Datum datum = expressions.evaluate(each.array());
    try (var _ = frame.runtime.cursors().memory().hold(Collections.singletonList(datum.value()))) {
      elements(each, datum);
    }
  }

  private void elements(Command.Iteration.Elements each, Datum datum) {
    if (datum.value() == null) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "FOREACH expression must not be null");
    }
    if (!(datum.value() instanceof ArrayValue array)) {
      throw mismatch(
          "FOREACH expression must yield an array, not type " + datum.type().displayName());
    }
    int dimensions = array.dimensions().size();
    int slice = each.slice();
    if (slice > dimensions) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "slice dimension (%d) is out of the valid range 0..%d".formatted(slice, dimensions));
    }
    Place target = each.targets().getFirst();
    if (frame.declaredType(target).isArray() != (slice > 0)) {
      throw mismatch(
          slice > 0
              ? "FOREACH ... SLICE loop variable must be of an array type"
              : "FOREACH loop variable must not be of an array type");
    }
    List<Integer> lengths = array.dimensions().subList(dimensions - slice, dimensions);
    List<Integer> bounds = array.lowerBounds().subList(dimensions - slice, dimensions);
    int size = lengths.stream().reduce(1, (a, b) -> a * b);
    for (int at = 0; at < array.size(); at += size) {
      Datum next =
          slice == 0
              ? new Datum(array.values().get(at), datum.type().elementType())
              : new Datum(
                  new ArrayValue(
                      array.element(), array.values().subList(at, at + size), lengths, bounds),
                  datum.type());
      if (each.targets().size() == 1) {
        frame.assign(target, next);
      } else if (next.type().kind() == TypeKind.RECORD) {
        frame.assignRow(each.targets(), next);
      } else {
        throw mismatch("cannot assign non-composite value to a row variable");
      }
      if (!iterate()) {
        return;
      }
    }
  }

  private static SqlException mismatch(String message) {
    return new SqlException(SqlState.DATATYPE_MISMATCH, message);
  }
}
