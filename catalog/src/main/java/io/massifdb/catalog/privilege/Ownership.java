package io.massifdb.catalog.privilege;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.expression.collect.Each;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Finds and replaces the [Owner]s in descriptors. A database's descriptor also holds the owners of
/// its publications, event triggers and text search objects.
public final class Ownership {
  private Ownership() {}

  /// Whether any object has an owner that passes the test. A temporary schema does not count,
  /// because it belongs to its session, whichever role made it.
  public static boolean any(CatalogSnapshot catalog, Predicate<Owner> test) {
    return objects(catalog)
        .filter(it -> !(it instanceof SchemaDescriptor schema && schema.isTemporary()))
        .flatMap(Ownership::owners)
        .anyMatch(test);
  }

  /// Replaces the owners of all objects.
  public static CatalogSnapshot replaced(CatalogSnapshot catalog, UnaryOperator<Owner> change) {
    return replaced(catalog, objects(catalog).toList(), change);
  }

  /// Replaces the owners of these objects, and raises the version of each that changes.
  public static CatalogSnapshot replaced(
      CatalogSnapshot catalog, List<? extends Descriptor> objects, UnaryOperator<Owner> change) {
    CatalogSnapshot result = catalog;
    for (Descriptor old : objects) {
      if (owners(old).anyMatch(it -> !change.apply(it).equals(it))) {
        result =
            result.with(
                new DescriptorChange(old, replaced(old, change).withVersion(old.version() + 1)));
      }
    }
    return result;
  }

  /// Replaces the owners in one descriptor, and keeps its version.
  public static Descriptor replaced(Descriptor object, UnaryOperator<Owner> change) {
    Descriptor changed =
        switch (object) {
          case Relation it -> it.ownedBy(change.apply(it.owner()));
          case SchemaDescriptor it -> it.withOwner(change.apply(it.owner()));
          case DatabaseDescriptor it ->
              it.withOwner(change.apply(it.owner()))
                  .withInstallations(it.installations().withOwners(change))
                  .withEventTriggers(
                      Each.map(
                          it.eventTriggers(), each -> each.withOwner(change.apply(each.owner()))))
                  .withPublications(
                      Each.map(
                          it.publications(), each -> each.withOwner(change.apply(each.owner()))));
          case RoleDescriptor _, ClusterDescriptor _ -> object;
        };
    return changed.withVersion(object.version());
  }

  private static Stream<Descriptor> objects(CatalogSnapshot catalog) {
    return Stream.of(catalog.databases(), catalog.schemas(), catalog.relations())
        .flatMap(Collection::stream);
  }

  private static Stream<Owner> owners(Descriptor object) {
    return switch (object) {
      case Relation it -> Stream.of(it.owner());
      case SchemaDescriptor it -> Stream.of(it.owner());
      case DatabaseDescriptor it ->
          Stream.of(
                  List.of(it.owner()),
                  Each.map(it.publications(), Publication::owner),
                  Each.map(it.eventTriggers(), EventTrigger::owner),
                  Each.map(it.installations().searchObjects(), SearchObject::owner))
              .flatMap(List::stream);
      case RoleDescriptor _, ClusterDescriptor _ -> Stream.empty();
    };
  }
}
