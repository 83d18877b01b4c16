package io.massifdb.catalog.publication;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The columns by which a consumer of changes finds a row, and the statements that need them.
public final class ReplicaIdentity {
  private ReplicaIdentity() {}

  /// Empty for FULL and NOTHING, and when the table lacks the index that its setting means.
  public static Optional<IndexDescriptor> index(TableDescriptor table) {
    TableReplication replication = table.properties().replication();
    return switch (replication.identity()) {
      case DEFAULT ->
          table.primaryKey().filter(it -> it.state().isPublic() && !it.isDeferrableKey());
      case INDEX -> table.index(replication.indexName()).filter(it -> it.state().isPublic());
      case FULL, NOTHING -> Optional.empty();
    };
  }

  public static boolean isFull(TableDescriptor table) {
    return table.properties().replication().identity() == TableReplication.Identity.FULL;
  }

  /// Empty when the table has no replica identity.
  public static List<Integer> columnIds(TableDescriptor table) {
    if (isFull(table)) {
      return table.visibleColumns().stream().map(ColumnDescriptor::id).toList();
    }
    return index(table).stream()
        .flatMap(index -> index.columnIds().stream())
        .filter(id -> !table.column(id).hidden())
        .toList();
  }

  /// Refuses an UPDATE or a DELETE whose rows a consumer could not find. The table must store rows.
  public static void require(
      Publication.Action action, TableDescriptor table, CatalogSnapshot catalog) {
    refusal(action, table, catalog)
        .ifPresent(error -> {
          throw error.get();
        });
  }

  /// Makes the error of [#require]; empty if the table may be changed.
  public static Optional<Supplier<SqlException>> refusal(
      Publication.Action action, TableDescriptor table, CatalogSnapshot catalog) {
    boolean update = action == Publication.Action.UPDATE;
    List<PublishedTable> sending =
        Each.filter(
            PublishedTable.of(table, catalog), it -> it.publication().actions().contains(action));
    if (sending.isEmpty()) {
      return Optional.empty();
    }
    String refusal =
        "cannot %s table \"%s\"".formatted(update ? "update" : "delete from", table.name());
    List<Integer> identity = columnIds(table);
    if (Each.any(sending, it -> !identity.containsAll(filtered(it)))) {
      return Optional.of(() ->
          new SqlException(SqlState.INVALID_COLUMN_REFERENCE, refusal)
              .withDetail(
                  "Column used in the publication WHERE expression is not part of the replica"
                      + " identity."));
    }
    if (Each.any(
        sending,
        it ->
            !it.columnIds().isEmpty()
                && (isFull(table) || !it.columnIds().containsAll(identity)))) {
      return Optional.of(() ->
          new SqlException(SqlState.INVALID_COLUMN_REFERENCE, refusal)
              .withDetail(
                  "Column list used by the publication does not cover the replica identity."));
    }
    if (catalog.postgresVersion().publishesGeneratedColumns()
        && Each.any(sending, it -> !Each.all(identity, id -> it.sends(table.column(id))))) {
      return Optional.of(() ->
          new SqlException(SqlState.INVALID_COLUMN_REFERENCE, refusal)
              .withDetail("Replica identity must not contain unpublished generated columns."));
    }
    if (identity.isEmpty()) {
      return Optional.of(() ->
          new SqlException(
                  SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                  refusal
                      + " because it does not have a replica identity and publishes "
                      + (update ? "updates" : "deletes"))
              .withHint(
                  "To enable %s the table, set REPLICA IDENTITY using ALTER TABLE."
                      .formatted(update ? "updating" : "deleting from")));
    }
    return Optional.empty();
  }

  private static List<Integer> filtered(PublishedTable published) {
    String filter = published.filterSql();
    return filter == null ? List.of() : storedInputs(filter, published.table());
  }

  /// A virtual generated column stands for the columns of its expression.
  private static List<Integer> storedInputs(String expression, TableDescriptor table) {
    List<Integer> ids = new ArrayList<>();
    for (int id : StoredText.ownColumns(expression)) {
      ids.addAll(
          table.column(id).isStored()
              ? List.of(id)
              : StoredText.ownColumns(Definition.of(table, id).text()));
    }
    return ids;
  }
}
