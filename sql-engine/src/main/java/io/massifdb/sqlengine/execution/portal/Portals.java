package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.CursorPositions;
import io.massifdb.expression.collect.Each;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A session's portals, including cursors, by name. They close with their transaction, except
/// cursors WITH HOLD whose transaction committed. Confined to the session's thread.
public final class Portals implements CursorPositions {
  private final Map<String, Portal> open = new LinkedHashMap<>();

  /// The held cursors that existed at [#mark].
  private Set<Portal> older = Set.of();

  private Runnable useOfHeld = () -> {};

  /// The action runs before a cursor of an earlier transaction is read or closed, which no rollback
  /// undoes.
  public void onUseOfHeld(Runnable action) {
    useOfHeld = action;
  }

  /// Notes which cursors belong to earlier transactions.
  public void mark() {
    older =
        open.isEmpty()
            ? Set.of()
            : Set.copyOf(Each.filter(open.values(), portal -> portal.heldColumns() != null));
  }

  /// Closes all but the cursors of [#mark].
  public void closeSinceMark() {
    closeIf(portal -> !older.contains(portal));
  }

  public boolean hasOnlyHeldOrUnnamed() {
    return Each.all(
        open.entrySet(), it -> it.getKey().isEmpty() || it.getValue().heldColumns() != null);
  }

  public Map<String, Portal> all() {
    return Collections.unmodifiableMap(open);
  }

  public @Nullable Portal find(String name) {
    Portal portal = open.get(name);
    noteUse(portal);
    return portal;
  }

  private void noteUse(@Nullable Portal portal) {
    if (portal != null && !older.isEmpty() && older.contains(portal)) {
      useOfHeld.run();
    }
  }

  @Override
  public List<@Nullable Object> key(String cursor, long tableId, String tableName) {
    Portal portal = open.get(cursor);
    if (portal == null) {
      throw noCursor(cursor);
    }
    if (portal.heldColumns() != null) {
      throw invalid(cursor, "is held from a previous transaction");
    }
    CursorRows rows = portal.rows();
    if (rows == null || !rows.shape().hasKeyOf(tableId)) {
      throw invalid(cursor, "is not a simply updatable scan of table \"" + tableName + "\"");
    }
    List<@Nullable Object> key = rows.currentKey(tableId);
    if (key == null) {
      throw invalid(cursor, "is not positioned on a row");
    }
    return key;
  }

  private static SqlException invalid(String cursor, String why) {
    return new SqlException(new SqlState("24000"), "cursor \"" + cursor + "\" " + why);
  }

  /// Adds a portal, closing any that has the same name.
  public void put(String name, Portal portal) {
    close(name);
    open.put(name, portal);
  }

  public void close(String name) {
    noteUse(open.get(name));
    Portal portal = open.remove(name);
    if (portal != null) {
      portal.close();
    }
  }

  /// Closes all portals but held cursors, at the end of a transaction.
  public void closeUnheld() {
    closeIf(portal -> portal.heldColumns() == null);
  }

  private void closeIf(Predicate<Portal> ends) {
    for (Iterator<Portal> all = open.values().iterator(); all.hasNext(); ) {
      Portal portal = all.next();
      if (ends.test(portal)) {
        all.remove();
        portal.close();
      }
    }
  }

  /// Closes the cursors when a routine ends the transaction. The portal of the CALL itself stays
  /// open.
  public void closeCursors() {
    closeCursorsBut(Set.of());
  }

  /// Returns an action that closes the cursors opened after this call, for a rollback to this
  /// point. The portal of the statement that rolls back stays open.
  public Runnable closerOfNew() {
    Set<Portal> before = Set.copyOf(open.values());
    return () -> closeCursorsBut(before);
  }

  private void closeCursorsBut(Set<Portal> kept) {
    for (String name : List.copyOf(open.keySet())) {
      Portal portal = open.get(name);
      if (portal != null
          && portal.rows() != null
          && portal.heldColumns() == null
          && !kept.contains(portal)) {
        close(name);
      }
    }
  }

  public void closeAll() {
    open.values().forEach(this::noteUse);
    open.values().forEach(Portal::close);
    open.clear();
  }

  /// Resets the portals, because their statement was undone and will run again.
  public void rewind() {
    closeCursors();
    open.values().stream().filter(portal -> portal.heldColumns() == null).forEach(Portal::rewind);
  }

  /// Visits the WITH HOLD cursors whose rows must still be read before their transaction commits.
  public void forEachToHold(Consumer<Portal> reader) {
    for (Portal portal : open.values()) {
      if (portal.holds() && portal.heldColumns() == null) {
        reader.accept(portal);
      }
    }
  }

  public static SqlException noCursor(String name) {
    return new SqlException(SqlState.INVALID_CURSOR_NAME, "cursor \"" + name + "\" does not exist");
  }
}
