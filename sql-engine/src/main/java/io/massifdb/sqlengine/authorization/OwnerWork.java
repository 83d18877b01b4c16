package io.massifdb.sqlengine.authorization;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.function.Supplier;

/**
 * Runs maintenance that evaluates what a table's owner has defined, such as the query of a
 * materialized view or the expression of an index. The owner's routines must not get the rights of
 * whoever maintains the table: they run in the owner's name, and may leave nothing in the session
 * that would run or be read later. PostgreSQL calls that a security-restricted operation.
 */
public record OwnerWork(SessionContext session, SessionTransaction transaction) {
  public void run(TableDescriptor table, Runnable work) {
    var _ =
        get(
            table,
            () -> {
              work.run();
              return table;
            });
  }

  public <T> T get(TableDescriptor table, Supplier<T> work) {
    CatalogSnapshot before = transaction.catalog();
    // An owner without a role was trusted with everything.
    if (table.owner().equals(session.user().current()) || before.role(table.owner()).isEmpty()) {
      return work.get();
    }
    long deferred = transaction.deferredReferences().triggers().added();
    Runnable restoreSettings = session.settings().restorer();
    T result;
    try {
      result = session.user().restrictedAs(table.owner(), work);
    } finally {
      restoreSettings.run();
    }
    if (transaction.deferredReferences().triggers().added() != deferred) {
      throw refused("fire deferred trigger");
    }
    if (definesTemporary(before, transaction.catalog())) {
      throw refused("create temporary objects");
    }
    return result;
  }

  private static boolean definesTemporary(CatalogSnapshot before, CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() instanceof Relation it
          && CatalogNames.isTemporary(after.schema(it.schemaId()).orElseThrow().name())) {
        return true;
      }
    }
    return false;
  }

  public static SqlException refused(String what) {
    return new SqlException(
        SqlState.INSUFFICIENT_PRIVILEGE,
        "cannot " + what + " within security-restricted operation");
  }
}
