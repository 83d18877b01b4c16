package io.massifdb.execution.reference;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.reference.KeyEvents.Kind;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.execution.trigger.TriggerSession;
import io.massifdb.execution.trigger.WriteTriggers;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.WriteDuties;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the foreign key events that a statement's caller must check: referenced keys that were
/// removed, and references whose parent row may still be written. It also holds the triggers that
/// have yet to fire. Large numbers of events stay on disk until [#close].
public final class ReferenceEvents implements AutoCloseable {
  private static final Comparator<KeyEvents> ORDER =
      Comparator.comparing((KeyEvents events) -> events.kind().removes())
          .thenComparingLong(KeyEvents::keyOid)
          .thenComparing(KeyEvents::kind);

  private final List<KeyEvents> groups = new ArrayList<>();
  private final Set<Long> checkedAtEnd = new TreeSet<>();

  /// The events of each part of a statement with data-modifying CTEs, by the part's position.
  private final SortedMap<Integer, ReferenceEvents> parts = new TreeMap<>();

  private @Nullable ReferenceEvents currentPart;
  private boolean notesWritten;
  private final TriggerSession session;
  private final long writesBefore;
  private @Nullable StatementTriggers triggers;
  private boolean borrowsTriggers;

  /// For a statement that fires no trigger, or for events that were taken from one.
  public ReferenceEvents() {
    this(TriggerSession.NONE);
  }

  public ReferenceEvents(TriggerSession session) {
    this.session = session;
    this.writesBefore = session.writes();
  }

  /// For a nested statement, such as a cascade, whose triggers fire with those of the enclosing
  /// statement.
  public ReferenceEvents(TriggerSession session, StatementTriggers ofWhole) {
    this(session);
    this.triggers = ofWhole;
    this.borrowsTriggers = true;
  }

  /// Whether a statement that began after this one may have written to the table.
  public boolean wasWrittenMeanwhile(long tableId) {
    return session.lastWriteTo(tableId) > writesBefore;
  }

  /// Tells enclosing statements of a partition that this one has reached only as it ran.
  public void willWrite(long tableId) {
    session.noteWrite(tableId, writesBefore);
  }

  public TriggerSession session() {
    return session;
  }

  public StatementTriggers triggers() {
    if (triggers == null) {
      triggers = new StatementTriggers(session);
    }
    return triggers;
  }

  /// Arms the triggers of one operator that writes to the table.
  public WriteTriggers armTriggers(TableLayout table, WriteDuties duties, Workspace workspace) {
    return new WriteTriggers(table, duties, session, this::triggers, workspace);
  }

  public StatementTriggers takeTriggers() {
    StatementTriggers taken = triggers();
    triggers = null;
    return taken;
  }

  public void enterPart(int position) {
    currentPart = parts.computeIfAbsent(position, _ -> new ReferenceEvents());
  }

  /// From now on, also records new references as events, as a statement with parts does.
  public void noteWritten() {
    notesWritten = true;
  }

  public boolean notesWritten() {
    return notesWritten || currentPart != null;
  }

  /// Hands the events of the parts over to the caller, in the order of the parts.
  public List<ReferenceEvents> takeParts() {
    List<ReferenceEvents> taken = parts.isEmpty() ? List.of() : List.copyOf(parts.values());
    parts.clear();
    currentPart = null;
    return taken;
  }

  public boolean has(Kind kind) {
    return groups.stream().anyMatch(group -> group.kind() == kind);
  }

  /// Whether any keys that this foreign key references were removed.
  public boolean removesKeysOf(long keyOid) {
    return groups.stream().anyMatch(group -> group.keyOid() == keyOid && group.kind().removes());
  }

  /// Defers the check for missing keys of this table to the end of the statement, because the row
  /// may still be written or the reference removed.
  public void checkAtEnd(long tableId) {
    checkedAtEnd.add(tableId);
  }

  public boolean checksAtEnd(long tableId) {
    return checkedAtEnd.contains(tableId);
  }

  /// Returns the group for events of this kind, creating it if needed.
  public KeyEvents group(long keyOid, Kind kind, List<SqlType> types, Workspace workspace) {
    if (currentPart != null) {
      return currentPart.group(keyOid, kind, types, workspace);
    }
    KeyEvents group = find(keyOid, kind, types);
    if (group == null) {
      group = new KeyEvents(keyOid, kind, types, workspace);
      groups.add(group);
    }
    return group;
  }

  private @Nullable KeyEvents find(long keyOid, Kind kind, List<SqlType> types) {
    for (KeyEvents group : groups) {
      if (group.keyOid() == keyOid && group.kind() == kind && group.types().equals(types)) {
        return group;
      }
    }
    return null;
  }

  /// Adds the events and takes ownership of them.
  public void add(KeyEvents events) {
    KeyEvents group = find(events.keyOid(), events.kind(), events.types());
    if (group == null) {
      groups.add(events);
      return;
    }
    try (events) {
      group.addAll(events);
    }
  }

  /// Adds a copy of the events; the caller keeps ownership.
  public void addCopy(KeyEvents events) {
    group(events.keyOid(), events.kind(), events.types(), events.workspace()).addAll(events);
  }

  public void takeFrom(ReferenceEvents other) {
    while (!other.groups.isEmpty()) {
      KeyEvents events = other.groups.getFirst();
      other.remove(events);
      add(events);
    }
  }

  /// Returns the groups, references before removed keys, without transferring ownership.
  public List<KeyEvents> groups() {
    return groups.isEmpty() ? List.of() : groups.stream().sorted(ORDER).toList();
  }

  /// Returns the action that drops the keys which are added from now on.
  public Runnable restorer() {
    Map<KeyEvents, Long> sizes = groups.isEmpty() ? Map.of() : new IdentityHashMap<>();
    groups.forEach(group -> sizes.put(group, group.size()));
    return () -> {
      for (KeyEvents group : List.copyOf(groups)) {
        Long size = sizes.get(group);
        if (size == null) {
          remove(group);
          group.close();
        } else {
          group.truncate(size);
        }
      }
    };
  }

  public void remove(KeyEvents events) {
    groups.remove(events);
  }

  public boolean isEmpty() {
    return groups.isEmpty()
        && triggers == null
        && (parts.isEmpty() || Each.all(parts.values(), ReferenceEvents::isEmpty));
  }

  /// Forgets all events. The object can be used again.
  @Override
  public void close() {
    takeParts().forEach(ReferenceEvents::close);
    if (triggers != null && !borrowsTriggers) {
      takeTriggers().close();
    }
    while (!groups.isEmpty()) {
      groups.removeLast().close();
    }
  }
}
