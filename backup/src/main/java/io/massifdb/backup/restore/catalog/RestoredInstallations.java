package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The extensions and text search objects that restored tables bring into a database.
final class RestoredInstallations {
  private RestoredInstallations() {}

  /// Returns the database with only the extensions and text search objects that its given relations
  /// need.
  static DatabaseDescriptor usedBy(
      Collection<Relation> all, DatabaseDescriptor database, CatalogSnapshot source) {
    List<Relation> relations = all.stream().filter(it -> it.databaseId() == database.id()).toList();
    Installations installed = database.installations();
    Set<Referenced> needed = new DependencyGraph(source).referencedBy(relations);
    Predicate<SearchObject> isNeeded =
        object ->
            needed.contains(new Referenced.OfSearchObject(object.oid()))
                || Each.any(relations, it -> mayName(it, object));
    // Configurations come first, since they bring their dictionaries.
    for (SearchObject object :
        installed.searchObjects().stream()
            .sorted(Comparator.comparing(SearchObject::kind))
            .toList()) {
      if (isNeeded.test(object)) {
        needed.addAll(DependencyGraph.referencedBy(object, installed));
      }
    }
    List<SearchObject> objects = Each.filter(installed.searchObjects(), isNeeded);
    CatalogExtensions names = new CatalogExtensions(source, database.id());
    for (InstalledExtension each : installed.extensions()) {
      if (Each.any(
          names.definedTypes(each.extension()),
          type -> Each.any(relations, it -> it.id() == type.id()))) {
        needed.add(new Referenced.OfExtension(each.extension()));
      }
    }
    for (Referenced each : List.copyOf(needed)) {
      Extension extension = each.extension();
      if (extension != null) {
        extension.required().forEach(it -> needed.add(new Referenced.OfExtension(it)));
      }
    }
    List<InstalledExtension> extensions =
        Each.filter(
            installed.extensions(),
            each -> needed.stream().anyMatch(it -> it.extension() == each.extension()));
    return database.withInstallations(
        new Installations(extensions, objects, installed.coreGrants()));
  }

  /// The rows of a column of type `regconfig` may name any configuration.
  private static boolean mayName(Relation relation, SearchObject object) {
    return relation instanceof TableDescriptor table
        && Each.any(table.visibleColumns(), it -> holds(it.type(), object.kind().reference()));
  }

  private static boolean holds(SqlType type, TypeKind kind) {
    return type.kind() == kind || Each.any(TypeParts.of(type), it -> holds(it, kind));
  }

  /// Returns the ids of the schemas that hold the database's extensions and text search objects.
  static List<Long> schemas(DatabaseDescriptor database) {
    Installations all = database.installations();
    return Stream.concat(
            all.extensions().stream().map(InstalledExtension::schemaId),
            all.searchObjects().stream().map(SearchObject::schemaId))
        .toList();
  }

  /// Adds what is missing to the corresponding target database.
  ///
  /// @throws SqlException 42710 if another object has the name or oid of a text search object
  static CatalogSnapshot added(DatabaseDescriptor restored, CatalogSnapshot target) {
    DatabaseDescriptor database = target.database(restored.id()).orElseThrow();
    Installations all = database.installations();
    for (InstalledExtension wanted : restored.installations().extensions()) {
      if (all.find(wanted.extension()) == null) {
        all = all.with(wanted);
      }
    }
    for (SearchObject wanted : restored.installations().searchObjects()) {
      SearchObject present = all.find(wanted.oid());
      if (present == null ? isNameTaken(wanted, all) : !standsFor(present, wanted)) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            wanted.description() + " cannot be restored: another object has its name or its oid",
            null,
            "Restore into another database WITH into_db.");
      }
      all = present == null ? all.with(wanted) : all;
    }
    return all.equals(database.installations())
        ? target
        : target.with(database.withInstallations(all));
  }

  private static boolean isNameTaken(SearchObject wanted, Installations all) {
    return Each.any(
        all.searchObjects(), it -> isNamesake(it, wanted) && it.schemaId() == wanted.schemaId());
  }

  /// Whether the existing object is the backup's, which may have been renamed or changed since.
  private static boolean standsFor(SearchObject present, SearchObject wanted) {
    return isNamesake(present, wanted) || present.equals(wanted.with(present.header()));
  }

  private static boolean isNamesake(SearchObject one, SearchObject other) {
    return one.kind() == other.kind() && one.name().equals(other.name());
  }
}
