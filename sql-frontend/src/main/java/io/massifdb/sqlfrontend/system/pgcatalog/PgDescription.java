package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.sqlfrontend.system.CatalogTable;
import io.massifdb.sqlfrontend.system.ConstraintView;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.KeyValues;
import io.massifdb.sqlfrontend.system.ObjectLookup;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemContext;
import io.massifdb.sqlfrontend.system.SystemKey;
import io.massifdb.sqlfrontend.system.SystemTable;
import io.massifdb.sqlfrontend.system.SystemTables;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;
import io.massifdb.sqlfrontend.system.routine.RoutineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_description`: what COMMENT ON said of tables, views, columns, indexes and
/// constraints.
public final class PgDescription extends CatalogTable {
  private static final int CLASSOID = 1;
  private static final int OBJSUBID = 2;
  private static final int DESCRIPTION = 3;

  public PgDescription() {
    super("pg_description", 0.5, SystemKey.of("objoid", ObjectLookup.OID));
  }

  /// One comment under the oids that it is known by.
  ///
  /// @param catalog oid of the catalog that holds the object
  public record Description(long object, long catalog, int column, String text) {}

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
    SystemTable table = SystemTables.standard().findInPgCatalog("pg_description").orElseThrow();
    for (List<@Nullable Object> row :
        table.rows(
            context, List.of(), table.keys().getFirst(), new KeyValues.OneOf(Set.of(object)))) {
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
      found.addAll(ExtensionCatalog.descriptions(database));
      // Without it pg_dump would have the comment removed.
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
}
