package io.massifdb.ddl.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.table.TableParts;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;

/// Maintains the indexes of partitioned tables. Such an index has no entries, and stands for one
/// index of each partition, its *part*.
public final class PartitionIndexes {
  private PartitionIndexes() {}

  /// Returns the indexes that users can see.
  static List<IndexDescriptor> of(TableDescriptor table) {
    return table.hasImplicitKey() ? table.indexes() : table.allIndexes();
  }

  /// Finds or creates the index's part in a partition and its descendants.
  static SchemaChange extend(
      TableDescriptor parent, IndexDescriptor index, long partitionId, DdlContext context) {
    TableDescriptor table = context.catalog().table(partitionId).orElseThrow();
    IndexDescriptor present =
        of(table).stream()
            .filter(it ->
                PartitionTree.parentIndex(table, it) == 0
                    && !it.name().startsWith("........")
                    && classes(parent, index).equals(classes(table, it))
                    && fits(parent, index, table, it, context))
            .findFirst()
            .orElse(null);
    if (present != null) {
      return linked(table, present, index, context);
    }
    SchemaChange change = TableParts.copyIndex(parent, index, table, context);
    TableDescriptor indexed = change.catalog().table(partitionId).orElseThrow();
    IndexDescriptor made = indexed.indexes().getLast();
    change = change.then(linked(indexed, made, index, context.with(change.catalog())));
    return change.then(extend(indexed, made, context.with(change.catalog())));
  }

  /// Extends the index to all partitions that lack a part.
  static SchemaChange extend(TableDescriptor parent, IndexDescriptor index, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (TableDescriptor child : PartitionTree.children(context.catalog(), parent)) {
      if (PartitionTree.part(child, index.oid()).isEmpty()) {
        change = change.then(extend(parent, index, child.id(), context.with(change.catalog())));
      }
    }
    return change;
  }

  /// The declared operator classes by their place. ATTACH does not compare them, since indexes from
  /// before format 13 have none.
  private static List<String> classes(TableDescriptor table, IndexDescriptor index) {
    Declarations.OfIndex declared = table.declarations().index(index);
    return IntStream.range(0, index.columns().size())
        .mapToObj(place -> declared.key(place).operatorClass())
        .toList();
  }

  private static boolean fits(
      TableDescriptor parent,
      IndexDescriptor index,
      TableDescriptor table,
      IndexDescriptor part,
      DdlContext context) {
    return (part.constraint() || !index.constraint())
        && part.columns().size() == index.columns().size()
        && TableParts.areAlike(parent, index, table, part, context);
  }

  private static SchemaChange linked(
      TableDescriptor table, IndexDescriptor part, IndexDescriptor whole, DdlContext context) {
    Map<Long, Long> links = new TreeMap<>(table.partitioning().parentIndexes());
    links.put(part.oid(), whole.oid());
    return context.store(table.withPartitioning(table.partitioning().withParentIndexes(links)));
  }

  public static SchemaChange attach(
      DdlContext.FoundIndex whole, SqlIdentifier name, DdlContext context) {
    context.requireOwner("index", whole.index().name(), whole.table().owner());
    if (!whole.table().isPartitioned()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + whole.index().name() + "\" is not a partitioned index");
    }
    DdlContext.FoundIndex part =
        context.findIndex(name).orElseThrow(() -> DdlContext.undefinedTable(name));
    TableDescriptor table = part.table();
    long linked = PartitionTree.parentIndex(table, part.index());
    if (linked == whole.index().oid()) {
      return SchemaChange.of(context.catalog());
    }
    String refusal =
        "cannot attach index \"%s\" as a partition of index \"%s\""
            .formatted(part.index().name(), whole.index().name());
    if (linked != 0
        || table.partitioning().parentId() != whole.table().id()
        || PartitionTree.part(table, whole.index().oid()).isPresent()) {
      throw new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, refusal);
    }
    if (!fits(whole.table(), whole.index(), table, part.index(), context)) {
      throw new SqlException(SqlState.INVALID_OBJECT_DEFINITION, refusal)
          .withDetail("The index definitions do not match.");
    }
    return linked(table, part.index(), whole.index(), context);
  }

  /// Drops the parts of a dropped index.
  static CatalogSnapshot withoutParts(TableDescriptor parent, long indexOid, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (TableDescriptor found : PartitionTree.children(catalog, parent)) {
      IndexDescriptor part = PartitionTree.part(found, indexOid).orElse(null);
      if (part != null) {
        catalog = withoutParts(found, part.oid(), context.with(catalog));
        catalog =
            context
                .with(catalog)
                .store(ExpressionColumns.withoutUnused(found.withoutIndex(part.id())))
                .catalog();
      }
    }
    return catalog;
  }

  /// A unique index or an exclusion constraint must compare the partition key for equality, so that
  /// conflicting rows land in one partition, whose index detects them.
  static void requireKeyColumns(TableDescriptor table, IndexDescriptor index) {
    IndexMethod method = index.method();
    String kind =
        index.primaryKey()
            ? "PRIMARY KEY"
            : index.excludes() && !index.isTemporalKey() ? "EXCLUDE" : "UNIQUE";
    for (int id : table.partitioning().keyColumnIds()) {
      if (table.column(id).hidden()) {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "unsupported " + kind + " constraint with partition key definition")
            .withDetail(
                kind + " constraints cannot be used when partition keys include expressions.");
      }
      if (!index.columnIds().contains(id)) {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "unique constraint on partitioned table must include all partitioning columns")
            .withDetail(
                "%s constraint on table \"%s\" lacks column \"%s\" which is part of the partition key."
                    .formatted(kind, table.name(), table.column(id).name()));
      }
      if (method != null && method.excludes()) {
        String operator = method.operators().get(index.columnIds().indexOf(id));
        if (!operator.equals("=")) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot match partition key to index on column \"%s\" using non-equal operator \"%s\""
                  .formatted(table.column(id).name(), operator));
        }
      }
    }
  }
}
