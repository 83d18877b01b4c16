package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs work as the role that a [RunAs] names. Restricted work (PostgreSQL's security-restricted
/// operation) may leave nothing in the session that would run or be read later. This holds even if
/// the owner is the current role, because the session may later switch to a more privileged one.
public record OwnerWork(SessionContext session, DeferredReferences deferredReferences) {
  public <T extends @Nullable Object> T get(RunAs role, Supplier<T> work) {
    return switch (role) {
      case RunAs.Caller _ -> work.get();
      case RunAs.InPlaceOfCaller(Owner owner) -> {
        Rights caller = session.user().rights();
        yield restrictedAs(
            owner,
            () -> {
              if (!owner.name(caller.catalog()).equals(caller.user())) {
                session.settings().set("row_security", "off", /* local= */ false);
              }
              return work.get();
            });
      }
      case RunAs.OwningRole it when it.restricted() -> maintaining(it, work);
      case RunAs.OwningRole it -> session.user().as(it.role(), work);
    };
  }

  /// A role with MAINTAIN could make the owner's routines call its own by choosing the search path,
  /// so they get the safe one of PostgreSQL 17.
  private <T extends @Nullable Object> T maintaining(RunAs.OwningRole owner, Supplier<T> work) {
    Rights caller = session.user().rights();
    boolean byGrant =
        !caller.owns(owner.role()) && Each.any(owner.maintained(), caller::isMaintainer);
    return restrictedAs(
        owner.role(),
        () -> {
          if (byGrant) {
            session.settings().set("search_path", "pg_catalog, pg_temp", /* local= */ false);
          }
          return work.get();
        });
  }

  private <T extends @Nullable Object> T restrictedAs(Owner owner, Supplier<T> work) {
    long deferred = deferredReferences.triggers().added();
    Runnable restoreSettings = session.settings().restorer();
    T result;
    try {
      result = session.user().restrictedAs(owner, work);
    } finally {
      restoreSettings.run();
    }
    if (deferredReferences.triggers().added() != deferred) {
      throw refused("fire deferred trigger");
    }
    return result;
  }

  /// Refuses DDL within restricted work that creates or changes a temporary object.
  public static void requireNoTemporary(CatalogSnapshot before, CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() instanceof Relation it
          && CatalogNames.isTemporary(after.schema(it.schemaId()).orElseThrow().name())) {
        throw refused("create temporary table");
      }
    }
  }

  public static SqlException refused(String what) {
    return new SqlException(
        SqlState.INSUFFICIENT_PRIVILEGE,
        "cannot " + what + " within security-restricted operation");
  }
}
