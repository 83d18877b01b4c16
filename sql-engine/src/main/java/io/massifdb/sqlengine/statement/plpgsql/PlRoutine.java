package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.routine.CompiledRoutine;
import io.massifdb.sqlengine.execution.routine.RoutineInstance;
import io.massifdb.sqlengine.execution.routine.TriggerFunction;
import io.massifdb.sqlfrontend.plpgsql.Headings;
import io.massifdb.sqlfrontend.plpgsql.Program;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A function or procedure in PL/pgSQL, for one combination of its polymorphic types.
public final class PlRoutine implements CompiledRoutine, TriggerFunction {
  private final PlPgSql language;
  private final RoutineInstance instance;
  private final RoutineDescriptor routine;
  private final Body body;
  private final Program.Returns returns;
  private final NestedStatements.Mode mode;

  /// The slots of the output parameters.
  private final List<Integer> outputs = new ArrayList<>();

  PlRoutine(PlPgSql language, RoutineInstance instance) {
    this.language = language;
    this.instance = instance;
    this.routine = instance.routine();
    this.mode = mode(routine);
    this.returns = Headings.returns(routine);
    for (int slot = 0; slot < routine.parameters().size(); slot++) {
      if (routine.parameters().get(slot).mode().isOutput()) {
        outputs.add(slot);
      }
    }
    this.body = language.parse(routine.body().source(), Headings.of(routine), routine.signature());
    body.collation = instance.collation();
    body.hasStrings = Each.any(instance.inputTypes(), SqlType::isCollatable);
    body.routineOid = routine.id();
  }

  private static NestedStatements.Mode mode(RoutineDescriptor routine) {
    RoutineOptions options = routine.options();
    if (options.volatility() != RoutineOptions.Volatility.VOLATILE) {
      return NestedStatements.Mode.READ_ONLY;
    }
    // Ending the transaction would reset the routine's role or settings.
    boolean mayCommit =
        routine.kind() == RoutineDescriptor.Kind.PROCEDURE
            && !options.securityDefiner()
            && options.settings().isEmpty();
    return mayCommit ? NestedStatements.Mode.NON_ATOMIC : NestedStatements.Mode.ATOMIC;
  }

  /// Checks the routine at creation, including that its declared types exist.
  void validate() {
    if (Headings.isTrigger(routine) && !routine.parameters().isEmpty()) {
      throw new SqlException(
          new SqlState("42P13"),
          "trigger functions cannot have declared arguments",
          null,
          "The arguments of the trigger can be accessed through TG_NARGS and TG_ARGV instead.");
    }
    body.program.checkAsNew();
    body.program.shadowing().forEach(new ExtraChecks(body.runtime)::shadowed);
    for (Variable variable : body.program.variables()) {
      if (!variable.type().dependsOnCall()) {
        var _ = body.type(variable);
      }
    }
    if (body.runtime.isOn("check_statements", false)) {
      faults().forEach(fault -> body.runtime.results().notice("WARNING", fault));
    }
  }

  /// A trigger function of several tables may have a branch for each, so a statement counts as
  /// faulty only if it fits none of them.
  private List<SqlException> faults() {
    List<Consumer<Frame>> entries =
        Headings.isTrigger(routine)
            ? TriggerVariables.declarations(routine, body.runtime.catalogView().catalog())
            : Headings.isEventTrigger(routine)
                ? List.of(frame -> enterEvent(frame, "", ""))
                : List.of(frame -> enter(frame, new Object[routine.inputs().size()]));
    Map<Integer, Map<String, SqlException>> everywhere = null;
    for (Consumer<Frame> entry : entries) {
      Map<Integer, SqlException> here =
          language.call(
              body,
              NestedStatements.Mode.READ_ONLY,
              frame -> {
                entry.accept(frame);
                return StatementCheck.faults(frame);
              });
      if (everywhere == null) {
        everywhere = new TreeMap<>();
        for (int id : here.keySet()) {
          everywhere.put(id, new TreeMap<>());
        }
      }
      everywhere.keySet().retainAll(here.keySet());
      if (everywhere.isEmpty()) {
        break;
      }
      everywhere.forEach((id, byState) -> {
        SqlException fault = Objects.requireNonNull(here.get(id));
        byState.putIfAbsent(fault.state().code(), fault);
      });
    }
    return Objects.requireNonNull(everywhere).values().stream()
        .flatMap(byState -> byState.values().stream())
        .toList();
  }

