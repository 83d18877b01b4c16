package io.massifdb.catalog.publication;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A table as one publication publishes it.
///
/// @param columnIds the column list; empty for all columns
/// @param filterSql null when every row is published
/// @param sentAs the table itself, or one that it is a partition of
public record PublishedTable(
    Publication publication,
    TableDescriptor table,
    List<Integer> columnIds,
    @Nullable String filterSql,
    TableDescriptor sentAs) {

  /// Views, materialized views and temporary tables are never published.
  public static boolean isPublishable(TableDescriptor table, CatalogSnapshot catalog) {
    return table.kind() == TableDescriptor.Kind.TABLE
        && catalog
            .schema(table.schemaId())
            .filter(it -> !CatalogNames.isTemporary(it.name()))
            .isPresent();
  }

  /// One entry for each publication of the table's database that includes it.
  public static List<PublishedTable> of(TableDescriptor table, CatalogSnapshot catalog) {
    List<PublishedTable> found = new ArrayList<>();
    for (Publication publication : publications(table.databaseId(), catalog)) {
      of(publication, table, catalog).ifPresent(found::add);
    }
    return found;
  }

  /// The tables of a publication, as consumers know them.
  public static List<PublishedTable> in(
      Publication publication, long databaseId, CatalogSnapshot catalog) {
    return catalog.tables(databaseId).stream()
        .flatMap(table -> of(publication, table, catalog).stream())
        .filter(it ->
            it.sentAs.id() == it.table.id() && (publication.viaRoot() || !it.table.isPartitioned()))
        .toList();
  }

  public static List<Publication> publications(long databaseId, CatalogSnapshot catalog) {
    return catalog.database(databaseId).map(DatabaseDescriptor::publications).orElse(List.of());
  }

  public static Optional<Publication> find(String name, long databaseId, CatalogSnapshot catalog) {
    return publications(databaseId, catalog).stream()
        .filter(it -> it.name().equals(name))
        .findFirst();
  }

  public static SqlException undefined(String name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
  }

  /// As in PostgreSQL, a table's filter does not apply while its whole schema is published.
  private static Optional<PublishedTable> of(
      Publication publication, TableDescriptor table, CatalogSnapshot catalog) {
    // A table that a publication names cannot become unlogged, but an older catalog may have one.
    if (!isPublishable(table, catalog)
        || (table.declarations().unlogged()
            && table.properties().replication().membership(publication.id()).isEmpty())) {
      return Optional.empty();
    }
    List<PublishedTable> listed =
        PartitionTree.lineage(catalog, table).stream()
            .flatMap(it -> listed(publication, it).stream())
            .toList();
    if (listed.isEmpty()) {
      return Optional.empty();
    }
    if (publication.viaRoot()) {
      return Optional.of(listed.getLast().over(table));
    }
    return Optional.of(
        listed.getFirst().table.id() == table.id()
            ? listed.getFirst()
            : new PublishedTable(publication, table, List.of(), null, table));
  }

  /// Applies this entry to a partition of the table, or to the table itself.
  private PublishedTable over(TableDescriptor partition) {
    return new PublishedTable(
        publication,
        partition,
        PartitionTree.columnIds(table, columnIds, partition),
        filterSql == null ? null : PartitionTree.text(table, filterSql, partition),
        table);
  }

  private static Optional<PublishedTable> listed(Publication publication, TableDescriptor table) {
    if (publication.allTables() || publication.listsSchema(table.schemaId())) {
      return Optional.of(new PublishedTable(publication, table, List.of(), null, table));
    }
    return table
        .properties()
        .replication()
        .membership(publication.id())
        .map(it -> new PublishedTable(publication, table, it.columnIds(), it.filterSql(), table));
  }

  /// A row filter in the form that the deparser takes: it is a condition like a check.
  public static Definition filter(TableDescriptor table, String sql) {
    return new Definition(table, Definition.Kind.CHECK, 0, sql);
  }

  /// The columns that are sent, in the table's order. Virtual ones never are.
  public List<ColumnDescriptor> columns() {
    return sentAs.visibleColumns().stream()
        .map(it -> table.column(it.name()).orElseThrow())
        .filter(this::sends)
        .toList();
  }

  /// @param column of [#table]
  public boolean sends(ColumnDescriptor column) {
    return columnIds.isEmpty()
        ? !column.isGenerated() || (column.isStored() && publication.generatedColumns())
        : columnIds.contains(column.id());
  }
}
