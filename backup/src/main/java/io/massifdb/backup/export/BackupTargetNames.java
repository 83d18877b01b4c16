package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.BackupTargets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// Finds the databases or tables that BACKUP names. Tables may be of any database.
public final class BackupTargetNames {
  private final CatalogSnapshot catalog;
  private final long databaseId;
  private final List<String> searchPath;

  private BackupTargetNames(CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.searchPath = searchPath;
  }

  public static BackupScope resolve(
      BackupTargets targets, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    BackupTargetNames names = new BackupTargetNames(catalog, databaseId, searchPath);
    return switch (targets.kind()) {
      case CLUSTER -> BackupScope.CLUSTER;
      case DATABASES ->
          new BackupScope(
              BackupScope.Kind.DATABASES,
              targets.names().stream().map(name -> names.database(name.getSimple())).toList());
      case TABLES ->
          new BackupScope(
              BackupScope.Kind.TABLES,
              targets.names().stream()
                  .flatMap(name -> names.relations(name).stream())
                  .map(Relation::id)
                  .distinct()
                  .toList());
    };
  }

  private long database(String name) {
    return catalog
        .database(name)
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist"))
        .id();
  }

  private List<Relation> relations(SqlIdentifier name) {
    List<String> parts = name.names;
    List<Relation> found = new ArrayList<>();
    if (name.isStar()) {
      for (SchemaDescriptor schema : schemas(parts.subList(0, parts.size() - 1))) {
        if (!CatalogNames.isTemporary(schema.name())) {
          found.addAll(catalog.relationsIn(schema.id()));
        }
      }
    } else {
      relation(parts).ifPresent(found::add);
    }
    found.removeIf(TypeDescriptor.class::isInstance);
    if (found.isEmpty()) {
      throw new SqlException(SqlState.UNDEFINED_TABLE, "relation \"" + name + "\" does not exist");
    }
    String schema = catalog.schema(found.getFirst().schemaId()).orElseThrow().name();
    if (CatalogNames.isTemporary(schema)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot back up temporary relation \"" + name + "\"");
    }
    return found;
  }

  /// A single name means a schema of the session's database if there is one, and otherwise a
  /// database.
  private List<SchemaDescriptor> schemas(List<String> parts) {
    if (parts.size() == 2) {
      return catalog.schema(database(parts.getFirst()), parts.getLast()).stream().toList();
    }
    if (parts.size() != 1) {
      return List.of();
    }
    return catalog
        .schema(databaseId, parts.getFirst())
        .map(List::of)
        .or(() -> catalog.database(parts.getFirst()).map(it -> catalog.schemas(it.id())))
        .orElse(List.of());
  }

  private Optional<Relation> relation(List<String> parts) {
    if (parts.size() == 3) {
      return catalog.relation(database(parts.getFirst()), parts.get(1), parts.getLast());
    }
    Optional<Relation> own = CatalogNames.relation(parts, catalog, databaseId, searchPath);
    return own.isPresent() || parts.size() == 1
        ? own
        : catalog
            .database(parts.getFirst())
            .flatMap(database -> catalog.relation(database.id(), "public", parts.getLast()));
  }
}
