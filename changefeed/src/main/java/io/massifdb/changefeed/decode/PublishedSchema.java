package io.massifdb.changefeed.decode;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The tables that a stream's publications publish under one catalog version.
///
/// @param tables by id; includes a partitioned table if rows are sent under its name
record PublishedSchema(Source source, CatalogSnapshot catalog, Map<Long, TableShape> tables) {
  /// The inputs that stay the same throughout a stream.
  record Source(
      long databaseId, List<String> publications, StatementPlanner planner, Messages messages) {}

  static PublishedSchema empty(Source source) {
    return new PublishedSchema(source, CatalogSnapshot.empty(), Map.of());
  }

  /// Returns the published schema under a later catalog.
  PublishedSchema under(CatalogSnapshot later) {
    Map<Long, TableShape> shapes = new TreeMap<>();
    for (TableDescriptor table : later.tables(source.databaseId())) {
      TableShape shape = shape(table, later);
      if (shape != null) {
        shapes.put(table.id(), shape);
      }
    }
    return new PublishedSchema(source, later, shapes);
  }

  /// Returns null if the table is not published in that catalog. An unchanged table keeps its shape
  /// object.
  @Nullable TableShape shape(TableDescriptor table, CatalogSnapshot other) {
    List<PublishedTable> sources =
        PublishedTable.of(table, other).stream()
            .filter(it -> source.publications().contains(it.publication().name()))
            .filter(it -> it.publication().viaRoot() || !table.isPartitioned())
            .sorted(
                Comparator.comparingInt(it -> PartitionTree.ancestors(other, it.sentAs()).size()))
            .toList();
    if (sources.isEmpty()
        || (table.isPartitioned() && sources.getFirst().sentAs().id() != table.id())) {
      return null;
    }
    TableShape known = tables.get(table.id());
    String schema = other.schema(sources.getFirst().sentAs().schemaId()).orElseThrow().name();
    return known != null && known.isMadeOf(sources, schema)
        ? known
        : new TableShape(sources, other, source.planner(), source.messages());
  }

  /// Returns the spans of the tables' rows and journals.
  List<KeySpan> spans() {
    List<KeySpan> spans = new ArrayList<>();
    tables
        .values()
        .forEach(shape -> {
          if (!shape.descriptor().isPartitioned()) {
            spans.add(shape.span());
          }
          spans.add(JournalKeys.span(KeyCodec.tablePrefix(shape.descriptor().storageId())));
        });
    return spans;
  }

  /// How a commit changed where a table's rows are stored.
  enum Move {
    NONE,
    CREATED,
    TRUNCATED,
    REWRITTEN
  }

  /// Both TRUNCATE and a rewrite give a table a new primary index. Only a rewrite changes its
  /// columns, its key or its tenant group. A transaction that does both counts as a rewrite, which
  /// gives the same rows.
  Move moveTo(TableShape after) {
    TableDescriptor table = after.descriptor();
    TableDescriptor old = catalog.table(table.id()).orElse(null);
    if (table.isPartitioned()) {
      return Move.NONE;
    }
    if (old == null) {
      return Move.CREATED;
    }
    if (old.primary().id() == table.primary().id() || !tables.containsKey(table.id())) {
      return Move.NONE;
    }
    return old.storageId().equals(table.storageId())
            && columnIds(old).equals(columnIds(table))
            && old.primary().columns().equals(table.primary().columns())
            && old.columns().stream().allMatch(it -> it.type().equals(table.column(it.id()).type()))
        ? Move.TRUNCATED
        : Move.REWRITTEN;
  }

  private static List<Integer> columnIds(TableDescriptor table) {
    return table.columns().stream().map(ColumnDescriptor::id).toList();
  }
}