  @Override
  public @Nullable Object call(@Nullable Object[] arguments) {
    if (Headings.isTrigger(routine) || Headings.isEventTrigger(routine)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "trigger functions can only be called as triggers");
    }
    return language.<@Nullable Object>call(
        body,
        mode,
        frame -> {
          enter(frame, arguments);
          Datum returned = new Interpreter(frame, null).run();
          if (returns != Program.Returns.VALUE) {
            return outputs.isEmpty() ? "" : outputs(frame);
          }
          Datum value = required(returned, "function");
          frame.phase = "while casting return value to function's return type";
          return result(value, frame);
        });
  }

  @Override
  public void rows(@Nullable Object[] arguments, Consumer<@Nullable Object> sink) {
    var _ =
        language.<@Nullable Datum>call(
            body,
            mode,
            frame -> {
              enter(frame, arguments);
              return new Interpreter(frame, new Rows(frame, sink)).run();
            });
  }

  /// Runs a trigger function, and returns its row.
  @Override
  public @Nullable RecordValue fire(TriggerCall call) {
    return language.<@Nullable RecordValue>call(
        body,
        mode,
        frame -> {
          TriggerVariables.define(call, frame);
          Datum returned = required(new Interpreter(frame, null).run(), "trigger procedure");
          if (returned.value() == null || !call.trigger().forEachRow()) {
            return null;
          }
          frame.phase = "during function exit";
          if (call.trigger().time() == Trigger.Time.AFTER) {
            return null;
          }
          SqlType row = call.site().rowType();
          requireRow(
              returned,
              row,
              "returned row structure does not match the structure of the triggering table");
          return (RecordValue) frame.convert(returned, row);
        });
  }

  @Override
  public void fireForEvent(String event, String tag) {
    var _ =
        language.<@Nullable Datum>call(
            body,
            mode,
            frame -> {
              enterEvent(frame, event, tag);
              return new Interpreter(frame, null).run();
            });
  }

  /// The function has no parameters, so TG_EVENT and TG_TAG have the first slots.
  private static void enterEvent(Frame frame, String event, String tag) {
    frame.define(0, Datum.ofText(event));
    frame.define(1, Datum.ofText(tag));
  }

  private void enter(Frame frame, @Nullable Object[] arguments) {
    int input = 0;
    List<SqlType> types = instance.parameterTypes();
    for (int slot = 0; slot < types.size(); slot++) {
      boolean given = routine.parameters().get(slot).mode().isInput();
      frame.define(slot, new Datum(given ? arguments[input++] : null, types.get(slot)));
    }
    if (Headings.isPolymorphic(routine)) {
      frame.define(types.size(), new Datum(null, instance.result()));
    }
  }

  private static Datum required(@Nullable Datum returned, String what) {
    if (returned == null) {
      throw new SqlException(
          new SqlState("2F005"), "control reached end of " + what + " without RETURN");
    }
    return returned;
  }

  private @Nullable Object outputs(Frame frame) {
    if (outputs.size() == 1 && routine.kind() != RoutineDescriptor.Kind.PROCEDURE) {
      return frame.get(outputs.getFirst()).value();
    }
    List<@Nullable Object> values = new ArrayList<>();
    outputs.forEach(slot -> values.add(frame.get(slot).value()));
    return new RecordValue(Each.map(outputs, slot -> asField(frame.get(slot).type())), values);
  }

  /// The fields of a result do not have the collation of the call.
  private static SqlType asField(SqlType type) {
    return type.user() == null ? type.withCollation(null) : type;
  }

  private @Nullable Object result(Datum value, Frame frame) {
    if (value.value() != null && instance.result().kind() == TypeKind.RECORD) {
      requireRow(
          value, instance.result(), "returned record type does not match expected record type");
    }
    return frame.convert(value, instance.result());
  }

  private static void requireRow(Datum value, SqlType wanted, String message) {
    if (!(value.value() instanceof RecordValue record)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "cannot return non-composite value from function returning composite type");
    }
    RowType row = wanted.row();
    if (row != null && !value.type().equals(wanted)) {
      requireSame(record.types(), row.types(), message);
    }
  }

  private static void requireSame(List<SqlType> given, List<SqlType> wanted, String message) {
    if (given.size() != wanted.size()) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          message,
          "Number of returned columns (%d) does not match expected column count (%d)."
              .formatted(given.size(), wanted.size()),
          null);
    }
    for (int i = 0; i < given.size(); i++) {
      if (!given
          .get(i)
          .base()
          .withCollation(null)
          .sameKind(wanted.get(i).base().withCollation(null))) {
        throw new SqlException(
            SqlState.DATATYPE_MISMATCH,
            message,
            "Returned type %s does not match expected type %s in column %d."
                .formatted(given.get(i).displayName(), wanted.get(i).displayName(), i + 1),
            null);
      }
    }
  }

  private final class Rows implements Results {
    private final Frame frame;
    private final Consumer<@Nullable Object> sink;
    private SqlType queried = SqlType.RECORD;

    Rows(Frame frame, Consumer<@Nullable Object> sink) {
      this.frame = frame;
      this.sink = sink;
    }

    @Override
    public void next(@Nullable Datum value) {
      RowType row = instance.result().row();
      if (value != null && value.value() == null && row != null) {
        sink.accept(new RecordValue(row.types(), Collections.nCopies(row.types().size(), null)));
      } else {
        sink.accept(value == null ? outputs(frame) : result(value, frame));
      }
    }

    @Override
    public void requireColumns(List<Column> columns) {
      SqlType result = instance.result();
      RowType row = result.row();
      if (row != null || result.kind() != TypeKind.RECORD) {
        requireSame(
            Each.map(columns, Column::type),
            row != null ? row.types() : List.of(result),
            "structure of query does not match function result type");
      }
      queried =
          result.kind() == TypeKind.RECORD
              ? Statements.rowType(columns)
              : columns.getFirst().type();
    }

    @Override
    public void row(@Nullable Object[] row) {
      Datum value =
          instance.result().kind() == TypeKind.RECORD
              ? Datum.row(queried, Arrays.asList(row))
              : new Datum(row[0], queried);
      sink.accept(frame.convert(value, instance.result()));
    }
  }
}
