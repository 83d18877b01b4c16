package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Removes from descriptors the roles that the restoring cluster lacks. The restoring user replaces
/// a missing owner unless [StandInRoles] forbids it, and grants to a missing role are dropped.
final class KnownRoles {
  private final Selection selection;
  private final IdMap ids;
  private final CatalogSnapshot target;
  private final SortedSet<String> missing = new TreeSet<>();
  private final SortedSet<String> widened = new TreeSet<>();

  /// Maps each missing owner of stored code to the role that owns its objects instead.
  private final Map<String, String> standIns = new TreeMap<>();

  KnownRoles(Selection selection, IdMap ids, CatalogSnapshot target) {
    this.selection = selection;
    this.ids = ids;
    this.target = target;
  }

  /// Returns the target catalog with the stand-in roles. Call it before [#within].
  CatalogSnapshot addStandIns() {
    CatalogSnapshot catalog = target;
    for (String owner : StandInRoles.needed(selection, this::isMatched, target)) {
      RoleDescriptor old = selection.source().role(owner).orElse(null);
      if (old == null) {
        standIns.put(owner, owner); // a trusted user without a role
      } else if (ids.isRenumbered(old.id())) {
        RoleDescriptor role = StandInRoles.of(owner, ids.id(old.id()), catalog);
        catalog = catalog.with(role);
        standIns.put(owner, role.name());
      } else if (!old.isBootstrap()) {
        throw new SqlException(SqlState.UNDEFINED_OBJECT, "role \"" + owner + "\" does not exist")
            .withHint("Run the restore again.");
      }
    }
    return catalog;
  }

  /// Returns a warning for each role that was removed so far, and for each policy that it widened.
  List<String> remarks() {
    Stream<String> roles =
        missing.stream()
            .map(role ->
                "role \"%s\" %s: its privileges and policies are left out, and \"%s\" owns its objects"
                    .formatted(
                        role,
                        target.role(role).isEmpty() ? "does not exist" : "is not the backup's role",
                        replacementOwner(role)));
    return Stream.concat(roles, widened.stream()).toList();
  }

  private String replacementOwner(String role) {
    return standIns.getOrDefault(role, selection.request().user());
  }

  /// Replaces a missing owner by the bootstrap role, because its id in the backup may belong to
  /// another role here.
  private long ownerId(long id) {
    boolean hasStandIn =
        selection.source().role(id).filter(it -> standIns.containsKey(it.name())).isPresent();
    return isKnown(id) || hasStandIn ? id : RoleDescriptor.BOOTSTRAP_ID;
  }

  /// Changes only the owners and grants of a database's installations or of a schema's collations.
  Descriptor withinParts(Descriptor descriptor) {
    return switch (descriptor) {
      case DatabaseDescriptor it ->
          it.withInstallations(
              it.installations()
                  .withOwners(this::owner)
                  .withOwnerIds(this::ownerId)
                  .withGrants(this::grants));
      case SchemaDescriptor it ->
          it.withCollations(
              Each.map(it.collations(), each -> each.withOwner(ownerId(each.ownerId()))));
      default -> descriptor;
    };
  }

  Descriptor within(Descriptor descriptor) {
    return switch (withinParts(descriptor)) {
      case DatabaseDescriptor it ->
          it.withOwner(owner(it.owner()))
              .withPrivileges(grants(it.privileges()))
              .withPublications(
                  Each.map(it.publications(), each -> each.withOwner(owner(each.owner()))))
              .withEventTriggers(
                  Each.map(it.eventTriggers(), each -> each.withOwner(owner(each.owner()))))
              .withLanguages(it.languages().map(this::grants))
              .withDefaultPrivileges(
                  it.defaultPrivileges().stream()
                      .filter(defaults -> isKnown(defaults.roleId()))
                      .map(defaults -> defaults.withPrivileges(grants(defaults.privileges())))
                      .toList());
      case SchemaDescriptor it ->
          it.withOwner(owner(it.owner())).withPrivileges(grants(it.privileges()));
      case TableDescriptor it ->
          it.withOwner(owner(it.owner()))
              .withProperties(
                  it.properties()
                      .withPrivileges(grants(it.properties().privileges()))
                      .withSecurity(security(it)));
      case SequenceDescriptor it ->
          it.withOwner(owner(it.owner())).withPrivileges(grants(it.privileges()));
      case RoutineDescriptor it ->
          it.withOwner(owner(it.owner())).withPrivileges(grants(it.privileges()));
      case TypeDescriptor it ->
          it.with(it.name(), it.schemaId(), it.type(), owner(it.owner()))
              .withPrivileges(grants(it.privileges()));
      case RoleDescriptor _, ClusterDescriptor _ -> descriptor;
    };
  }

