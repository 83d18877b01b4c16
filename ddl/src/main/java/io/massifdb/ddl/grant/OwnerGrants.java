package io.massifdb.ddl.grant;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Moves grants when an object's owner changes: the new owner replaces the old one as grantee and
/// as grantor, as in PostgreSQL. Otherwise the old owner would keep what it was once granted.
public final class OwnerGrants {
  private OwnerGrants() {}

  /// Adjusts the privileges of all objects whose owner a DDL statement has changed.
  public static CatalogSnapshot handedOver(CatalogSnapshot before, CatalogSnapshot after) {
    CatalogSnapshot result = after;
    for (DescriptorChange each : after.changesSince(before)) {
      Descriptor old = each.before();
      Descriptor now = each.after();
      if (old != null
          && now != null
          && !owner(old).equals(owner(now))
          && !owner(old).byId(before).equals(owner(now).byId(after))) {
        Set<Long> owners = new HashSet<>();
        owner(old).role(before).ifPresent(it -> owners.add(it.id()));
        RoleDescriptor newOwner = owner(now).role(after).orElse(null);
        if (newOwner != null) {
          owners.add(newOwner.id());
        }
        result =
            result.with(
                new DescriptorChange(now, changed(now, held -> moved(held, owners, newOwner))));
      }
    }
    return result;
  }

  /// Gives a large object to another owner.
  public static LargeObjectEntry handedOver(
      LargeObjectEntry entry, String owner, CatalogSnapshot catalog) {
    if (entry.owner(catalog).equals(owner)) {
      return entry;
    }
    Set<Long> owners = new HashSet<>();
    catalog.role(entry.owner(catalog)).ifPresent(it -> owners.add(it.id()));
    catalog.role(owner).ifPresent(it -> owners.add(it.id()));
    return entry
        .withOwner(owner, catalog)
        .withPrivileges(moved(entry.privileges(), owners, catalog.role(owner).orElse(null)));
  }

  /// @param owners the ids of the former and the new owner
  private static List<Privilege> moved(
      List<Privilege> held, Set<Long> owners, @Nullable RoleDescriptor newOwner) {
    List<Privilege> moved = List.of();
    List<Privilege> regained = new ArrayList<>();
    for (Privilege it : held) {
      long grantor = owners.contains(it.grantorId()) ? Privilege.PUBLIC : it.grantorId();
      long grantee = it.roleId();
      if (owners.contains(grantee)) {
        if (newOwner == null) {
          continue;
        }
        if (grantor == Privilege.PUBLIC && it.columnId() == 0) {
          regained.add(Privilege.revokedFromOwner(it.name()));
          if (!it.grantable()) {
            continue; // ownership covers it
          }
        }
        grantee = newOwner.id();
      }
      moved =
          Privilege.with(
              moved, new Privilege(grantee, it.name(), it.columnId(), it.grantable(), grantor));
    }
    return Each.filter(moved, it -> !regained.contains(it));
  }

  private static Owner owner(Descriptor object) {
    return switch (object) {
      case Relation it -> it.owner();
      case SchemaDescriptor it -> it.owner();
      case DatabaseDescriptor it -> it.owner();
      case RoleDescriptor _, ClusterDescriptor _ -> Owner.NOBODY;
    };
  }

  private static Descriptor changed(Descriptor object, UnaryOperator<List<Privilege>> change) {
    return switch (object) {
      case TableDescriptor it ->
          it.withProperties(
              it.properties().withPrivileges(change.apply(it.properties().privileges())));
      case SequenceDescriptor it -> it.withPrivileges(change.apply(it.privileges()));
      case RoutineDescriptor it -> it.withPrivileges(change.apply(it.privileges()));
      case TypeDescriptor it -> it.withPrivileges(change.apply(it.privileges()));
      case SchemaDescriptor it -> it.withPrivileges(change.apply(it.privileges()));
      case DatabaseDescriptor it -> it.withPrivileges(change.apply(it.privileges()));
      case RoleDescriptor _, ClusterDescriptor _ -> object;
    };
  }
}
