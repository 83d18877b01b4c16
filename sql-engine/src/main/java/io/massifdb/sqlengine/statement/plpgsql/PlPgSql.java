package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.routine.CompiledRoutine;
import io.massifdb.sqlengine.execution.routine.Language;
import io.massifdb.sqlengine.execution.routine.RoutineInstance;
import io.massifdb.sqlengine.statement.cursor.RoutineCursors;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.Savepoints;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.plpgsql.PlParser;
import io.massifdb.sqlfrontend.plpgsql.Program;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// PL/pgSQL in one session. Confined to its thread.
public final class PlPgSql implements Language {
  private static final String INLINE = "inline_code_block";

  private final PlEnvironment runtime;
  private final BlockStatus status;
  private @Nullable Frame running;

  public PlPgSql(
      SessionContext session,
      ResultSink results,
      BlockStatus status,
      KvTransaction kv,
      CatalogView catalogView,
      Savepoints savepoints,
      PlanExecutor executor,
      NestedStatements nested,
      RoutineCursors cursors,
      Clock clock) {
    this.status = status;
    this.runtime =
        new PlEnvironment(
            session,
            results,
            kv,
            catalogView,
            savepoints,
            executor,
            nested,
            cursors,
            new Conversions(),
            new Notices(results, session.statement(), clock));
  }

  @Override
  public void validate(RoutineDescriptor routine) {
    new PlRoutine(this, RoutineInstance.of(routine)).validate();
  }

  @Override
  public CompiledRoutine compile(RoutineInstance instance) {
    return new PlRoutine(this, instance);
  }

  public void run(Utility.Do block) {
    Body body = parse(block);
    body.program.checkAsNew();
    Supplier<@Nullable Datum> call =
        () -> runtime.nested().<@Nullable Datum>nonAtomic(() -> run(body));
    var _ = status.isNested() ? call.get() : runtime.notices().<@Nullable Datum>atOnceDuring(call);
  }

  @Nullable Datum run(Body block) {
    return this.<@Nullable Datum>call(
        block, NestedStatements.Mode.NON_ATOMIC, frame -> new Interpreter(frame, null).run());
  }

  Body parse(Utility.Do block) {
    String language = block.language();
    if (!language.equals("plpgsql")) {
      boolean known = Set.of("sql", "c", "internal").contains(language);
      throw new SqlException(
          known ? SqlState.FEATURE_NOT_SUPPORTED : SqlState.UNDEFINED_OBJECT,
          "language \""
              + language
              + (known ? "\" does not support inline code execution" : "\" does not exist"));
    }
    return parse(
        block.code(),
        new Program.Heading(INLINE, List.of(), List.of(), Program.Returns.VOID, false),
        INLINE);
  }

  Body parse(String source, Program.Heading heading, String name) {
    Variables.Precedence precedence =
        PlParser.precedence(runtime.setting("variable_conflict", "error"));
    return new Body(
        PlParser.parse(source, heading, precedence, runtime.isOn("print_strict_params", false)),
        name,
        runtime);
  }

  /// Does the work of one call in a new frame.
  <T extends @Nullable Object> T call(
      Body body, NestedStatements.Mode mode, java.util.function.Function<Frame, T> work) {
    Frame frame = new Frame(this, body, running);
    running = frame;
    try {
      return runtime.nested().within(mode, () -> work.apply(frame));
    } catch (RuntimeException e) {
      SqlException error = runtime.visible(e);
      throw error == null ? e : frame.describe(error);
    } finally {
      leave(frame);
    }
  }

  /// Releases the frame and any inner frames, which a stack overflow may have kept from releasing
  /// themselves.
  private void leave(Frame frame) {
    for (Frame it = running; it != null && !it.equals(frame.caller); it = running) {
      it.release();
      running = it.caller;
    }
  }
}
