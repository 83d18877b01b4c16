package io.massifdb.ddl.extension;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Dependencies;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Drops extensions and text search objects. RESTRICT lists their dependents in an error, and
/// CASCADE drops those too.
public final class ExtensionDrops {
  private ExtensionDrops() {}

  static SchemaChange without(Extension extension, boolean cascade, DdlContext given) {
    String name = "extension " + extension.sqlName();
    DdlContext context = given;
    for (InstalledExtension other : given.database().installations().extensions()) {
      if (other.extension().required().contains(extension)) {
        if (!cascade) {
          throw Dependents.refusal(
              name, List.of("extension " + other.extension().sqlName() + " depends on " + name));
        }
        context = context.with(without(other.extension(), true, context).catalog());
      }
    }
    context = context.with(DefinedTypes.drop(extension, cascade, context));
    context = withoutDependents(it -> it.extension() == extension, name, cascade, context);
    return Extensions.store(context.database().installations().without(extension), context);
  }

  /// Orders what one statement drops, so that an extension goes before one that it requires.
  static <T> List<T> dependentsFirst(List<T> dropped, Function<T, @Nullable Extension> meaning) {
    Predicate<T> requiresNone =
        it -> {
          Extension extension = meaning.apply(it);
          return extension == null || extension.required().isEmpty();
        };
    return dropped.stream().sorted(Comparator.comparing(requiresNone::test)).toList();
  }

  static SchemaChange without(SearchObject object, boolean cascade, DdlContext given) {
    DdlContext context =
        withoutDependents(
            new Referenced.OfSearchObject(object.oid())::equals,
            object.description(),
            cascade,
            given);
    return Extensions.store(context.database().installations().without(object), context);
  }

  private static DdlContext withoutDependents(
      Predicate<Referenced> dropped, String name, boolean cascade, DdlContext given) {
    Installations installed = given.database().installations();
    List<SearchObject> searching =
        Each.filter(
            installed.searchObjects(),
            it -> Each.any(DependencyGraph.referencedBy(it, installed), dropped));
    List<Relation> relations =
        given.catalog().relations().stream()
            .filter(it -> it.databaseId() == given.databaseId())
            .toList();
    if (!cascade) {
      DependencyGraph graph = new DependencyGraph(given.catalog());
      List<String> lines =
          Stream.concat(
                  relations.stream()
                      .flatMap(it -> graph.dependents(it, dropped).stream())
                      .map(Dependents::describe),
                  searching.stream().map(SearchObject::description))
              .distinct()
              .map(it -> it + " depends on " + name)
              .toList();
      if (!lines.isEmpty()) {
        throw Dependents.refusal(name, lines);
      }
      return given;
    }
    DdlContext context = given;
    for (SearchObject each : searching) {
      context = context.with(without(each, true, context).catalog());
    }
    for (Relation relation : relations) {
      context = context.with(Dependencies.withoutPartsOf(relation.id(), dropped, context));
    }
    return context;
  }

  /// Drops the extensions and text search objects in a schema that is about to be dropped.
  public static CatalogSnapshot withoutThoseIn(
      SchemaDescriptor schema, boolean cascade, DdlContext given) {
    Installations all = new CatalogExtensions(given.catalog(), schema.databaseId()).installations();
    DdlContext context = given;
    for (SearchObject each : all.searchObjects()) {
      if (each.schemaId() == schema.id()) {
        requireCascade(cascade, each.description(), schema);
        context = context.with(without(each, true, context).catalog());
      }
    }
    for (InstalledExtension each : all.extensions()) {
      if (each.schemaId() == schema.id()) {
        requireCascade(
            cascade || each.extension().isPermanent(),
            "extension " + each.extension().sqlName(),
            schema);
        context = context.with(without(each.extension(), true, context).catalog());
      }
    }
    return context.catalog();
  }

  private static void requireCascade(boolean cascade, String member, SchemaDescriptor schema) {
    if (!cascade) {
      throw Dependents.refusal(
          "schema " + schema.name(), List.of(member + " depends on schema " + schema.name()));
    }
  }

  /// Implements DROP OWNED for text search objects.
  public static CatalogSnapshot withoutOwner(
      RoleDescriptor owner, boolean cascade, DdlContext given) {
    DdlContext context = given;
    // Configurations go first, since they may use the owner's dictionaries.
    for (SearchObject each :
        given.database().installations().searchObjects().stream()
            .sorted(Comparator.comparing(SearchObject::kind))
            .toList()) {
      if (each.owner().is(owner)) {
        context = context.with(without(each, cascade, context).catalog());
      }
    }
    return context.catalog();
  }

  /// Implements DROP OWNED for extensions. The role's own objects that use them must be dropped
  /// first.
  public static CatalogSnapshot withoutExtensionsOf(
      long roleId, boolean cascade, DdlContext given) {
    DdlContext context = given;
    for (InstalledExtension each :
        dependentsFirst(
            given.database().installations().extensions(), InstalledExtension::extension)) {
      if (each.ownerId() == roleId) {
        context = context.with(without(each.extension(), cascade, context).catalog());
      }
    }
    return context.catalog();
  }
}
