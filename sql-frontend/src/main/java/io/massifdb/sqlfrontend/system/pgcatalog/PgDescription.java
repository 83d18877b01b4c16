package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.sqlfrontend.system.ConstraintView;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;
import io.massifdb.sqlfrontend.system.routine.RoutineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `pg_catalog.pg_description`: what COMMENT ON said of tables, views, columns, indexes and
/// constraints.
public final class PgDescription extends ListedTable {
  public PgDescription() {
    super("pg_description");
  }

  /// One comment under the oids that it is known by.
  ///
  /// @param catalog oid of the catalog that holds the object
  public record Description(long object, long catalog, int column, String text) {}

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (Description description : all(database)) {
      rows.add()
          .set("objoid", description.object())
          .set("classoid", description.catalog())
          .set("objsubid", description.column())
          .set("description", description.text());
    }
  }

  public static List<Description> all(DatabaseView database) {
    List<Description> found = new ArrayList<>();
    found.addAll(ExtensionCatalog.descriptions(database));
    // Without it pg_dump would have the comment removed.
    database
        .schema("public")
        .ifPresent(it ->
            found.add(new Description(it.oid(), PgNamespace.OID, 0, "standard public schema")));
    for (RoutineDescriptor routine : RoutineRows.withOperators(database)) {
      Optional.ofNullable(routine.comment())
          .ifPresent(text ->
              found.add(new Description(routine.id(), RoutineRows.catalogOf(routine), 0, text)));
    }
    for (TableDescriptor table : database.tables()) {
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
