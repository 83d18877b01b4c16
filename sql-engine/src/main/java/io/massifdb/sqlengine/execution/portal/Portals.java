package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.CursorPositions;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The portals of a session by name; cursors are portals too. They live as long as their
 * transaction, those WITH HOLD that it committed longer. Confined to the session's thread.
 */
public final class Portals implements CursorPositions {
  private final Map<String, Portal> open = new LinkedHashMap<>();

  /** A view for whoever shows them. */
  public Map<String, Portal> all() {
    return Collections.unmodifiableMap(open);
  }

  public @Nullable Portal find(String name) {
    return open.get(name);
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

  /** In place of one of the same name, if there is one. */
  public void put(String name, Portal portal) {
    close(name);
    open.put(name, portal);
  }

  public void close(String name) {
    Portal portal = open.remove(name);
    if (portal != null) {
      portal.close();
    }
  }

  /** At the end of the transaction. */
  public void closeUnheld() {
    for (Iterator<Portal> all = open.values().iterator(); all.hasNext(); ) {
      Portal portal = all.next();
      if (portal.heldColumns() == null) {
        all.remove();
        portal.close();
      }
    }
  }

  /** When a routine ends the transaction: the portal of the CALL itself goes on. */
  public void closeCursors() {
    for (String name : List.copyOf(open.keySet())) {
      Portal portal = open.get(name);
      if (portal != null && portal.rows() != null && portal.heldColumns() == null) {
        close(name);
      }
    }
  }

  public void closeAll() {
    open.values().forEach(Portal::close);
    open.clear();
  }

  /** As if none had run: their statement was undone and is run again. */
  public void rewind() {
    closeCursors();
    open.values().stream().filter(portal -> portal.heldColumns() == null).forEach(Portal::rewind);
  }

  /** Those WITH HOLD whose rows were not read yet, before their transaction commits. */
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
