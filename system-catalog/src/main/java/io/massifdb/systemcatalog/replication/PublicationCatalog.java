package io.massifdb.systemcatalog.replication;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The `pg_publication*` tables and `pg_get_publication_tables`.
public final class PublicationCatalog {
  private static final List<SqlType> TABLE_ROW =
      List.of(SqlType.OID, SqlType.of(TypeKind.INT2VECTOR), SqlType.of(TypeKind.PG_NODE_TREE));

  private PublicationCatalog() {}

  public static List<SystemTable> tables() {
    return List.of(
        table("pg_publication", PublicationCatalog::publication),
        table("pg_publication_namespace", PublicationCatalog::schemas),
        table("pg_publication_rel", PublicationCatalog::memberships),
        table("pg_publication_tables", PublicationCatalog::publishedTables));
  }

  public static List<RecordValue> tablesOf(String name, DatabaseView database) {
    Publication publication = existing(name, database);
    return Each.map(
        published(publication, database), it -> new RecordValue(TABLE_ROW, fields(it, database)));
  }

  /// The tables of several publications, each behind the oid of its publication, as subscribers
  /// from PostgreSQL 16 on ask for them. A partition is left out if an ancestor is published.
  public static List<RecordValue> tablesOfAll(ArrayValue names, DatabaseView database) {
    List<Publication> publications =
        Each.map(names.values(), it -> existing(Objects.toString(it, ""), database));
    Set<Long> all = new HashSet<>();
    publications.forEach(it -> published(it, database).forEach(one -> all.add(one.table().id())));
    List<SqlType> types = new ArrayList<>(TABLE_ROW);
    types.addFirst(SqlType.OID);
    List<RecordValue> rows = new ArrayList<>();
    for (Publication publication : publications) {
      for (PublishedTable published : published(publication, database)) {
        if (!Each.any(
            PartitionTree.ancestors(database.catalog(), published.table()),
            it -> all.contains(it.id()))) {
          List<@Nullable Object> row = fields(published, database);
          row.addFirst(publication.id());
          rows.add(new RecordValue(types, row));
        }
      }
    }
    return rows;
  }

  private static Publication existing(String name, DatabaseView database) {
    return PublishedTable.find(name, database.id(), database.catalog())
        .orElseThrow(() -> PublishedTable.undefined(name));
  }

  private static List<@Nullable Object> fields(PublishedTable published, DatabaseView database) {
    TableDescriptor table = published.table();
    List<@Nullable Object> row = new ArrayList<>();
    row.add(table.id());
    // From version 18 on, a subscriber learns from this list which generated columns it gets.
    boolean listsAll = database.postgresVersion().publishesGeneratedColumns();
    row.add(
        numbers(
            table,
            listsAll
                ? Each.map(published.columns(), ColumnDescriptor::id)
                : published.columnIds()));
    row.add(
        published.filterSql() == null
            ? null
            : NodeTrees.rowFilter(table, published.publication().id()));
    return row;
  }

  private interface Filler {
    void fill(RowSet rows, Publication publication, DatabaseView database);
  }

  private static SystemTable table(String name, Filler filler) {
    return new ListedTable(name) {
      @Override
      public void fill(RowSet rows, DatabaseView database) {
        PublishedTable.publications(database.id(), database.catalog())
            .forEach(it -> filler.fill(rows, it, database));
      }
    };
  }

  private static void publication(RowSet rows, Publication publication, DatabaseView database) {
    RowSet.Row row =
        rows.add()
            .set("oid", publication.id())
            .set("pubname", publication.name())
            .set("pubowner", database.roleOid(publication.owner()))
            .set("puballtables", publication.allTables())
            .set("pubviaroot", publication.viaRoot())
            .set("pubgencols", publication.generatedColumns() ? "s" : "n");
    publication.actions().forEach(it -> row.set("pub" + it.name().toLowerCase(Locale.ROOT), true));
  }

  private static void schemas(RowSet rows, Publication publication, DatabaseView database) {
    for (Publication.InSchema listed : publication.schemas()) {
      if (database.catalog().schema(listed.schemaId()).isPresent()) {
        rows.add()
            .set("oid", listed.id())
            .set("pnpubid", publication.id())
            .set("pnnspid", listed.schemaId());
      }
    }
  }

  private static void memberships(RowSet rows, Publication publication, DatabaseView database) {
    for (TableDescriptor table : database.tables()) {
      table
          .properties()
          .replication()
          .membership(publication.id())
          .ifPresent(it ->
              rows.add()
                  .set("oid", it.id())
                  .set("prpubid", publication.id())
                  .set("prrelid", table.id())
                  .set(
                      "prqual",
                      it.filterSql() == null ? null : NodeTrees.rowFilter(table, publication.id()))
                  .set("prattrs", numbers(table, it.columnIds())));
    }
  }

  private static void publishedTables(RowSet rows, Publication publication, DatabaseView database) {
    for (PublishedTable published : published(publication, database)) {
      TableDescriptor table = published.table();
      String filter = published.filterSql();
      List<ColumnDescriptor> columns =
          published.columnIds().isEmpty() && !database.postgresVersion().publishesGeneratedColumns()
              ? Each.filter(table.visibleColumns(), ColumnDescriptor::isStored)
              : published.columns();
      rows.add()
          .set("pubname", publication.name())
          .set("schemaname", database.schemaName(table.schemaId()))
          .set("tablename", table.name())
          .set(
              "attnames",
              ArrayValue.of(SqlType.NAME, columns.stream().map(ColumnDescriptor::name).toList()))
          .set(
              "rowfilter",
              filter == null ? null : database.text(PublishedTable.filter(table, filter)));
    }
  }

  private static List<PublishedTable> published(Publication publication, DatabaseView database) {
    return PublishedTable.in(publication, database.id(), database.catalog());
  }

  /// An `int2vector`, which counts from 0; null for no column list.
  private static @Nullable ArrayValue numbers(TableDescriptor table, List<Integer> columnIds) {
    if (columnIds.isEmpty()) {
      return null;
    }
    List<Long> numbers =
        columnIds.stream().map(id -> (long) table.columnNumber(id)).sorted().toList();
    return new ArrayValue(SqlType.INT2, List.copyOf(numbers), List.of(numbers.size()), List.of(0));
  }
}
