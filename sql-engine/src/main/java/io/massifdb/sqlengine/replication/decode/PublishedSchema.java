package io.massifdb.sqlengine.replication.decode;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.plancache.StatementPlanner;
import io.massifdb.sqlengine.replication.pgoutput.Messages;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a stream's publications publish under one version of the catalog.
 *
 * @param tables by id
 */
record PublishedSchema(CatalogSnapshot catalog, Map<Long, TableShape> tables) {
  static final PublishedSchema NONE = new PublishedSchema(CatalogSnapshot.empty(), Map.of());

  /** The same under a later catalog. A table that has not changed keeps its shape object. */
  PublishedSchema under(
      CatalogSnapshot later,
      long databaseId,
      List<String> publications,
      StatementPlanner planner,
      Messages messages) {
    Map<Long, TableShape> shapes = new TreeMap<>();
    for (TableDescriptor table : later.tables(databaseId)) {
      List<PublishedTable> sources =
          PublishedTable.of(table, later).stream()
              .filter(it -> publications.contains(it.publication().name()))
              .sorted(
                  Comparator.comparingInt(it -> PartitionTree.ancestors(later, it.sentAs()).size()))
              .toList();
      if (!sources.isEmpty() && !table.isPartitioned()) {
        TableShape known = tables.get(table.id());
        String schema = later.schema(sources.getFirst().sentAs().schemaId()).orElseThrow().name();
        shapes.put(
            table.id(),
            known != null && known.isMadeOf(sources, schema)
                ? known
                : new TableShape(sources, later, planner, messages));
      }
    }
    return new PublishedSchema(later, shapes);
  }

  /**
   * Whether a TRUNCATE is sent for the table. One that is sent as its root speaks for all
   * partitions, once, and only if all were emptied.
   */
  boolean announcesTruncate(TableShape shape, PublishedSchema after) {
    List<TableDescriptor> leaves = PartitionTree.leaves(after.catalog, shape.table().descriptor());
    return leaves.getFirst().id() == shape.descriptor().id()
        && leaves.stream()
            .map(it -> after.tables.get(it.id()))
            .allMatch(it -> it != null && moveTo(it) == Move.TRUNCATED);
  }

  List<KeySpan> spans() {
    return tables.values().stream().map(TableShape::span).toList();
  }

  /** What a commit did to the place of a table's rows. */
  enum Move {
    NONE,
    CREATED,
    TRUNCATED,
    REWRITTEN
  }

  /**
   * Both TRUNCATE and a rewrite give a table a new primary index. Only a rewrite changes its
   * columns or its key. A transaction that does both counts as a rewrite, which gives the same
   * rows.
   */
  Move moveTo(TableShape after) {
    TableDescriptor table = after.descriptor();
    TableDescriptor old = catalog.table(table.id()).orElse(null);
    if (old == null) {
      return Move.CREATED;
    }
    if (old.primary().id() == table.primary().id() || !tables.containsKey(table.id())) {
      return Move.NONE;
    }
    return columnIds(old).equals(columnIds(table))
            && old.primary().columns().equals(table.primary().columns())
            && old.columns().stream().allMatch(it -> it.type().equals(table.column(it.id()).type()))
        ? Move.TRUNCATED
        : Move.REWRITTEN;
  }

  private static List<Integer> columnIds(TableDescriptor table) {
    return table.columns().stream().map(ColumnDescriptor::id).toList();
  }
}
