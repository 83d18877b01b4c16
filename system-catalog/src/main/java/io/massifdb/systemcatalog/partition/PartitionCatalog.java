package io.massifdb.systemcatalog.partition;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_inherits` and `pg_partitioned_table`, and the functions that walk trees of partitions. A
/// partitioned index is the root of such a tree too.
public final class PartitionCatalog {
  private static final SqlType REGCLASS = SqlType.of(TypeKind.REGCLASS);

  private PartitionCatalog() {}

  public static List<SystemTable> tables() {
    return List.of(
        table(
            "pg_inherits",
            PartitionCatalog::inherits,
            SystemKey.oid("inhrelid"),
            SystemKey.of("inhparent", ObjectLookup.PARTITIONED)),
        table("pg_partitioned_table", PartitionCatalog::partitioned, SystemKey.oid("partrelid")));
  }

  private static SystemTable table(
      String name, BiConsumer<RowSet, DatabaseView> filler, SystemKey... keys) {
    return new CatalogTable(name, 0.1, keys) {
      @Override
      public void fill(RowSet rows, DatabaseView database) {
        filler.accept(rows, database);
      }
    };
  }

  private static void inherits(RowSet rows, DatabaseView database) {
    for (RelationView relation : rows.wantedRelations(database)) {
      if (parent(relation) != 0) {
        rows.add()
            .set("inhrelid", relation.oid())
            .set("inhparent", parent(relation))
            .set("inhseqno", 1)
            .set("inhdetachpending", isDetachPending(relation));
      }
      List<Long> parents = inheritance(relation).parentIds();
      for (int i = 0; i < parents.size(); i++) {
        rows.add()
            .set("inhrelid", relation.oid())
            .set("inhparent", parents.get(i))
            .set("inhseqno", i + 1)
            .set("inhdetachpending", false);
      }
    }
  }

  private static Inheritance inheritance(RelationView relation) {
    return relation.index() == null && relation.descriptor() instanceof TableDescriptor table
        ? table.inheritance()
        : Inheritance.NONE;
  }

  /// Sets the columns of `pg_attribute` that tell whether a column comes from parents.
  public static void describe(
      RowSet.Row row, RelationView relation, String column, DatabaseView database) {
    int sources = relation.index() == null && parent(relation) != 0 ? 1 : 0;
    boolean local = sources == 0;
    if (inheritance(relation).hasParents()
        && relation.descriptor() instanceof TableDescriptor table) {
      sources = InheritanceTree.columnSources(database.catalog(), table, column).size();
      local = sources == 0 || !table.inheritance().columns().contains(column);
    }
    row.set("attislocal", local).set("attinhcount", sources);
  }

  private static void partitioned(RowSet rows, DatabaseView database) {
    for (TableDescriptor table :
        Each.filter(rows.wantedTables(database), TableDescriptor::isPartitioned)) {
      PartitionScheme scheme = PartitionScheme.of(table);
      List<ColumnDescriptor> key = Each.map(table.partitioning().keyColumnIds(), table::column);
      List<String> expressions =
          key.stream()
              .filter(ColumnDescriptor::hidden)
              .map(it -> NodeTrees.of(Definition.of(table, it.id())))
              .toList();
      rows.add()
          .set("partrelid", table.id())
          .set("partstrat", scheme.strategy().name().substring(0, 1).toLowerCase(Locale.ROOT))
          .set("partnatts", key.size())
          .set(
              "partdefid",
              scheme.defaultPartition() == PartitionScheme.NONE
                  ? 0
                  : scheme.partitions().get(scheme.defaultPartition()).tableId())
          .set(
              "partattrs",
              vector(SqlType.INT2, key, it -> it.hidden() ? 0 : table.columnNumber(it.id())))
          .set(
              "partclass",
              RowSet.vector(
                  SqlType.OID,
                  IntStream.range(0, key.size())
                      .mapToObj(place -> AccessMethods.ofPartitionKey(table, place).oid())
                      .toList()))
          .set(
              "partcollation",
              vector(
                  SqlType.OID,
                  key,
                  it ->
                      database.collations().oid(it.type(), TypeCatalog.of(it.type()).collation())))
          .set(
              "partexprs",
              expressions.isEmpty() ? null : "(" + String.join(" ", expressions) + ")");
    }
  }

  private static ArrayValue vector(
      SqlType element, List<ColumnDescriptor> key, ToLongFunction<ColumnDescriptor> value) {
    return new ArrayValue(
        element,
        key.stream().<@Nullable Object>map(value::applyAsLong).toList(),
        List.of(key.size()),
        List.of(0));
  }

  /// The oid of the table or index that the relation is a partition of; 0 for none.
  public static long parent(RelationView relation) {
    if (!(relation.descriptor() instanceof TableDescriptor table)) {
      return 0;
    }
    IndexDescriptor index = relation.index();
    return index == null
        ? table.partitioning().boundingId()
        : PartitionTree.parentIndex(table, index);
  }

  private static boolean isDetachPending(RelationView relation) {
    return relation.index() == null
        && relation.descriptor() instanceof TableDescriptor table
        && table.partitioning().isDetachPending();
  }

  private static long attachedTo(RelationView relation) {
    return isDetachPending(relation) ? 0 : parent(relation);
  }

  public static boolean isPartitioned(RelationView relation) {
    return relation.descriptor() instanceof TableDescriptor table && table.isPartitioned();
  }

  /// Sets the columns of `pg_class` in which tables and indexes of a tree differ from others.
  public static void describe(RowSet.Row row, RelationView relation) {
    row.set("relispartition", parent(relation) != 0)
        .set("relhassubclass", inheritance(relation).hasChildren());
    if (parent(relation) != 0 && relation.index() == null) {
      row.set("relpartbound", PartitionTexts.boundTree(relation.oid()));
    }
    if (relation.descriptor() instanceof TableDescriptor table && table.isPartitioned()) {
      row.set("relkind", relation.index() == null ? "p" : "I")
          .set("relfilenode", 0)
          .set("relhassubclass", !table.partitioning().partitions().isEmpty());
      if (relation.index() == null) {
        row.set("relam", 0);
      }
    }
  }

  /// Estimates the rows of a table, summed over its leaf partitions; -1 if none was analyzed.
  public static double estimatedRows(long oid, DatabaseView database) {
    TableDescriptor table = database.table(oid).filter(TableDescriptor::isPartitioned).orElse(null);
    return table == null
        ? database.state().estimatedRows(oid)
        : PartitionTree.leaves(database.catalog(), table).stream()
            .mapToDouble(it -> database.state().estimatedRows(it.id()))
            .filter(it -> it >= 0)
            .reduce(Double::sum)
            .orElse(-1);
  }

  /// The relation, then its ancestors; none if it belongs to no tree.
  public static List<Long> ancestors(long oid, DatabaseView database) {
    List<Long> found = new ArrayList<>();
    for (Optional<RelationView> next = member(oid, database);
        next.isPresent();
        next = member(attachedTo(next.get()), database)) {
      found.add(next.get().oid());
    }
    return found;
  }

  private static Optional<RelationView> member(long oid, DatabaseView database) {
    return oid == 0
        ? Optional.empty()
        : database.relation(oid).filter(it -> isPartitioned(it) || parent(it) != 0);
  }

  /// `pg_partition_tree`.
  public static List<RecordValue> tree(long oid, DatabaseView database) {
    List<RecordValue> rows = new ArrayList<>();
    List<RelationView> level = member(oid, database).stream().toList();
    for (long depth = 0; !level.isEmpty(); depth++) {
      for (RelationView relation : level) {
        Long parent = attachedTo(relation) == 0 ? null : attachedTo(relation);
        rows.add(
            new RecordValue(
                List.of(REGCLASS, REGCLASS, SqlType.BOOLEAN, SqlType.INT4),
                Arrays.<@Nullable Object>asList(
                    relation.oid(), parent, !isPartitioned(relation), depth)));
      }
      level = level.stream().flatMap(it -> children(it, database)).toList();
    }
    return rows;
  }

  private static Stream<RelationView> children(RelationView parent, DatabaseView database) {
    return Optional.ofNullable(parent.descriptor()).stream()
        .flatMap(table -> database.catalog().partitionsOf(table.id()).stream())
        .flatMap(partition -> database.relationsOf(partition.id()).stream())
        .filter(it -> attachedTo(it) == parent.oid());
  }
}
