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
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The changes to foreign keys that only a statement's caller can judge: referenced keys that went,
/// and references whose row may still come. The triggers that are still to fire wait here too.
/// Large numbers of them are on disk until [#close].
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

  /// The events of a statement that is part of another, such as a cascade, and fires its triggers
  /// with those.
  public ReferenceEvents(TriggerSession session, StatementTriggers ofWhole) {
    this(session);
    this.triggers = ofWhole;
    this.borrowsTriggers = true;
  }

  /// Whether a statement that began after this one may have written to the table.
  public boolean wasWrittenMeanwhile(long tableId) {
    return session.lastWriteTo(tableId) > writesBefore;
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

  /// Hands the triggers over to the caller.
  public StatementTriggers takeTriggers() {
    StatementTriggers taken = triggers();
    triggers = null;
    return taken;
  }

  /// The events that follow belong to this part.
  public void enterPart(int position) {
    currentPart = parts.computeIfAbsent(position, _ -> new ReferenceEvents());
  }

  /// New references are events too from now on, as they are in a statement with parts.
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

  /// Whether keys that this foreign key references went.
  public boolean removesKeysOf(long keyOid) {
    return groups.stream().anyMatch(group -> group.keyOid() == keyOid && group.kind().removes());
  }

  /// A missing key of this table is no error until the statement ends: its row may come later, or
  /// the reference may go.
  public void checkAtEnd(long tableId) {
    checkedAtEnd.add(tableId);
  }

  public boolean checksAtEnd(long tableId) {
    return checkedAtEnd.contains(tableId);
  }

  /// The group to which such events are added.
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

  /// Takes the events over from their holder.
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

  /// Adds the same events, which stay with their holder.
  public void addCopy(KeyEvents events) {
    group(events.keyOid(), events.kind(), events.types(), events.workspace()).addAll(events);
  }

  /// Moves all events here.
  public void takeFrom(ReferenceEvents other) {
    while (!other.groups.isEmpty()) {
      KeyEvents events = other.groups.getFirst();
      other.remove(events);
      add(events);
    }
  }

  /// The groups, references before removed keys. They stay here.
  public List<KeyEvents> groups() {
    return groups.isEmpty() ? List.of() : groups.stream().sorted(ORDER).toList();
  }

  /// Hands a group over to the caller.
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
