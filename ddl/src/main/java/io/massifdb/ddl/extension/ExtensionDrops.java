package io.massifdb.ddl.extension;

import io.massifdb.catalog.CatalogExtensions;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.extension.DefinedConfiguration;
import io.massifdb.catalog.extension.ExtensionUses;
import io.massifdb.catalog.extension.Installations;
import io.massifdb.catalog.extension.InstalledExtension;
import io.massifdb.catalog.extension.SearchObject;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Dependencies;
import io.massifdb.ddl.Dependents;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.ColumnChanges;
import io.massifdb.ddl.table.ExpressionColumns;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.extension.Extension;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Removes extensions and the objects of text search: RESTRICT names what needs them, CASCADE takes
/// it along.
public final class ExtensionDrops {
  private ExtensionDrops() {}

  private static List<Relation> objects(DdlContext context) {
    return context.catalog().relations().stream()
        .filter(it -> it.databaseId() == context.databaseId())
        .toList();
  }

  private static List<Definition> definitions(Predicate<Definition> test, DdlContext context) {
    return objects(context).stream()
        .flatMap(it -> Definition.of(it).stream())
        .filter(test)
        .toList();
  }

  static SchemaChange without(Extension extension, boolean cascade, DdlContext given) {
    String object = "extension " + extension.sqlName();
    List<Relation> users =
        objects(given).stream().filter(it -> ExtensionUses.uses(it, extension)).toList();
    List<SearchObject> searching =
        Each.filter(
            given.database().installations().searchObjects(),
            it -> ExtensionUses.uses(it, extension));
    if (!cascade && !(users.isEmpty() && searching.isEmpty())) {
      throw Dependents.refusal(
          object,
          Stream.concat(
                  users.stream().map(it -> it.kindName() + " " + it.name()),
                  searching.stream().map(SearchObject::description))
              .map(it -> it + " depends on " + object)
              .toList());
    }
    DdlContext context = given;
    for (SearchObject each : searching) {
      context = context.with(without(each, true, context).catalog());
    }
    for (Relation user : users) {
      context = context.with(withoutTyped(user.id(), extension, context));
    }
    context = withoutDefinitions(it -> ExtensionUses.uses(it, extension), context);
    return Extensions.store(context.database().installations().without(extension), context);
  }

  /// A table loses its columns and indexes of the extension; anything else goes as a whole.
  private static CatalogSnapshot withoutTyped(long id, Extension extension, DdlContext context) {
    Relation object = context.catalog().relation(id).orElse(null);
    if (object instanceof TableDescriptor table && table.kind() == TableDescriptor.Kind.TABLE) {
      ColumnDescriptor column =
          table.visibleColumns().stream()
              .filter(it -> ExtensionUses.uses(it.type(), extension))
              .findFirst()
              .orElse(null);
      if (column != null) {
        return withoutTyped(
            id,
            extension,
            context.with(ColumnChanges.withoutColumn(table, column.id(), context).catalog()));
      }
      TableDescriptor rest = table;
      for (IndexDescriptor index : ExtensionUses.indexes(table, extension)) {
        rest =
            ExpressionColumns.withoutUnused(rest.withoutIndex(index.id()))
                .withVersion(table.version() + 1);
      }
      return rest.equals(table) ? context.catalog() : context.catalog().with(rest);
    }
    if (object == null
        || (object instanceof TypeDescriptor type && !ExtensionUses.uses(type.type(), extension))) {
      return context.catalog();
    }
    return Dependencies.withoutRelation(object, true, context);
  }

  /// One by one, since removing one may remove or renumber others.
  private static DdlContext withoutDefinitions(Predicate<Definition> test, DdlContext given) {
    DdlContext context = given;
    for (int left = definitions(test, given).size(); left > 0; left--) {
      List<Definition> found = definitions(test, context);
      if (!found.isEmpty()) {
        context = context.with(Dependents.without(found.getFirst(), context));
      }
    }
    return context;
  }

  /// The configurations that have a dictionary go with it.
  static SchemaChange without(SearchObject object, boolean cascade, DdlContext given) {
    Predicate<Definition> test = it -> ExtensionUses.uses(it, object);
    List<SearchObject> configurations =
        Each.filter(
            given.database().installations().searchObjects(),
            each ->
                each instanceof DefinedConfiguration it
                    && it.configuration().uses(dictionary -> dictionary.oid() == object.oid()));
    List<String> users =
        new ArrayList<>(Dependents.lines(definitions(test, given), object.description()));
    configurations.forEach(
        it -> users.add(it.description() + " depends on " + object.description()));
    if (!cascade && !users.isEmpty()) {
      throw Dependents.refusal(object.description(), users);
    }
    DdlContext context = withoutDefinitions(test, given);
    for (SearchObject each : configurations) {
      context = context.with(without(each, true, context).catalog());
    }
    return Extensions.store(context.database().installations().without(object), context);
  }

  /// Before a schema is dropped.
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
        requireCascade(cascade, "extension " + each.extension().sqlName(), schema);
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

  /// DROP OWNED, or REASSIGN OWNED if there is an heir.
  public static CatalogSnapshot withoutOwner(
      String owner, @Nullable String heir, boolean cascade, DdlContext given) {
    DdlContext context = given;
    // Configurations first, since they may have the owner's dictionaries.
    for (SearchObject each :
        given.database().installations().searchObjects().stream()
            .sorted(Comparator.comparing(SearchObject::kind))
            .toList()) {
      if (each.owner().equals(owner)) {
        SchemaChange change =
            heir == null
                ? without(each, cascade, context)
                : Extensions.store(
                    context.database().installations().with(each.withOwner(heir)), context);
        context = context.with(change.catalog());
      }
    }
    return context.catalog();
  }
}
