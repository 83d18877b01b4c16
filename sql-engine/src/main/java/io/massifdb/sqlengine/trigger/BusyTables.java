package io.massifdb.sqlengine.trigger;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The tables that a session's unfinished statements write, or whose triggers are running. A routine
 * must not change their shape: the statement around it would go on writing the old one, and leave a
 * new index without entries. The same holds for the rows that deferred triggers wait with.
 */
final class BusyTables {
  private final List<Long> ids = new ArrayList<>();

  void enter(long tableId) {
    ids.add(tableId);
  }

  void leave() {
    ids.removeLast();
  }

  /**
   * @param pending the tables with deferred triggers
   * @throws SqlException 55006
   */
  void requireUnchanged(
      String command, CatalogSnapshot before, CatalogSnapshot after, Set<Long> pending) {
    ids.forEach(id ->
        require(id, command, before, after, "is being used by active queries in this session"));
    pending.forEach(id -> require(id, command, before, after, "has pending trigger events"));
  }

  private static void require(
      long id, String command, CatalogSnapshot before, CatalogSnapshot after, String reason) {
    TableDescriptor old = before.table(id).orElse(null);
    if (old != null && after.table(id).filter(it -> hasSameShape(old, it)).isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "cannot %s \"%s\" because it %s".formatted(command, old.name(), reason));
    }
  }

  private static boolean hasSameShape(TableDescriptor old, TableDescriptor changed) {
    return old.columns().equals(changed.columns())
        && old.allIndexes().equals(changed.allIndexes())
        && old.checks().equals(changed.checks())
        && old.foreignKeys().equals(changed.foreignKeys());
  }
}
