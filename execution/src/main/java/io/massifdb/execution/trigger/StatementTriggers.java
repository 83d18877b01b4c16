package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.spill.Workspace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The statement triggers of a statement and the AFTER triggers that it has queued, including those
/// of foreign key actions.
///
/// A statement with several kinds of change to a table (ON CONFLICT, MERGE) fires the BEFORE
/// STATEMENT triggers in the order INSERT, UPDATE, DELETE before the first row, and the AFTER
/// STATEMENT triggers in the reverse order after the last.
public final class StatementTriggers implements AutoCloseable {
  /// The name prefix of PostgreSQL's foreign key triggers. It matters because triggers fire in name
  /// order.
  private static final String FOREIGN_KEY_TRIGGERS = "RI_ConstraintTrigger_a";

  private final TriggerSession session;
  private final List<TableEvent> events = new ArrayList<>();

  /// The events whose rows are written, by [TableEvent#dueAt].
  private final Deque<TableEvent> ended = new ArrayDeque<>();

  private @Nullable CallQueue queue;

  /// Copies of the calls that [#fireBeforeActions] has still to make.
  private @Nullable CallQueue early;

  /// The early calls among the first `firedEarly` calls of the queue have been made already.
  private long firedEarly;

  /// By oid, whether an early trigger was deferred when it was due. It is remembered so that SET
  /// CONSTRAINTS in a trigger cannot make a call happen twice or never.
  private final Map<Long, Boolean> passedOver = new HashMap<>();

  public StatementTriggers(TriggerSession session) {
    this.session = session;
  }

  TableEvent event(long tableId, Trigger.Event event) {
    for (TableEvent known : events) {
      if (known.tableId == tableId && known.event == event) {
        return known;
      }
    }
    events.add(new TableEvent(tableId, event));
    return events.getLast();
  }

  private List<TableEvent> eventsOf(long tableId) {
    return events.stream()
        .filter(it -> it.tableId == tableId)
        .sorted(Comparator.comparing(it -> it.event))
        .toList();
  }

  /// Counts the rows kept for triggers. Keeping a row cannot be undone.
  public long rowsKept() {
    return (queue == null ? 0 : queue.size()) + events.stream().mapToLong(it -> it.kept).sum();
  }

  /// Returns an action that undoes a part of the statement, so that its BEFORE STATEMENT triggers
  /// fire again.
  public Runnable restorer() {
    List<TableEvent> begun = events.stream().filter(it -> it.begun).toList();
    return () -> events.forEach(it -> it.begun = begun.contains(it));
  }

  void begin(long tableId) {
    eventsOf(tableId).forEach(it -> it.begin(session));
  }

  void add(TriggerCall call, Workspace workspace) {
    if (queue == null) {
      queue = new CallQueue(workspace);
    }
    queue.add(call);
    if (isEarly(call)) {
      if (early == null) {
        early = new CallQueue(workspace);
      }
      early.add(call);
    }
  }

  private static boolean isEarly(TriggerCall call) {
    Trigger trigger = call.trigger();
    return call.oldRow() != null && trigger.name().compareTo(FOREIGN_KEY_TRIGGERS) < 0;
  }

  /// Fires the row triggers whose names put them before the actions of foreign keys, so that they
  /// still see the referencing rows.
  public void fireBeforeActions(Predicate<Trigger> isDeferred) {
    try (CallQueue calls = early) {
      if (calls != null && queue != null) {
        early = null;
        firedEarly = queue.size();
        calls.forEach((call, _) -> {
          if (!passedOver.computeIfAbsent(
              call.trigger().oid(), _ -> isDeferred.test(call.trigger()))) {
            make(call);
          }
        });
      }
    }
  }

  void end(long tableId) {
    for (TableEvent event : eventsOf(tableId).reversed()) {
      event.dueAt = queue == null ? 0 : queue.size();
      ended.remove(event);
      ended.add(event);
    }
  }

  /// Fires the AFTER triggers, once the statement and its cascades have written all rows.
  ///
  /// @param isDeferred which of the constraint triggers go to `deferred` instead
  public void fire(Predicate<Trigger> isDeferred, DeferredTriggers deferred) {
    CallQueue calls = queue;
    if (calls != null) {
      calls.forEach((call, number) -> {
        fireStatementTriggers(number);
        if (number < firedEarly
            && isEarly(call)
            && !passedOver.getOrDefault(call.trigger().oid(), false)) {
          return;
        }
        if (isDeferred.test(call.trigger())) {
          deferred.add(call, calls.workspace());
        } else {
          make(call);
        }
      });
    }
    fireStatementTriggers(Long.MAX_VALUE);
  }

  private void make(TriggerCall call) {
    TriggerSite site = call.site();
    TableEvent event = event(site.table().tableId(), site.event());
    var _ =
        session.call(
            new TriggerCall(site, call.oldRow(), call.newRow(), event.tables(site.trigger())));
  }

  private void fireStatementTriggers(long rowCalls) {
    while (!ended.isEmpty() && ended.getFirst().dueAt <= rowCalls) {
      ended.removeFirst().fire(Trigger.Time.AFTER, session);
    }
  }

  @Override
  public void close() {
    try (var _ = queue;
        var _ = early) {
      events.forEach(TableEvent::close);
    }
  }
}
