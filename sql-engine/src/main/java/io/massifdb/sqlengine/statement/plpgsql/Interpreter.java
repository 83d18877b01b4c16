package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.nested.RowSink;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.transaction.Savepoints;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs the commands of one call. A jump (EXIT, CONTINUE or RETURN) propagates outward as the
/// result of each command that it leaves.
final class Interpreter {
  /// The jump for RETURN. Its target matches no block or loop.
  private static final Command.Exit RETURN = new Command.Exit(-1, false, null);

  final Frame frame;
  final Expressions expressions;

  /// Counts the iterations of all loops together, since short loops may be nested.
  int turns;

  final Statements statements;
  final Cursors cursors;
  private final Reports reports;
  private final @Nullable Results results;
  private @Nullable Datum returned;

  /// @param results null unless the routine returns a set
  Interpreter(Frame frame, @Nullable Results results) {
    this.frame = frame;
    this.results = results;
    this.expressions = new Expressions(frame);
    this.statements = new Statements(frame, expressions);
    this.cursors = new Cursors(frame, expressions, statements);
    this.reports = new Reports(frame, expressions);
  }

  /// Returns the value of RETURN; null when there was none.
  @Nullable Datum run() {
    frame.evaluation().checkCancelled();
    var _ = block(frame.body.program.body());
    frame.line = null;
    return returned;
  }

  Command.@Nullable Exit lines(List<Command.Line> lines) {
    for (int i = 0; i < lines.size(); i++) {
      frame.line = lines.get(i);
      frame.runtime.notices().sendIfDue();
      Command.Exit jump = command(lines.get(i).command());
      if (jump != null) {
        return jump;
      }
    }
    return null;
  }

  private Command.@Nullable Exit command(Command command) {
    switch (command) {
      case Command.Assign it -> expressions.assign(it);
      case Command.Choice it -> {
        return lines(branch(it));
      }
      case Command.Exit it -> {
        return it.condition() == null || expressions.holds(it.condition()) ? it : null;
      }
      case Command.Loop it -> {
        return new Loops(this, it).run();
      }
      case Command.Block it -> {
        return block(it);
      }
      case Command.Return(Sql value) -> {
        returned = value == null ? null : expressions.evaluate(value);
        return RETURN;
      }
      case Command.Run it -> statements.run(it);
      case Command.Perform(Sql query) -> statements.perform(query);
      case Command.Call(Sql statement) -> new Calls(frame, statement).run();
      case Command.ReturnNext(Sql value) ->
          Objects.requireNonNull(results).next(value == null ? null : expressions.evaluate(value));
      case Command.ReturnQuery(Command.Query query) ->
          returnQuery(query, Objects.requireNonNull(results));
      case Command.Raise it -> reports.raise(it);
      case Command.Reraise _ -> throw reports.again();
      case Command.Assert it -> reports.check(it);
      case Command.Diagnostics it -> reports.diagnose(it);
      case Command.Open it -> cursors.open(it);
      case Command.Fetch it -> cursors.fetch(it);
      case Command.Close(int slot) -> cursors.close(slot);
      case Command.EndTransaction(boolean commit, boolean chain) -> {
        frame.runtime.nested().endTransaction(commit, chain);
        frame.renewTime();
      }
    }
    return null;
  }

  private List<Command.Line> branch(Command.Choice choice) {
    Sql operand = choice.operand();
    if (operand != null) {
      frame.define(choice.temporary(), expressions.evaluate(operand));
    }
    for (Command.Branch branch : choice.branches()) {
      if (expressions.holds(branch.condition())) {
        return branch.body();
      }
    }
    List<Command.Line> otherwise = choice.otherwise();
    if (otherwise == null) {
      throw new SqlException(
          new SqlState("20000"), "case not found", null, "CASE statement is missing ELSE part.");
    }
    return otherwise;
  }

  private void returnQuery(Command.Query query, Results set) {
    Statements.Ready ready = statements.single(query);
    boolean planned = ready.statement().parsed().statement() instanceof Statement.Planned;
    if (planned) {
      set.requireColumns(
          frame.runtime.nested().plan(ready.statement(), ready.bindings()).columns());
    }
    RowSink sink =
        (columns, row) -> {
          if (!planned) {
            set.requireColumns(columns);
          }
          set.row(row);
          return true;
        };
    frame.rowCount = statements.run(ready, sink).rows();
    frame.setFound(frame.rowCount > 0);
  }

