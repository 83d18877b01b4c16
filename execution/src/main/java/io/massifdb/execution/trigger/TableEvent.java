package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The statement triggers and transition tables for one kind of change to one table. All parts and
/// cascades of a statement share them, so the triggers fire once.
final class TableEvent implements AutoCloseable {
  final long tableId;
  final Trigger.Event event;
  private final List<ActiveTrigger> statementTriggers = new ArrayList<>();
  private @Nullable TransitionRows oldRows;
  private @Nullable TransitionRows newRows;
  boolean begun;

  long kept;

  /// The number of row trigger calls that precede the AFTER STATEMENT triggers.
  long dueAt;

  TableEvent(long tableId, Trigger.Event event) {
    this.tableId = tableId;
    this.event = event;
  }

  void add(ActiveTrigger armed, Workspace workspace) {
    Trigger trigger = armed.site.trigger();
    if (!trigger.forEachRow()
        && statementTriggers.stream().noneMatch(it -> it.site.trigger().oid() == trigger.oid())) {
      statementTriggers.add(armed);
    }
    List<SqlType> types = Objects.requireNonNull(armed.site.rowType().row()).types();
    if (oldRows == null && !trigger.oldTable().isEmpty()) {
      oldRows = new TransitionRows(types, workspace);
    }
    if (newRows == null && !trigger.newTable().isEmpty()) {
      newRows = new TransitionRows(types, workspace);
    }
  }

  boolean keepsRows() {
    return oldRows != null || newRows != null;
  }

  void keep(@Nullable RecordValue oldRow, @Nullable RecordValue newRow) {
    kept++;
    if (oldRows != null && oldRow != null) {
      oldRows.add(oldRow);
    }
    if (newRows != null && newRow != null) {
      newRows.add(newRow);
    }
  }

  /// Returns the transition tables that the trigger declares.
  List<TriggerCall.TransitionTable> tables(Trigger trigger) {
    List<TriggerCall.TransitionTable> tables = new ArrayList<>(2);
    if (oldRows != null && !trigger.oldTable().isEmpty()) {
      tables.add(new TriggerCall.TransitionTable(trigger.oldTable(), oldRows.all()));
    }
    if (newRows != null && !trigger.newTable().isEmpty()) {
      tables.add(new TriggerCall.TransitionTable(trigger.newTable(), newRows.all()));
    }
    return tables;
  }

  void begin(TriggerSession session) {
    if (!begun) {
      begun = true;
      fire(Trigger.Time.BEFORE, session);
    }
  }

  void fire(Trigger.Time time, TriggerSession session) {
    for (ActiveTrigger armed : statementTriggers) {
      if (armed.is(time, false) && armed.holds(null, null)) {
        var _ = session.call(new TriggerCall(armed.site, null, null, tables(armed.site.trigger())));
      }
    }
  }

  @Override
  public void close() {
    try (var _ = oldRows;
        var _ = newRows) {
      oldRows = null;
      newRows = null;
    }
  }

  /// The old or the new rows of a transition table, in bounded memory.
  static final class TransitionRows implements AutoCloseable {
    private static final int RECENT_MAX = 64;

    private final RowSpool spool;
    private final BatchBuilder recent;

    TransitionRows(List<SqlType> types, Workspace workspace) {
      spool = new RowSpool(types, workspace);
      recent = new BatchBuilder(types);
    }

    void add(RecordValue row) {
      recent.appendDatums(row.values().toArray());
      if (recent.size() >= RECENT_MAX) {
        spool.append(recent.take());
      }
    }

    /// Those added so far.
    RowSpool all() {
      if (recent.size() > 0) {
        spool.append(recent.take());
      }
      return spool;
    }

    @Override
    public void close() {
      spool.close();
    }
  }
}
