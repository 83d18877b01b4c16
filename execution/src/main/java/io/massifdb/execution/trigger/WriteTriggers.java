package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.planner.plan.WriteDuties;
import io.massifdb.planner.plan.WriteDuties.PlannedTrigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The triggers of one operator that writes. Rows are table rows; functions get their visible
/// columns.
public final class WriteTriggers {
  private final TableLayout table;
  private final TriggerSession session;
  private final Supplier<StatementTriggers> statement;
  private final Workspace workspace;
  private final List<ActiveTrigger> armed = new ArrayList<>();
  private final List<Integer> visible = new ArrayList<>();
  private final List<SqlType> types;

  /// A table with heirs has one operator for the statement and another for its own rows, and only
  /// the first may fill the transition tables.
  private final boolean keepsRows;

  /// All operators of a statement are made before the first one runs.
  ///
  /// @param statement called only if a trigger is armed, so other statements need no such object
  public WriteTriggers(
      TableLayout table,
      WriteDuties duties,
      TriggerSession session,
      Supplier<StatementTriggers> statement,
      Workspace workspace) {
    this.table = table;
    this.session = session;
    this.statement = statement;
    this.workspace = workspace;
    for (PlannedTrigger planned : duties.triggers()) {
      if (planned.trigger().mode().firesIn(session.isReplica())) {
        Owner role = planned.trigger().time() == Trigger.Time.AFTER ? session.queuingRole() : null;
        armed.add(
            new ActiveTrigger(planned, table, duties.rowType(), role, workspace.evaluation()));
        statement.get().event(table.tableId(), planned.event()).add(armed.getLast(), workspace);
      }
    }
    for (int i = 0; !armed.isEmpty() && i < table.columns().size(); i++) {
      if (table.columns().get(i).state().isPublic() && !table.columns().get(i).hidden()) {
        visible.add(i);
      }
    }
    keepsRows = Each.any(armed, it -> it.site.trigger().hasTransitionTables());
    types = armed.isEmpty() ? List.of() : Objects.requireNonNull(duties.rowType().row()).types();
  }

  /// Called before the operator reads its input.
  public void begin() {
    if (!armed.isEmpty()) {
      statement.get().begin(table.tableId());
    }
  }

  /// Called after the operator's last row.
  public void end() {
    if (!armed.isEmpty()) {
      statement.get().end(table.tableId());
    }
  }

  /// Whether there is a BEFORE row trigger. It sees the earlier rows, so rows must then be written
  /// one by one.
  public boolean fireBeforeRows() {
    return !armed.isEmpty() && armed.stream().anyMatch(it -> it.is(Trigger.Time.BEFORE, true));
  }

  /// Fires the BEFORE or INSTEAD OF triggers of a row.
  ///
  /// @param row the new row, or the old one for a DELETE
  /// @return the row to continue with; null if a trigger skipped it
  public @Nullable Object @Nullable [] before(
      Trigger.Event event, @Nullable Object @Nullable [] oldRow, @Nullable Object[] row) {
    boolean deletes = event == Trigger.Event.DELETE;
    @Nullable Object[] present = row;
    for (ActiveTrigger each : armed) {
      Trigger trigger = each.site.trigger();
      if (each.site.event() == event
          && trigger.forEachRow()
          && trigger.time() != Trigger.Time.AFTER
          && each.holds(oldRow, present)) {
        workspace.evaluation().checkCancelled();
        RecordValue result =
            session.call(
                new TriggerCall(
                    each.site, record(oldRow), deletes ? null : record(present), List.of()));
        if (result == null) {
          return null;
        }
        present = deletes ? present : withValues(present, result);
      }
    }
    return present;
  }

  /// Queues the AFTER triggers of a row that was written.
  public void after(
      Trigger.Event event,
      @Nullable Object @Nullable [] oldRow,
      @Nullable Object @Nullable [] newRow) {
    if (armed.isEmpty()) {
      return;
    }
    TableEvent all = statement.get().event(table.tableId(), event);
    if (keepsRows && all.keepsRows()) {
      all.keep(record(oldRow), record(newRow));
    }
    for (ActiveTrigger each : armed) {
      if (each.site.event() == event
          && each.is(Trigger.Time.AFTER, true)
          && each.holds(oldRow, newRow)) {
        statement
            .get()
            .add(new TriggerCall(each.site, record(oldRow), record(newRow), List.of()), workspace);
      }
    }
  }

  private @Nullable RecordValue record(@Nullable Object @Nullable [] row) {
    if (row == null) {
      return null;
    }
    List<@Nullable Object> values = new ArrayList<>(visible.size());
    for (int ordinal : visible) {
      values.add(row[ordinal]);
    }
    return new RecordValue(types, values);
  }

  private @Nullable Object[] withValues(@Nullable Object[] row, RecordValue result) {
    if (result.types().size() != types.size()) {
      throw mismatch(
          "Number of returned columns (%d) does not match expected column count (%d)."
              .formatted(result.types().size(), types.size()));
    }
    @Nullable Object[] changed = row.clone();
    for (int i = 0; i < types.size(); i++) {
      SqlType given = result.types().get(i);
      SqlType wanted = types.get(i);
      Object value = result.values().get(i);
      if (value != null && !given.sameKind(wanted)) {
        throw mismatch(
            "Returned type %s does not match expected type %s in column %d."
                .formatted(given.displayName(), wanted.displayName(), i + 1));
      }
      if (table.columns().get(visible.get(i)).virtual()) {
        continue; // Triggers see NULL in a virtual generated column, whatever an earlier one sets.
      }
      changed[visible.get(i)] =
          given.equals(wanted)
              ? value
              : Casts.cast(value, given, wanted, false, workspace.evaluation());
    }
    return changed;
  }

  private static SqlException mismatch(String detail) {
    return new SqlException(
            SqlState.DATATYPE_MISMATCH,
            "returned row structure does not match the structure of the triggering table")
        .withDetail(detail);
  }
}