  /// The members of a missing role can no longer be told from other users, so what restricted them
  /// restricts everybody.
  private RowSecurity security(TableDescriptor table) {
    RowSecurity security = table.properties().security();
    for (Policy policy : table.properties().security().policies()) {
      if (!policy.permissive() && !Each.all(policy.roleIds(), this::isKnown)) {
        security = security.with(policy.withRoles(List.of(Privilege.PUBLIC)));
        widened.add(
            "restrictive policy \"%s\" of %s now applies to PUBLIC: one of its roles is missing"
                .formatted(policy.name(), Selection.describe(table, selection.source())));
      }
    }
    return security.keepingRoles(this::isKnown);
  }

  /// Refuses to use an existing type or routine in place of the backup's if another role owns it.
  /// That role's code would run in the restored triggers and policies, and it could drop restored
  /// columns by CASCADE.
  void requireTrustedOwner(Relation old, Relation present) {
    RoleDescriptor owner = present.owner().role(target).orElse(null);
    if (owner != null
        && !owner.superuser()
        && present.id() != old.id()
        && matched(old.owner()).filter(owner.name()::equals).isEmpty()
        && !StandInRoles.standsInFor(owner, old.owner().name(selection.source()))) {
      throw new SqlException(
              present instanceof RoutineDescriptor
                  ? SqlState.DUPLICATE_FUNCTION
                  : SqlState.DUPLICATE_OBJECT,
              "%s \"%s\" already exists with another owner, \"%s\""
                  .formatted(present.kindName(), present.name(), owner.name()))
          .withHint(
              "Review it and give it to its former owner, or restore into another database WITH"
                  + " into_db.");
    }
  }

  private boolean isMatched(long roleId) {
    return ids.exists(roleId) && target.role(ids.id(roleId)).isPresent();
  }

  /// The name that an owner of the backup has in this cluster.
  private Optional<String> matched(Owner old) {
    String name = old.name(selection.source());
    RoleDescriptor role = old.role(selection.source()).orElse(null);
    if (role != null && isMatched(role.id())) {
      return target.role(ids.id(role.id())).map(RoleDescriptor::name);
    }
    // A trusted user may have no role in the backup, or none here.
    boolean trusted =
        target.role(name).isPresent() ? role == null : name.equals(selection.request().user());
    return trusted ? Optional.of(name) : Optional.empty();
  }

  private Owner owner(Owner old) {
    String name = old.name(selection.source());
    Optional<String> matched = matched(old);
    if (matched.isEmpty() && selection.request().fromHistory()) {
      if (old.role(selection.source()).isEmpty()) {
        return old; // a trusted user without a role
      }
      if (target.role(selection.request().user()).filter(it -> !it.superuser()).isPresent()) {
        throw new SqlException(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "must be superuser to restore objects of the dropped role \"" + name + "\"");
      }
    }
    if (matched.isEmpty()) {
      missing.add(name);
    }
    return Owner.named(matched.orElseGet(() -> replacementOwner(name)));
  }

  private List<Privilege> grants(List<Privilege> privileges) {
    List<Privilege> kept = List.of();
    for (Privilege it : privileges) {
      if (isKnown(it.roleId())) {
        long grantor = isKnown(it.grantorId()) ? it.grantorId() : Privilege.PUBLIC;
        kept =
            Privilege.with(
                kept,
                new Privilege(it.roleId(), it.name(), it.columnId(), it.grantable(), grantor));
      }
    }
    return kept;
  }

  private boolean isKnown(long roleId) {
    if (roleId == Privilege.PUBLIC || roleId == Privilege.REVOKED_FROM_OWNER || isMatched(roleId)) {
      return true;
    }
    selection.source().role(roleId).ifPresent(it -> missing.add(it.name()));
    return false;
  }
}
