package io.massifdb.sqlengine.execution.nested;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.routine.CompiledRoutine;
import io.massifdb.sqlengine.execution.routine.RoutineInstance;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A body in LANGUAGE sql: its statements run in order, and the last one gives the result.
final class SqlRoutine implements CompiledRoutine {
  private final RoutineDescriptor routine;
  private final SqlType result;
  private final List<SqlType> inputs;
  private final Variables names;
  private final NestedStatements nested;
  private final PlanExecutor executor;
  private final List<ParsedStatement> parsed;
  private final List<NestedStatement> statements;

  /// Turns inlining off, so that a body depends only on what it names and not on the bodies of the
  /// functions that it calls.
  private record AsWritten(Variables names) implements Variables {
    @Override
    public @Nullable Found find(List<String> name) {
      return names.find(name);
    }

    @Override
    public boolean allowsInlining() {
      return false;
    }
  }

  SqlRoutine(RoutineInstance instance, NestedStatements nested, PlanExecutor executor) {
    this.executor = executor;
    this.routine = instance.routine();
    this.result = instance.result();
    this.inputs = instance.inputTypes();
    this.names = SqlBodies.variables(routine);
    this.nested = nested;
    this.parsed =
        routine.body().isStandard()
            ? SqlBodies.statements(routine.body())
            : SqlParser.parse(nested.asMeant(routine.body().source()));
    parsed.forEach(this::check);
    this.statements = Each.map(parsed, nested::prepare);
  }

  private void check(ParsedStatement statement) {
    if (statement.parameterCount() > inputs.size()) {
      throw new SqlException(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + statement.parameterCount());
    }
    if (routine.body().isStandard() && !(statement.statement() instanceof Statement.Planned)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "only queries and changes of rows are supported in an unquoted SQL function body");
    }
  }

  /// Plans every statement that can be planned, and checks the result type.
  List<PlannedStatement> plans() {
    Bindings none =
        Bindings.of(inputs, Collections.nCopies(inputs.size(), null), new AsWritten(names));
    List<PlannedStatement> plans = new ArrayList<>();
    for (int i = 0; i < parsed.size(); i++) {
      if (parsed.get(i).statement() instanceof Statement.Planned) {
        plans.add(nested.plan(statements.get(i), none));
      }
    }
    if (result.kind() != TypeKind.VOID) {
      var _ = lastShape(none);
    }
    return plans;
  }

  private Bindings bindings(@Nullable Object[] arguments) {
    return Bindings.of(inputs, Arrays.asList(arguments), names);
  }

  @Override
  public @Nullable Object call(@Nullable Object[] arguments) {
    List<@Nullable Object> first = new ArrayList<>(1);
    runAll(arguments, first::add, false);
    return first.isEmpty() ? null : first.getFirst();
  }

  @Override
  public void rows(@Nullable Object[] arguments, Consumer<@Nullable Object> sink) {
    runAll(arguments, sink, true);
  }

  private void runAll(@Nullable Object[] arguments, Consumer<@Nullable Object> sink, boolean all) {
    if (routine.body().keepsSearchPath()) {
      executor.routines().requireOwnObjects(routine, parsed);
    }
    Bindings bindings = bindings(arguments);
    boolean readOnly = routine.options().volatility() != RoutineOptions.Volatility.VOLATILE;
    int silent = statements.size() - (result.kind() == TypeKind.VOID ? 0 : 1);
    var _ =
        nested.within(
            readOnly,
            () -> {
              for (int i = 0; i < silent; i++) {
                run(i, bindings, RowSink.NONE);
              }
              if (result.kind() != TypeKind.VOID) {
                runLast(bindings, sink, all);
              }
              return true;
            });
  }

  private void runLast(Bindings bindings, Consumer<@Nullable Object> sink, boolean all) {
    ResultShape shape = lastShape(bindings);
    EvaluationContext context = executor.evaluation(List.of());
    run(
        statements.size() - 1,
        bindings,
        new RowSink() {
          @Override
          public boolean row(List<Column> columns, @Nullable Object[] row) {
            sink.accept(shape.value(row, context));
            return true;
          }

          @Override
          public long wanted() {
            return all ? Long.MAX_VALUE : 1;
          }
        });
  }

  private void run(int place, Bindings bindings, RowSink sink) {
    try {
      var _ = nested.run(statements.get(place), bindings, sink);
    } catch (SqlException e) {
      throw within(e, " statement " + (place + 1));
    }
  }

  /// Adds the function to the error's context. Drops the position, which would refer to the body
  /// rather than the client's text.
  private SqlException within(SqlException error, String place) {
    String line = "SQL function \"" + routine.name() + "\"" + place;
    String inner = error.context();
    return error.withPosition(0).withContext(inner == null ? line : inner + "\n" + line);
  }

  private ResultShape lastShape(Bindings bindings) {
    boolean planned =
        !parsed.isEmpty() && parsed.getLast().statement() instanceof Statement.Planned;
    try {
      return shape(planned ? nested.plan(statements.getLast(), bindings).types() : List.of());
    } catch (SqlException e) {
      throw within(e, " during startup");
    }
  }

  private ResultShape shape(List<SqlType> columns) {
    return ResultShape.of(columns, result, routine.kind() == RoutineDescriptor.Kind.PROCEDURE);
  }
}
