package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.grant.GrantChains;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.ddl.grant.OwnerGrants;
import io.massifdb.ddl.role.Owners;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.largeobject.StoredLargeObjects;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.txnlayer.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Applies role DDL, GRANT and REVOKE to large objects, which are stored outside the catalog.
public record LargeObjectOwners(History history, KvTransaction kv) {
  /// @param context the state before the statement
  public SchemaChange follow(Statement statement, DdlContext context, SchemaChange change) {
    if (statement instanceof Ddl.Grant grant && grant.objectKind().equals("large object")) {
      return grant(grant, context, change);
    }
    if (statement instanceof Ddl.Owned owned) {
      dropOrReassign(owned, context);
    } else {
      followRoles(context.catalog(), change.catalog());
    }
    return change;
  }

  private SchemaChange grant(Ddl.Grant grant, DdlContext context, SchemaChange computed) {
    StoredLargeObjects objects = new StoredLargeObjects(kv.open(), context.databaseId());
    CatalogSnapshot catalog = context.catalog();
    SchemaChange change = computed;
    for (SqlIdentifier name : grant.objects()) {
      long oid = Long.parseLong(name.getSimple());
      LargeObjectEntry entry =
          objects.existing(oid).keepingRoles(id -> catalog.role(id).isPresent());
      Grants.OfLargeObject granted =
          Grants.onLargeObject(
              grant,
              oid,
              Owner.named(entry.owner(catalog)),
              entry.privileges(),
              context,
              Authorizer.grantAuthority(context.rights()));
      if (!granted.privileges().isEmpty()
          && !context.values().isActive(FormatFeature.LARGE_OBJECT_GRANTS)) {
        throw SqlException.notFinalized("a privilege on a large object");
      }
      objects.put(oid, entry.withPrivileges(granted.privileges()));
      change = change.then(new SchemaChange(change.catalog(), List.copyOf(granted.notices())));
    }
    return change;
  }

  private void followRoles(CatalogSnapshot before, CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(before)) {
      String oldName = change.before() instanceof RoleDescriptor it ? it.name() : null;
      String newName = change.after() instanceof RoleDescriptor it ? it.name() : null;
      if (newName != null && !newName.equals(oldName)) {
        takeName(oldName, newName, before, after);
      } else if (oldName != null && newName == null) {
        requireNone(before.role(oldName).orElseThrow(), before);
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
            objects.put(
                oid, OwnerGrants.handedOver(entry, context.roleName(newOwner), context.catalog()));
          }
        });
    if (newOwner == null) {
      owners.forEach(it -> revokeAll(context.role(it), context));
    }
  }

  private void revokeAll(RoleDescriptor role, DdlContext context) {
    GrantChains chains = new GrantChains(context.rights(), Owner.NOBODY);
    StoredLargeObjects objects = new StoredLargeObjects(kv.open(), context.databaseId());
    for (long oid :
        find(context.databaseId(), it -> Owners.mentions(it.privileges(), role)).keySet()) {
      // The statement may have changed or removed the object already.
      LargeObjectEntry entry = objects.entry(oid);
      if (entry != null) {
        objects.put(oid, entry.withPrivileges(Owners.without(entry.privileges(), role, chains)));
      }
    }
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
                  ? entry.withOwner(newName, after)
                  : entry.withOwner(0)));
    }
  }

  private void requireNone(RoleDescriptor role, CatalogSnapshot catalog) {
    for (DatabaseDescriptor database : catalog.databases()) {
      Predicate<LargeObjectEntry> isOwned = it -> it.owner(catalog).equals(role.name());
      Collection<LargeObjectEntry> used =
          find(database.id(), isOwned.or(it -> Owners.mentions(it.privileges(), role))).values();
      if (!used.isEmpty()) {
        throw Owners.stillNeeded(role)
            .withDetail(
                "%d %s in database %s"
                    .formatted(
                        used.size(), used.size() == 1 ? "object" : "objects", database.name()));
      }
    }
  }

  /// A transaction without writes reads through a separate snapshot, so that writes to other roles'
  /// objects do not make it fail.
  private Map<Long, LargeObjectEntry> find(long databaseId, Predicate<LargeObjectEntry> wanted) {
    Transaction own = kv.open();
    own.statements().begin();
    Transaction snapshot = own.writes().exist() ? null : history.readAt(own.readTimestamp());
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
