package io.massifdb.ddl.declaration;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;

/// PostgreSQL's rules for unlogged tables. MassifDB replicates such a table like any other, but no
/// publication has it, so no table that a subscriber gets may refer to it.
public final class Persistence {
  private Persistence() {}

  /// Checks SET LOGGED and SET UNLOGGED.
  static void requireChangeable(TableDescriptor table, boolean unlogged, CatalogSnapshot catalog) {
    if (table.isMaterializedView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "this ALTER action cannot be performed on materialized view \"" + table.name() + "\"");
    }
    if (CatalogNames.isTemporary(table.id(), catalog)) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot change logged status of table \"%s\" because it is temporary"
              .formatted(table.name()));
    }
    if (unlogged == table.declarations().unlogged()) {
      return;
    }
    if (unlogged
        && Each.any(
            PublishedTable.publications(table.databaseId(), catalog),
            it -> table.properties().replication().membership(it.id()).isPresent())) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot change table \"%s\" to unlogged because it is part of a publication"
              .formatted(table.name()));
    }
    for (TableDescriptor other : catalog.tables(table.databaseId())) {
      if (other.id() != table.id()
          && other.declarations().unlogged() != unlogged
          && (unlogged ? refers(other, table) : refers(table, other))) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "could not change table \"%s\" to %slogged because it references %slogged table \"%s\""
                .formatted(table.name(), unlogged ? "un" : "", unlogged ? "" : "un", other.name()));
      }
    }
  }

  /// Checks the two tables of a new foreign key.
  public static void requireReferable(
      TableDescriptor child, TableDescriptor parent, CatalogSnapshot catalog) {
    boolean temporary = CatalogNames.isTemporary(child.id(), catalog);
    boolean unlogged = child.declarations().unlogged();
    if (temporary != CatalogNames.isTemporary(parent.id(), catalog)
        || (!temporary && !unlogged && parent.declarations().unlogged())) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "constraints on %s tables may reference only %s tables"
              .formatted(
                  temporary ? "temporary" : unlogged ? "unlogged" : "permanent",
                  temporary ? "temporary" : unlogged ? "permanent or unlogged" : "permanent"));
    }
  }

  private static boolean refers(TableDescriptor child, TableDescriptor parent) {
    return Each.any(child.foreignKeys(), it -> it.referencedTableId() == parent.id());
  }
}
