package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.nested.Bindings;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Names;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The variables and the current position of one call.
final class Frame {
  final PlPgSql language;
  final Body body;
  final PlEnvironment runtime;
  final @Nullable Frame caller;

  /// Transition tables.
  final Map<String, RowSpool> rows = new HashMap<>(0);

  final Map<String, StoredRows> relations = new HashMap<>(0);

  /// The running line. Null between statements, when [#phase] describes the position.
  Command.@Nullable Line line;

  String phase = "";
  long rowCount;
  boolean isTrigger;

  /// The text of the SQL statement that is running.
  @Nullable String statement;

  /// The error that the innermost running handler has caught.
  @Nullable SqlException handled;

  private final SessionMemory.Values values;
  private final SqlType[] declared;

  /// The current types: as declared, except that a record has the type of its value.
  private final SqlType[] types;

  private final List<SqlType> typeList;
  private final @Nullable Bindings[] bindings;
  private @Nullable EvaluationContext evaluation;
  private @Nullable SqlException described;

  Frame(PlPgSql language, Body body, @Nullable Frame caller) {
    this.language = language;
    this.body = body;
    this.runtime = body.runtime;
    this.caller = caller;
    int slots = body.program.variables().size();
    this.values = runtime.cursors().memory().values(slots);
    this.declared = new SqlType[slots];
    this.types = new SqlType[slots];
    Arrays.fill(declared, SqlType.TEXT);
    Arrays.fill(types, SqlType.TEXT);

    this.typeList = Arrays.asList(types);
    this.bindings = new Bindings[body.program.sqlCount()];
    define(body.program.found(), new Datum(false, SqlType.BOOLEAN));
  }

  /// Returns a context whose parameters are a live view of the variables.
  EvaluationContext evaluation() {
    if (evaluation == null) {
      evaluation = runtime.executor().evaluation(values);
    }
    return evaluation;
  }

  /// Refreshes the transaction time, since a new transaction may have begun.
  void renewTime() {
    evaluation = null;
    var _ = evaluation().transactionMicros();
  }

  Variable variable(int slot) {
    return body.program.variables().get(slot);
  }

  /// Releases the variables' memory when the call ends.
  void release() {
    values.close();
  }

  // ---- values

  void define(int slot, Datum datum) {
    values.set(slot, datum.value());
    declared[slot] = datum.type();
    types[slot] = datum.described().type();
  }

  /// As [#define], for a variable that keeps its type.
  void set(int slot, Object value) {
    values.set(slot, value);
  }

  void setFound(boolean found) {
    values.set(body.program.found(), found);
  }

  SqlType declaredType(Place place) {
    return place.fields().isEmpty() ? declared[place.slot()] : get(place).type();
  }

  Datum get(int slot) {
    return new Datum(values.get(slot), types[slot]);
  }

  Datum get(Place place) {
    Datum datum = get(place.slot());
    for (String field : place.fields()) {
      datum = datum.field(fieldIndex(datum, field, place.slot()));
    }
    return datum;
  }

  @Nullable Object convert(Datum datum, SqlType type) {
    return runtime.conversions().convert(datum, type, evaluation());
  }

  void assign(Place place, Datum datum) {
    int slot = place.slot();
    if (place.fields().isEmpty()) {
      assign(slot, datum);
    } else {
      RecordValue changed = withField(get(slot), place.fields(), datum, slot);
      // A domain over a row checks all of it.
      values.set(slot, convert(new Datum(changed, types[slot].base()), types[slot]));
    }
  }

