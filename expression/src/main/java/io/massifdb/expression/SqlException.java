package io.massifdb.expression;

import org.jspecify.annotations.Nullable;

/// An error that a statement answers with: its SQLSTATE, message, and the optional fields of
/// PostgreSQL's error report. Immutable; the `with` methods give copies. It carries no stack trace:
/// it is an answer to the client, not a fault of the program.
public final class SqlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// The object of the catalogue that the error is about; each part may be missing.
  public record Subject(
      @Nullable String schema,
      @Nullable String table,
      @Nullable String column,
      @Nullable String constraint,
      @Nullable String dataType) {
    static final Subject NONE = new Subject(null, null, null, null);

    // Not compact: other modules would not see the nullness of its parameters.
    public Subject(
        @Nullable String schema,
        @Nullable String table,
        @Nullable String column,
        @Nullable String constraint,
        @Nullable String dataType) {
      this.schema = schema;
      this.table = table;
      this.column = column;
      this.constraint = constraint;
      this.dataType = dataType;
    }

    public Subject(
        @Nullable String schema,
        @Nullable String table,
        @Nullable String column,
        @Nullable String constraint) {
      this(schema, table, column, constraint, null);
    }
  }

  private final transient SqlState state;
  private final transient @Nullable String detail;
  private final transient @Nullable String hint;
  private final transient int position;
  private final transient Subject subject;
  private final transient @Nullable String routine;
  private final transient @Nullable String context;
  private final transient @Nullable ShownValues shown;

  public SqlException(SqlState state, String message) {
    this(state, message, null, null, 0, Subject.NONE, null, null, null);
  }

  public SqlException(
      SqlState state, String message, @Nullable String detail, @Nullable String hint) {
    this(state, message, detail, hint, 0, Subject.NONE, null, null, null);
  }

  private SqlException(
      SqlState state,
      String message,
      @Nullable String detail,
      @Nullable String hint,
      int position,
      Subject subject,
      @Nullable String routine,
      @Nullable String context,
      @Nullable ShownValues shown) {
    super(message, null, false, false);
    this.state = state;
    this.detail = detail;
    this.hint = hint;
    this.position = position;
    this.subject = subject;
    this.routine = routine;
    this.context = context;
    this.shown = shown;
  }

  public SqlException withDetail(String text) {
    return new SqlException(
        state, message(), text, hint, position, subject, routine, context, shown);
  }

  public SqlException withHint(String text) {
    return new SqlException(
        state, message(), detail, text, position, subject, routine, context, shown);
  }

  /// Points at a place in the statement.
  ///
  /// @param character 1-based, counted in characters
  public SqlException withPosition(int character) {
    return new SqlException(
        state, message(), detail, hint, character, subject, routine, context, shown);
  }

  public SqlException withSubject(Subject about) {
    return new SqlException(
        state, message(), detail, hint, position, about, routine, context, shown);
  }

  /// Names the place in PostgreSQL's source that raises the error: drivers tell some errors of one
  /// SQLSTATE apart by it.
  public SqlException withRoutine(String name) {
    return new SqlException(
        state, message(), detail, hint, position, subject, name, context, shown);
  }

  public SqlException withContext(String text) {
    return new SqlException(
        state, message(), detail, hint, position, subject, routine, text, shown);
  }

  /// Declares the stored values that the detail shows, so that they can be kept from a role.
  public SqlException showing(ShownValues values) {
    return new SqlException(
        state, message(), detail, hint, position, subject, routine, context, values);
  }

  /// The error for a role that may not read the [#shown] values.
  public SqlException withoutValues() {
    return shown == null
        ? this
        : new SqlException(
            state, message(), shown.otherwise(), hint, position, subject, routine, context, null);
  }

  public @Nullable ShownValues shown() {
    return shown;
  }

  public SqlState state() {
    return state;
  }

  public String message() {
    String message = getMessage();
    return message == null ? "" : message;
  }

  public @Nullable String detail() {
    return detail;
  }

  public @Nullable String hint() {
    return hint;
  }

  /// 1-based position in the statement, or 0 for none.
  public int position() {
    return position;
  }

  public Subject subject() {
    return subject;
  }

  public @Nullable String routine() {
    return routine;
  }

  public @Nullable String context() {
    return context;
  }

  /// An error with the SQLSTATE 22023. Refuses what the nodes of the previous release would not
  /// understand.
  public static SqlException notFinalized(String subject) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        subject + " is not available until the upgrade is finalized",
        null,
        "When all nodes run this build, finalize the upgrade with: massif node finalize");
  }

  public static SqlException invalidParameter(String message) {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
  }
}
