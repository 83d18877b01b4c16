package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.expression.collation.Collation;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The versions of ICU that the objects of one database record.
///
/// @param byName for each collation in use; a version other than this node's wins
public record RecordedVersions(SortedMap<String, String> byName) {
  /// The result is kept with the snapshot.
  public static RecordedVersions of(CatalogSnapshot catalog, long databaseId) {
    return catalog.derived(
        RecordedVersions.class,
        databaseId,
        plain -> of(plain, plain.schemas(databaseId), relations(plain, databaseId)));
  }

  public static RecordedVersions of(
      CatalogSnapshot catalog,
      Collection<SchemaDescriptor> schemas,
      Collection<Relation> relations) {
    RecordedVersions found = new RecordedVersions(new TreeMap<>());
    Recollation visitor = Recollation.collecting(it -> found.add(it.name(), it.version()));
    for (SchemaDescriptor schema : schemas) {
      var _ = visitor.of(schema);
    }
    for (Relation relation : relations) {
      var _ = visitor.of(relation);
      if (relation instanceof TableDescriptor table) {
        NamedCollations.withRoutines(table, catalog)
            .forEach(name -> found.add(name, table.properties().collationVersion()));
      }
    }
    return found;
  }

  public static List<Relation> relations(CatalogSnapshot catalog, long databaseId) {
    Map<Long, Relation> byId = new LinkedHashMap<>();
    for (SchemaDescriptor schema : catalog.schemas(databaseId)) {
      catalog.relationsIn(schema.id()).forEach(it -> byId.putIfAbsent(it.id(), it));
      catalog.routinesIn(schema.id()).forEach(it -> byId.putIfAbsent(it.id(), it));
    }
    return List.copyOf(byId.values());
  }

  private void add(String name, String version) {
    byName.merge(name, version, (known, other) -> isActual(known) ? other : known);
  }

  private static boolean isActual(String version) {
    return version.equals(Collation.actualVersion());
  }

  /// The part of [#byName] that differs from this node's ICU.
  public SortedMap<String, String> stale() {
    SortedMap<String, String> stale = new TreeMap<>(byName);
    stale.values().removeIf(RecordedVersions::isActual);
    return stale;
  }

  /// Returns `pg_database.datcollversion`: null if the database uses no collation of ICU's.
  public @Nullable String ofDatabase() {
    return Stream.concat(stale().values().stream(), byName.values().stream())
        .findFirst()
        .orElse(null);
  }
}
