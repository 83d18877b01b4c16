package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.largeobject.StoredLargeObjects;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Applies role DDL to large objects, which are stored outside the catalog.
public record LargeObjectOwners(History history, KvTransaction kv) {
  /// @param context the state before the statement
  public void follow(Statement statement, DdlContext context, CatalogSnapshot after) {
    if (statement instanceof Ddl.Owned owned) {
      dropOrReassign(owned, context);
      return;
    }
    CatalogSnapshot before = context.catalog();
    for (DescriptorChange change : after.changesSince(before)) {
      String oldName = change.before() instanceof RoleDescriptor it ? it.name() : null;
      String newName = change.after() instanceof RoleDescriptor it ? it.name() : null;
      if (newName != null && !newName.equals(oldName)) {
        takeName(oldName, newName, before, after);
      } else if (oldName != null && newName == null) {
        requireNone(oldName, before);
      }
    }
  }

  private void dropOrReassign(Ddl.Owned statement, DdlContext context) {
    List<String> owners = Each.map(statement.roles(), context::roleName);
    SqlIdentifier newOwner = statement.newOwner();
    StoredLargeObjects objects = new StoredLargeObjects(kv.open(), context.databaseId());
    find(context.databaseId(), it -> owners.contains(it.owner(context.catalog())))
        .forEach((oid, entry) -> {
          if (newOwner == null) {
            objects.remove(oid, entry.length());
          } else {
            context.requireMember(context.roleName(newOwner));
            objects.put(oid, owned(entry, context.roleName(newOwner), context.catalog()));
          }
        });
  }

  /// Updates the entries that store an owner by name when a role is created or renamed. Entries
  /// with the role's old name stay the role's. Entries with its new name were left by a former role
  /// and become ownerless, unless the name is that of a trusted user whose tables the role also
  /// inherits.
  private void takeName(
      @Nullable String oldName, String newName, CatalogSnapshot before, CatalogSnapshot after) {
    for (DatabaseDescriptor database : before.databases()) {
      Map<Long, LargeObjectEntry> named =
          find(
              database.id(),
              it -> it.ownerName().equals(oldName) || it.ownerName().equals(newName));
      boolean inherits =
          !named.isEmpty()
              && before.relations().stream().anyMatch(it -> it.owner().isNamed(newName));
      StoredLargeObjects objects = new StoredLargeObjects(kv.open(), database.id());
      named.forEach((oid, entry) ->
          objects.put(
              oid,
              inherits || entry.ownerName().equals(oldName)
                  ? owned(entry, newName, after)
                  : entry.withOwner(0)));
    }
  }

  private void requireNone(String role, CatalogSnapshot catalog) {
    for (DatabaseDescriptor database : catalog.databases()) {
      if (!find(database.id(), it -> it.owner(catalog).equals(role)).isEmpty()) {
        throw new SqlException(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "role \"" + role + "\" cannot be dropped because some objects depend on it")
            .withDetail("owner of large objects in database " + database.name());
      }
    }
  }

  private LargeObjectEntry owned(LargeObjectEntry entry, String role, CatalogSnapshot catalog) {
    return LargeObjectEntry.of(entry.length(), role, catalog);
  }

  /// A transaction without writes reads through a separate snapshot, so that writes to other roles'
  /// objects do not make it fail.
  private Map<Long, LargeObjectEntry> find(long databaseId, Predicate<LargeObjectEntry> wanted) {
    Transaction own = kv.open();
    own.beginStatement();
    Transaction snapshot = own.hasWrites() ? null : history.readAt(own.readTimestamp());
    Map<Long, LargeObjectEntry> found = new TreeMap<>();
    try {
      new StoredLargeObjects(snapshot == null ? own : snapshot, databaseId)
          .forEach((oid, entry) -> {
            if (wanted.test(entry)) {
              found.put(oid, entry);
            }
          });
    } finally {
      if (snapshot != null) {
        snapshot.rollback();
      }
    }
    return found;
  }
}