  // ---- blocks

  static SqlType type(Variable variable, Frame frame) {
    return switch (variable.type()) {
      case Variable.Type.OfVariable(Place other) -> frame.declaredType(other);
      case Variable.Type.Collated _, Variable.Type.ArrayOf _ when variable.type().dependsOnCall() ->
          new DeclaredTypes(frame.runtime).inCall(variable.type(), frame);
      default -> frame.body.type(variable);
    };
  }

  private Command.@Nullable Exit block(Command.Block block) {
    for (Variable variable : block.variables()) {
      initialize(variable, block);
    }
    Command.Exit jump = block.handlers().isEmpty() ? lines(block.body()) : guarded(block);
    return jump != null && jump.target() == block.id() ? null : jump;
  }

  private void initialize(Variable variable, Command.Block block) {
    frame.line = new Command.Line(variable.line(), "", block);
    frame.phase = "during statement block local variable initialization";
    frame.define(variable.slot(), new Datum(null, type(variable, frame)));
    // A bound cursor is not named after its variable, so that calls can nest.
    Sql initial = variable.cursor() != null ? null : variable.initial();
    frame.assign(
        variable.slot(), initial == null ? Datum.ofText(null) : expressions.evaluate(initial));
    frame.phase = "";
  }

  /// A block with handlers is a subtransaction. Variables keep their values when it is undone.
  private Command.@Nullable Exit guarded(Command.Block block) {
    Savepoints savepoints = frame.runtime.savepoints();
    Runnable closeCursors = frame.runtime.cursors().closerOfNew();
    savepoints.beginSubtransaction();
    Command.Handler handler = null;
    SqlException caught;
    try {
      return lines(block.body());
    } catch (RuntimeException e) {
      SqlException error = catchable(e, block);
      if (error == null || refusesThePast(error)) {
        throw e;
      }
      caught = frame.describe(error);
      handler = handler(block, caught.state().code());
      if (handler == null) {
        throw caught;
      }
      closeCursors.run();
    } finally {
      // An outer handler that catches the error undoes this block along with its own.
      savepoints.endSubtransaction(handler == null);
    }
    return handle(caught, handler, block.errorSlot());
  }

  /// Such a refusal must not be caught. A reader can provoke it by choosing a read time, and a
  /// handler that turned it into "not banned" would let the reader past a policy.
  private boolean refusesThePast(SqlException error) {
    return error.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)
        && frame.runtime.kv().readsChosenPast();
  }

  /// Returns the error that handlers may catch, or null. An interrupted statement continues only if
  /// a handler matches the interruption's own error.
  private @Nullable SqlException catchable(RuntimeException failure, Command.Block block) {
    Interruption interruption = frame.runtime.session().interruption();
    SqlException reason = interruption.reason();
    if (reason == null) {
      return frame.runtime.visible(failure);
    }
    boolean caught =
        !StatementErrors.isRetryable(failure)
            && handler(block, reason.state().code()) != null
            && interruption.dismiss();
    return caught ? reason : null;
  }

  private static Command.@Nullable Handler handler(Command.Block block, String state) {
    for (Command.Handler handler : block.handlers()) {
      for (String wanted : handler.states()) {
        boolean others =
            wanted.isEmpty()
                && !state.equals(SqlState.QUERY_CANCELED.code())
                && !state.equals("P0004");
        if (others
            || wanted.equals(state)
            || (wanted.endsWith("000") && wanted.regionMatches(0, state, 0, 2))) {
          return handler;
        }
      }
    }
    return null;
  }

  private Command.@Nullable Exit handle(SqlException error, Command.Handler handler, int slot) {
    frame.phase = "";
    frame.define(slot, Datum.ofText(error.state().code()));
    frame.define(slot + 1, Datum.ofText(error.message()));
    SqlException outer = frame.handled;
    frame.handled = error;
    try {
      return lines(handler.body());
    } finally {
      frame.handled = outer;
    }
  }
}
