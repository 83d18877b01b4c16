package io.massifdb.catalog.descriptor;

import io.massifdb.expression.call.Extension;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A trigger of a table or a view.
///
/// @param oid in `pg_trigger`, and in `pg_constraint` for a constraint trigger
/// @param columnIds of UPDATE OF; empty for any column
/// @param conditionSql WHEN, as the query that [#conditionQuery] makes
/// @param oldTable the name of REFERENCING OLD TABLE; empty for none, and so `newTable`
/// @param constraint null unless it is a constraint trigger
/// @param byGrantee whether a role that did not own the table has created it
public record Trigger(
    long oid,
    String name,
    Time time,
    Set<Event> events,
    boolean forEachRow,
    List<Integer> columnIds,
    @Nullable String conditionSql,
    Action action,
    String oldTable,
    String newTable,
    @Nullable Constraint constraint,
    Mode mode,
    @Nullable String comment,
    boolean byGrantee) {

  /// Up to the first WHERE that is not in a quoted name.
  private static final Pattern CONDITION_HEAD =
      Pattern.compile("(?:\"[^\"]*\"|[^\"])*?\\snew\\s+WHERE\\s");

  public enum Time {
    BEFORE,
    AFTER,
    INSTEAD_OF;

    public String sql() {
      return name().replace('_', ' ');
    }
  }

  public enum Event {
    INSERT,
    UPDATE,
    DELETE,
    TRUNCATE
  }

  /// In which sessions it fires, by their `session_replication_role`.
  public enum Mode {
    ORIGIN,
    REPLICA,
    ALWAYS,
    DISABLED;

    public boolean firesIn(boolean replica) {
      return this == ALWAYS || this == (replica ? REPLICA : ORIGIN);
    }
  }

  /// The trigger functions that need no definition, with PostgreSQL's oids where these are fixed.
  public enum BuiltIn {
    SUPPRESS_REDUNDANT_UPDATES_TRIGGER(1291),
    TSVECTOR_UPDATE_TRIGGER(3752),
    TSVECTOR_UPDATE_TRIGGER_COLUMN(3753),
    MODDATETIME(9160);

    private final long oid;

    BuiltIn(long oid) {
      this.oid = oid;
    }

    /// Null for PostgreSQL's own.
    public @Nullable Extension extension() {
      return this == MODDATETIME ? Extension.MODDATETIME : null;
    }

    public String sqlName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The function that the trigger calls.
  ///
  /// @param functionId 0 for a built-in function
  public record Action(long functionId, @Nullable BuiltIn builtIn, List<String> arguments) {
    public Action {
      arguments = List.copyOf(arguments);
    }

    public boolean isOf(Extension extension) {
      return builtIn != null && builtIn.extension() == extension;
    }

    public long functionOid() {
      return builtIn == null ? functionId : builtIn.oid;
    }
  }

  /// @param referencedTableId the table of the FROM clause; 0 for none
  public record Constraint(ForeignKey.Timing timing, long referencedTableId) {}

  public boolean hasTransitionTables() {
    return !oldTable.isEmpty() || !newTable.isEmpty();
  }

  public Trigger {
    events = Collections.unmodifiableSet(EnumSet.copyOf(events));
    columnIds = List.copyOf(columnIds);
  }

  /// WHEN is kept as a query in which OLD and NEW are aliases of the table. So its columns are
  /// resolved, renamed and depended on as those of a view are.
  ///
  /// @param table its name in SQL
  public static String conditionQuery(String table, String condition) {
    return "SELECT FROM %1$s AS old, %1$s AS new WHERE %2$s".formatted(table, condition);
  }

  /// The condition in such a query, as it is stored or as it is printed.
  public static String conditionOf(String query) {
    Matcher head = CONDITION_HEAD.matcher(query);
    if (!head.lookingAt()) {
      throw new AssertionError("no query of a trigger: " + query);
    }
    return query.substring(head.end());
  }

  public ForeignKey.Timing timing() {
    return constraint == null ? ForeignKey.Timing.NOT_DEFERRABLE : constraint.timing();
  }

  public Trigger withName(String other) {
    return with(other, conditionSql, mode, comment);
  }

  public Trigger withCondition(@Nullable String other) {
    return with(name, other, mode, comment);
  }

  public Trigger withMode(Mode other) {
    return with(name, conditionSql, other, comment);
  }

  public Trigger withComment(@Nullable String other) {
    return with(name, conditionSql, mode, other);
  }

  private Trigger with(
      String newName, @Nullable String newCondition, Mode newMode, @Nullable String newComment) {
    return new Trigger(
        oid,
        newName,
        time,
        events,
        forEachRow,
        columnIds,
        newCondition,
        action,
        oldTable,
        newTable,
        constraint,
        newMode,
        newComment,
        byGrantee);
  }
}
