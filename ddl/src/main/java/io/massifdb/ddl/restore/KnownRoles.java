package io.massifdb.ddl.restore;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.privilege.Privilege;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Leaves in a descriptor only the roles that the restoring cluster has. The user takes the place of
 * a missing owner, and what was granted to a missing role is dropped.
 */
final class KnownRoles {
  private final Selection selection;
  private final IdMap ids;
  private final CatalogSnapshot target;
  private final SortedSet<String> missing = new TreeSet<>();

  KnownRoles(Selection selection, IdMap ids, CatalogSnapshot target) {
    this.selection = selection;
    this.ids = ids;
    this.target = target;
  }

  /** The names of the roles that were taken out so far. */
  SortedSet<String> missing() {
    return missing;
  }

  Descriptor within(Descriptor descriptor) {
    return switch (descriptor) {
      case DatabaseDescriptor it ->
          it.withOwner(owner(it.owner()))
              .withPrivileges(grants(it.privileges()))
              .withInstallations(it.installations().withOwners(this::owner))
              .withPublications(
                  Each.map(it.publications(), each -> each.withOwner(owner(each.owner()))))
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
                      .withSecurity(it.properties().security().keepingRoles(this::isKnown)));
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

  private String owner(String name) {
    String user = selection.request().user();
    if (name.equals(user) || target.role(name).isPresent()) {
      return name;
    }
    missing.add(name);
    return user;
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
    if (roleId == Privilege.PUBLIC
        || roleId == Privilege.REVOKED_FROM_OWNER
        || (ids.exists(roleId) && target.role(ids.id(roleId)).isPresent())) {
      return true;
    }
    selection.source().role(roleId).ifPresent(it -> missing.add(it.name()));
    return false;
  }
}
