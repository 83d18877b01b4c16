package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.EventTrigger.Event;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.event.DdlStep;
import io.massifdb.ddl.trigger.EventTags;
import io.massifdb.expression.call.DdlEvent;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlengine.execution.routine.SessionRoutines;
import io.massifdb.sqlengine.execution.routine.TriggerFunction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Fires the event triggers of one statement. They run as its user, nested in its transaction.
final class StatementEvents {
  /// The kinds of objects, as COMMENT and GRANT spell them, whose commands have no events.
  private static final Set<String> SHARED =
      Set.of("database", "role", "tablespace", EventTrigger.KIND);

  private final SessionContext session;
  private final TransactionSchema schema;
  private final SessionRoutines routines;
  private final String tag;
  private final boolean hasEvents;
  private final List<DdlStep> steps = new ArrayList<>();

  /// The triggers for the start, as the catalog had them once they had fired.
  private List<EventTrigger> started = List.of();

  /// The tables for which `table_rewrite` has fired in the running attempt; null outside of one.
  private @Nullable Set<Long> announced;

  StatementEvents(
      String tag,
      boolean hasEvents,
      SessionContext session,
      TransactionSchema schema,
      SessionRoutines routines) {
    this.tag = tag;
    this.hasEvents = hasEvents && EventTags.hasEvents(tag);
    this.session = session;
    this.schema = schema;
    this.routines = routines;
  }

  static String tagOf(Ddl statement, String sql) {
    return statement instanceof Ddl.CreateTableAs create
            && !create.materializedView()
            && !Lexer.tokens(sql).tokens().getFirst().is("create")
        ? "SELECT INTO"
        : statement.tag();
  }

  /// Whether the statement has events if its tag has. A split is no change of the catalog, and no
  /// trigger could undo it.
  static boolean concernsDatabase(Ddl statement) {
    return switch (statement) {
      case Ddl.Comment it -> !SHARED.contains(it.objectKind());
      case Ddl.Grant it -> !SHARED.contains(it.objectKind());
      case Ddl.Alter it -> !it.splits();
      default -> true;
    };
  }

  void start() {
    // Asking for the upcoming catalog takes no lease, so DDL without triggers begins as ever.
    if (!triggers(Event.DDL_COMMAND_START, schema::upcoming).isEmpty()) {
      fire(Event.DDL_COMMAND_START, new DdlEvent(List::of, null, null));
      started = triggers(Event.DDL_COMMAND_START, schema::catalog);
    }
  }

  /// Whether any trigger can fire for the statement.
  boolean areWatched() {
    return Each.any(List.of(Event.values()), it -> !triggers(it, schema::upcoming).isEmpty());
  }

  /// Runs one attempt of a step of the statement, and notes what it does to the catalog.
  void watch(Ddl step, Runnable attempt) {
    if (!hasEvents) {
      attempt.run();
      return;
    }
    CatalogSnapshot before = schema.catalog();
    if (steps.isEmpty() && !started.containsAll(triggers(Event.DDL_COMMAND_START, () -> before))) {
      throw new StaleCatalogException("an event trigger was created by another transaction");
    }
    announced = new HashSet<>();
    try {
      attempt.run();
    } finally {
      announced = null;
    }
    CatalogSnapshot after = schema.catalog();
    if (!all(after).isEmpty()) {
      String stepTag = steps.isEmpty() ? tag : step.tag();
      steps.add(new DdlStep(step, stepTag, context(before), context(after)));
    }
  }

  /// Describing objects reads whole system tables, which must not count as reads of the DDL.
  private SystemContext context(CatalogSnapshot catalog) {
    return new SystemContext(
        catalog.withVersion(catalog.version()),
        session.databaseId(),
        session.user().current(),
        session.searchPath().forDefinitions(),
        SystemState.empty());
  }

  /// Fires `table_rewrite` for the tables whose rows the change would write anew.
  ///
  /// @param lock runs before the first trigger
  /// @return whether a trigger has run, so that the change may be outdated
  boolean announceRewrites(Supplier<SchemaChange> change, Runnable lock) {
    Set<Long> done = announced;
    if (done == null
        || !tag.startsWith("ALTER ")
        || triggers(Event.TABLE_REWRITE, schema::catalog).isEmpty()) {
      return false;
    }
    Map<Long, Integer> reasons = rewrites(change.get());
    reasons.keySet().removeAll(done);
    done.addAll(reasons.keySet());
    reasons.forEach((table, reason) -> {
      lock.run();
      fire(Event.TABLE_REWRITE, new DdlEvent(List::of, null, new DdlEvent.Rewrite(table, reason)));
    });
    return !reasons.isEmpty();
  }

  private static Map<Long, Integer> rewrites(SchemaChange change) {
    Map<Long, Integer> reasons = new TreeMap<>();
    for (SchemaChange.Effect effect : change.effects()) {
      int byType = DdlEvent.Rewrite.FOR_TYPE;
      int byDefault = DdlEvent.Rewrite.FOR_DEFAULT;
      switch (effect) {
        case SchemaChange.NewValue it -> reasons.merge(it.tableId(), byType, (a, b) -> a | b);
        case SchemaChange.Rewrite it -> reasons.merge(it.old().id(), byType, (a, b) -> a | b);
        case SchemaChange.NewDefault it -> reasons.merge(it.tableId(), byDefault, (a, b) -> a | b);
        default -> {} // The other effects leave the rows as they are.
      }
    }
    reasons
        .keySet()
        .removeIf(id -> change.catalog().table(id).filter(it -> !it.isPartitioned()).isEmpty());
    return reasons;
  }

  void end() {
    if (steps.isEmpty()) {
      return;
    }
    Supplier<List<RecordValue>> commands =
        () -> steps.stream().flatMap(it -> it.commands().stream()).toList();
    if (!triggers(Event.SQL_DROP, schema::catalog).isEmpty()
        && Each.any(steps, DdlStep::dropsObjects)) {
      fire(
          Event.SQL_DROP,
          new DdlEvent(
              commands, () -> steps.stream().flatMap(it -> it.dropped().stream()).toList(), null));
    }
    fire(Event.DDL_COMMAND_END, new DdlEvent(commands, null, null));
  }

  private void fire(Event event, DdlEvent details) {
    for (EventTrigger trigger : triggers(event, schema::catalog)) {
      ScopedValue.where(DdlEvent.CURRENT, details)
          .run(() ->
              routines.<@Nullable Void>enter(
                  trigger.functionId(),
                  function -> {
                    ((TriggerFunction) function).fireForEvent(event.sql(), tag);
                    return null;
                  }));
    }
  }

  private List<EventTrigger> triggers(Event event, Supplier<CatalogSnapshot> catalog) {
    List<EventTrigger> all = hasEvents ? all(catalog.get()) : List.of();
    if (all.isEmpty() || !session.settings().get("event_triggers").equals("on")) {
      return List.of();
    }
    boolean replica = session.settings().get("session_replication_role").equals("replica");
    return Each.filter(all, it -> it.firesFor(event, tag, replica));
  }

  private List<EventTrigger> all(CatalogSnapshot catalog) {
    return catalog
        .database(session.databaseId())
        .map(DatabaseDescriptor::eventTriggers)
        .orElse(List.of());
  }
}
