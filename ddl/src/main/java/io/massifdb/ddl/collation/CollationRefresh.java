package io.massifdb.ddl.collation;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.systemcatalog.dependency.RecordedVersions;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Implements REFRESH VERSION: gives every collation of the database the version of this node's
/// ICU, and rebuilds what the former version computed.
///
/// The unit is the database, because one key can hold several collations, and tables share types
/// and foreign keys. PostgreSQL only records the version and leaves REINDEX to the user. Here the
/// version is all that keeps a node from using old keys, so both change in one transaction.
public final class CollationRefresh {
  private CollationRefresh() {}

  public static boolean isRefresh(Statement statement) {
    return statement instanceof Ddl.DefineType(TypeChange.RefreshCollations _);
  }

  public static SchemaChange refresh(TypeChange.RefreshCollations statement, DdlContext context) {
    String name = DdlContext.last(statement.name());
    DatabaseDescriptor database =
        statement.ofDatabase() ? database(name, context) : context.database();
    if (!statement.ofDatabase() && CollationDefinitions.find(statement.name(), context).isEmpty()) {
      if (BuiltInCollations.find(name) == null) {
        throw CollationDefinitions.missing(statement.name());
      }
      context.requireOwner("collation", name, database.owner());
    }
    CatalogSnapshot catalog = context.catalog();
    Map<String, String> stale = RecordedVersions.of(catalog, database.id()).stale();
    if (statement.ofDatabase() ? stale.isEmpty() : !stale.containsKey(name)) {
      return SchemaChange.nothing(catalog, "00000", "version has not changed");
    }
    requireAllowed(database, context);
    SchemaChange change = refreshed(RecordedVersions.relations(catalog, database.id()), context);
    for (Map.Entry<String, String> it : stale.entrySet()) {
      change =
          change.with(
              new SchemaChange.Notice(
                  "00000",
                  "changing version of collation \"%s\" from %s to %s"
                      .formatted(it.getKey(), it.getValue(), Collation.actualVersion())));
    }
    return change;
  }

  private static DatabaseDescriptor database(String name, DdlContext context) {
    return context
        .catalog()
        .database(name)
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist"));
  }

  private static void requireAllowed(DatabaseDescriptor database, DdlContext context) {
    // The statement rebuilds the tables of other roles, as REINDEX DATABASE does.
    context.requireOwner("database", database.name(), database.owner());
    if (database.id() != context.databaseId()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "can only refresh the collations of the currently open database")
          .withHint("Connect to database \"" + database.name() + "\".");
    }
  }

  private static SchemaChange refreshed(List<Relation> relations, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SchemaDescriptor schema : catalog.schemas(context.databaseId())) {
      SchemaDescriptor fresh = Recollation.REFRESH.of(schema);
      if (!fresh.equals(schema)) {
        catalog = catalog.with(fresh.withVersion(schema.version() + 1));
      }
    }
    for (Relation relation : relations) {
      Relation fresh = Recollation.REFRESH.of(relation);
      if (fresh instanceof TableDescriptor table
          && NamedCollations.areStale(table, context.catalog())) {
        fresh = withActualVersion(table);
      }
      if (!fresh.equals(relation)) {
        catalog = catalog.with((Relation) fresh.withVersion(relation.version() + 1));
      }
    }
    return new StaleRows(relations, context).rebuilt(catalog);
  }

  /// Records this node's ICU in the tables whose definitions begin to name a collation with this
  /// change. A table that named one before keeps its version until the next refresh.
  public static SchemaChange withVersionsRecorded(SchemaChange change, CatalogSnapshot before) {
    CatalogSnapshot catalog = change.catalog();
    for (TableDescriptor table : change.catalog().tablesChangedSince(before)) {
      if (NamedCollations.areStale(table, change.catalog())
          && before
              .table(table.id())
              .map(it -> NamedCollations.withRoutines(it, before))
              .orElse(Set.of())
              .isEmpty()) {
        catalog = catalog.with(withActualVersion(table));
      }
    }
    return change.then(SchemaChange.of(catalog));
  }

  private static TableDescriptor withActualVersion(TableDescriptor table) {
    return table.withProperties(table.properties().withCollationVersion(Collation.actualVersion()));
  }
}