  void assign(int slot, Datum datum) {
    SqlType type = declared[slot];
    if (datum.value() == null && variable(slot).notNull()) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "null value cannot be assigned to variable \""
              + variable(slot).name()
              + "\" declared NOT NULL");
    }
    if (!isOpenRecord(type)) {
      values.set(slot, convert(datum, type));
    } else if (datum.value() == null || datum.value() instanceof RecordValue) {
      values.set(slot, datum.value());
      types[slot] = datum.type().kind() == TypeKind.RECORD ? datum.described().type() : types[slot];
    } else {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "cannot assign non-composite value to a record variable");
    }
  }

  /// Assigns a result row. Without a row, all targets become NULL and, as in PostgreSQL, the
  /// domains of a row variable's fields are not checked.
  void assignRow(List<Place> places, List<Column> columns, @Nullable List<@Nullable Object> row) {
    SqlType target = declared[places.getFirst().slot()];
    RowType fields = target.row();
    boolean whole =
        places.size() == 1
            && places.getFirst().fields().isEmpty()
            && target.kind() == TypeKind.RECORD;
    if (row != null) {
      assignRow(places, Datum.row(Statements.rowType(columns), row));
    } else if (whole) {
      SqlType type = fields == null ? Statements.rowType(columns) : target.base();
      int width = fields == null ? columns.size() : fields.fields().size();
      assign(places.getFirst().slot(), Datum.row(type, Collections.nCopies(width, null)));
    } else {
      places.forEach(place -> assign(place, Datum.ofText(null)));
    }
  }

  /// Assigns a row to one row variable, or field by field to the targets.
  void assignRow(List<Place> places, Datum row) {
    Place first = places.getFirst();
    if (places.size() == 1
        && first.fields().isEmpty()
        && declared[first.slot()].kind() == TypeKind.RECORD) {
      RowType type = declared[first.slot()].row();
      checkWidth(row, type == null ? -1 : type.fields().size());
      assign(first.slot(), row);
      return;
    }
    checkWidth(row, places.size());
    for (int i = 0; i < places.size(); i++) {
      assign(places.get(i), row.field(i));
    }
  }

  /// @param wanted -1 for any
  private void checkWidth(Datum row, int wanted) {
    if (wanted >= 0
        && row.value() instanceof RecordValue record
        && record.values().size() != wanted) {
      new ExtraChecks(runtime).unequalWidths();
    }
  }

  private RecordValue withField(Datum row, List<String> path, Datum value, int slot) {
    int index = fieldIndex(row, path.getFirst(), slot);
    List<SqlType> fieldTypes = Objects.requireNonNull(row.type().row()).types();
    List<@Nullable Object> fields = new ArrayList<>(fieldTypes.size());
    for (int i = 0; i < fieldTypes.size(); i++) {
      fields.add(row.field(i).value());
    }
    fields.set(
        index,
        path.size() == 1
            ? convert(value, fieldTypes.get(index))
            : withField(row.field(index), path.subList(1, path.size()), value, slot));
    return new RecordValue(fieldTypes, fields);
  }

  private int fieldIndex(Datum row, String field, int slot) {
    requireAssigned(slot);
    RowType type = row.type().row();
    int index = type == null ? -1 : type.indexOf(field);
    if (index < 0) {
      throw new SqlException(
          SqlState.UNDEFINED_COLUMN,
          "record \"" + variable(slot).name() + "\" has no field \"" + field + "\"");
    }
    return index;
  }

  private void requireAssigned(int slot) {
    if (isOpenRecord(types[slot])) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "record \"" + variable(slot).name() + "\" is not assigned yet",
          "The tuple structure of a not-yet-assigned record is indeterminate.",
          null);
    }
  }

  private static boolean isOpenRecord(SqlType type) {
    return type.kind() == TypeKind.RECORD && type.row() == null;
  }

  // ---- what SQL sees

  Bindings bindings(Sql sql) {
    Bindings known = bindings[sql.id()];
    if (known == null) {
      known = new Bindings(typeList, values, new VisibleVariables(sql.names(), true), rows);
      bindings[sql.id()] = known;
    }
    return known;
  }

  /// Returns the bindings for EXECUTE, which sees transition tables but no variables.
  Bindings bindings(Sql sql, List<Datum> using) {
    List<@Nullable Object> given = new ArrayList<>();
    using.forEach(it -> given.add(it.value()));
    return new Bindings(
        Each.map(using, it -> it.described().type()),
        given,
        rows.isEmpty() ? Variables.NONE : new VisibleVariables(sql.names(), false),
        rows);
  }

  @Nullable Place find(Sql sql, List<String> name) {
    Variables.Found found = bindings(sql).names().find(name);
    return found == null
        ? null
        : new Place(found.parameter(), name.subList(found.parts(), name.size()));
  }

  private final class VisibleVariables implements Variables {
    private final Names names;
    private final boolean variables;

    VisibleVariables(Names names, boolean variables) {
      this.names = names;
      this.variables = variables;
    }

    @Override
    public @Nullable Found find(List<String> name) {
      Found found =
          variables ? names.find(name, slot -> declared[slot].kind() == TypeKind.RECORD) : null;
      if (found != null
          && found.parts() < name.size()
          && body.program.precedence() != Precedence.COLUMN) {
        requireAssigned(found.parameter());
      }
      return found != null && isTrigger ? TriggerVariables.withSystemColumns(found, name) : found;
    }

    @Override
    public Precedence precedence() {
      return body.program.precedence();
    }

    @Override
    public @Nullable StoredRows relation(String name) {
      return relations.get(name);
    }
  }

  // ---- errors

  private String where() {
    Command.Line at = line;
    String place =
        at != null ? " line " + at.number() + (phase.isEmpty() ? " at " + at.kind() : "") : "";
    return "PL/pgSQL function " + body.name + place + (phase.isEmpty() ? "" : " " + phase);
  }

  /// Describes this call and its callers.
  String stack() {
    return where() + callers();
  }

  /// Describes the callers, with a line break before each line.
  String callers() {
    StringBuilder stack = new StringBuilder();
    for (Frame it = caller; it != null; it = it.caller) {
      if (it.statement != null) {
        stack.append('\n').append(quoted(it.statement));
      }
      stack.append('\n').append(it.where());
    }
    return stack.toString();
  }

  /// Runs an SQL statement, and adds it to the context of errors and of called routines.
  <T extends @Nullable Object> T running(String sql, Supplier<T> work) {
    statement = sql;
    try {
      return work.get();
    } catch (SqlException e) {
      // PostgreSQL shows an error that has a position with its query instead.
      throw e.position() > 0 ? e : withContext(e, quoted(sql));
    } finally {
      statement = null;
    }
  }

  private static String quoted(String sql) {
    return "SQL statement \"" + Redaction.withoutSecrets(sql) + "\"";
  }

  /// Adds this call's position to the error's context, at most once.
  SqlException describe(SqlException error) {
    if (!error.equals(described)) {
      described = withContext(error, where());
    }
    return Objects.requireNonNull(described);
  }

  /// Marks an error that a bare RAISE rethrows, so that its context is not extended.
  SqlException again(SqlException error) {
    described = error;
    return error;
  }

  /// Drops the error's position, which would refer to a text that the client did not send.
  private static SqlException withContext(SqlException error, String line) {
    String inner = error.context();
    return error.withPosition(0).withContext(inner == null ? line : inner + "\n" + line);
  }
}
