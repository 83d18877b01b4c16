package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.nested.NestedStatement;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs CALL or DO inside a routine. The called routine may end the transaction if the calling one
/// may.
record Calls(Frame frame, Sql sql) {
  /// Before the arguments in the row of [Utility.Call#argumentsQuery].
  private static final int LEADING_COLUMNS = 2;

  void run() {
    try {
      var _ = frame.<@Nullable Datum>running(sql.text(), this::call);
    } finally {
      frame.renewTime();
    }
  }

  private @Nullable Datum call() {
    Statement statement = frame.body.prepared(sql).statement.parsed().statement();
    if (statement instanceof Utility.Call call) {
      return procedure(call);
    }
    Body body = frame.language.parse((Utility.Do) statement);
    return frame.runtime.nested().<@Nullable Datum>directly(() -> frame.language.run(body));
  }

  private Datum procedure(Utility.Call call) {
    NestedStatements nested = frame.runtime.nested();
    NestedStatement query = frame.body.derived(sql, it -> CallCommand.query(call, it)).statement;
    FirstRow first = new FirstRow(1);
    List<SqlType> types = nested.plan(query, frame.bindings(sql)).types();
    var _ = nested.run(query, frame.bindings(sql), first);
    List<@Nullable Object> row = first.values(types.size());
    long id = (Long) Objects.requireNonNull(row.getFirst());
    List<Place> outputs =
        outputs(call.procedure(), frame.runtime.catalogView().catalog().routine(id).orElseThrow());
    Function.CallSite site =
        new Function.CallSite(
            frame.evaluation(), types.subList(LEADING_COLUMNS, types.size()), types.get(1));
    @Nullable Object[] inputs = row.subList(LEADING_COLUMNS, row.size()).toArray();
    Datum result =
        new Datum(
            nested.<@Nullable Object>directly(
                () -> frame.runtime.executor().routines().call(id, inputs, site)),
            types.get(1));
    for (int i = 0; i < outputs.size(); i++) {
      frame.assign(outputs.get(i), result.field(i));
    }
    return result;
  }

  /// The variables that stand for the output parameters.
  private List<Place> outputs(Expr.Call call, RoutineDescriptor procedure) {
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < procedure.parameters().size(); i++) {
      RoutineParameter parameter = procedure.parameters().get(i);
      if (!parameter.mode().isOutput()) {
        continue;
      }
      Place place = place(argument(call, i, parameter.name()));
      if (place == null) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "procedure parameter %s is an output parameter but corresponding argument is not writable"
                .formatted(
                    parameter.name().isEmpty()
                        ? Integer.toString(i + 1)
                        : '"' + parameter.name() + '"'));
      }
      frame.variable(place.slot()).requireWritable();
      places.add(place);
    }
    return places;
  }

  private static @Nullable Expr argument(Expr.Call call, int index, String name) {
    for (int i = 0; i < call.arguments().size(); i++) {
      Expr argument = call.arguments().get(i);
      if (argument instanceof Expr.NamedArgument named ? named.name().equals(name) : i == index) {
        return argument instanceof Expr.NamedArgument named ? named.value() : argument;
      }
    }
    return null;
  }

  private @Nullable Place place(@Nullable Expr argument) {
    return switch (argument) {
      case Expr.Parameter parameter -> new Place(parameter.index(), List.of());
      case Expr.ColumnRef name -> frame.find(sql, name.parts());
      case null, default -> null;
    };
  }
}
