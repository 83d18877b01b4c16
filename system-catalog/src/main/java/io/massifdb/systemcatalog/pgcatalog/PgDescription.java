package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.KeyValues;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_description`: the comments set by COMMENT ON.
public final class PgDescription extends CatalogTable {
  private static final int CLASSOID = 1;
  private static final int OBJSUBID = 2;
  private static final int DESCRIPTION = 3;

  /// The one instance, since the cache of rows is by instance.
  public static final PgDescription TABLE = new PgDescription();

  private PgDescription() {
    super("pg_description", 0.5, SystemKey.of("objoid", ObjectLookup.OID));
  }

  /// One comment under the oids that it is known by.
  ///
  /// @param catalog oid of the catalog that holds the object
  private record Description(long object, long catalog, int column, String text) {}

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (Description description : wanted(rows, database)) {
      rows.add()
          .set("objoid", description.object())
          .set("classoid", description.catalog())
          .set("objsubid", description.column())
          .set("description", description.text());
    }
  }

  /// The comment on an object or on a column of it, or null.
  ///
  /// @param column 0 for the object itself
  /// @param catalog tests the oid of the system table that lists the object
  public static @Nullable String of(
      long object, int column, LongPredicate catalog, SystemContext context) {

    for (List<@Nullable Object> row :
        TABLE.rows(
            context, List.of(), TABLE.keys().getFirst(), new KeyValues.OneOf(Set.of(object)))) {
      if (Long.valueOf(column).equals(row.get(OBJSUBID))
          && row.get(CLASSOID) instanceof Long listedIn
          && catalog.test(listedIn)) {
        return (String) row.get(DESCRIPTION);
      }
    }
    return null;
  }

  private static List<Description> wanted(RowSet rows, DatabaseView database) {
    List<Description> found = new ArrayList<>();
    if (rows.wantsRest()) {
      found.addAll(ofExtensions(database));
      // Without this row, pg_dump would emit a statement that removes the comment.
      database
          .schema("public")
          .ifPresent(it ->
              found.add(new Description(it.oid(), PgNamespace.OID, 0, "standard public schema")));
    }
    for (RoutineDescriptor routine : rows.wantedRoutines(database)) {
      Optional.ofNullable(routine.comment())
          .ifPresent(text ->
              found.add(new Description(routine.id(), RoutineRows.catalogOf(routine), 0, text)));
    }
    for (TableDescriptor table : rows.wantedTables(database)) {
      for (Trigger trigger : table.triggers().list()) {
        Optional.ofNullable(trigger.comment())
            .ifPresent(text -> found.add(new Description(trigger.oid(), PgTrigger.OID, 0, text)));
      }
      for (TableProperties.Comment comment : table.properties().comments()) {
        describe(table, comment).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<Description> describe(
      TableDescriptor table, TableProperties.Comment comment) {
    return switch (comment.on()) {
      case "table" -> Optional.of(new Description(table.id(), PgClass.OID, 0, comment.text()));
      case "column" ->
          table
              .column(comment.name())
              .map(ColumnDescriptor::id)
              .map(table::columnNumber)
              .map(number -> new Description(table.id(), PgClass.OID, number, comment.text()));
      case "policy" ->
          table
              .properties()
              .security()
              .policy(comment.name())
              .map(policy -> new Description(policy.id(), PgPolicy.OID, 0, comment.text()));
      case "index" ->
          table
              .index(comment.name())
              .map(IndexDescriptor::oid)
              .map(oid -> new Description(oid, PgClass.OID, 0, comment.text()));
      default ->
          ConstraintView.of(table).stream()
              .filter(constraint -> constraint.name().equals(comment.name()))
              .findFirst()
              .map(found -> new Description(found.oid(), PgConstraint.OID, 0, comment.text()));
    };
  }

  /// The comments on extensions and on the objects of text search.
  private static List<Description> ofExtensions(DatabaseView database) {
    List<Description> all = new ArrayList<>();
    Installations installations = ExtensionCatalog.names(database).installations();
    for (InstalledExtension each : installations.extensions()) {
      Optional.ofNullable(each.comment())
          .ifPresent(it ->
              all.add(
                  new Description(
                      ExtensionCatalog.oid(each.extension()), ExtensionCatalog.OID, 0, it)));
    }
    for (SearchObject each : installations.searchObjects()) {
      Optional.ofNullable(each.header().comment())
          .ifPresent(
              it -> all.add(new Description(each.oid(), ExtensionCatalog.catalogOf(each), 0, it)));
    }
    return all;
  }
}
