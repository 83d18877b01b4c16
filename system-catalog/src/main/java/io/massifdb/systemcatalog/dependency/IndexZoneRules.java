package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.zone.ZoneDatabase;
import java.util.Collection;

/// Ties an index to the rules of the time zones that its expressions use. Nodes take those rules
/// from their JDK, and one with other rules would compute other entries for the same row. The
/// primary index of a partitioned table stands for its partition key, which also places rows.
///
/// A record is `ALL/NAMED`: the fingerprints of all zones and of the used ones. A node agrees if
/// either is its own. The first spares a node with the same JDK the analysis, and keeps the index
/// writable when a routine comes to name another zone. The second lets a JDK change other zones.
public final class IndexZoneRules {
  private static final String SEPARATOR = "/";

  private IndexZoneRules() {}

  /// Replaces the record of an index that is built again. One without a record gets none, since the
  /// cluster may not store any yet.
  public static IndexDescriptor renewed(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    return index.zoneRules().isEmpty() ? index : recorded(table, index, catalog);
  }

  private static IndexDescriptor recorded(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    String named = ofUsedZones(table, index, catalog);
    return index.withZoneRules(
        named.isEmpty() ? "" : ZoneDatabase.fingerprint() + SEPARATOR + named);
  }

  /// Records this node's rules for a DDL statement: for the indexes of new tables, which may be
  /// copies of others, and for those that have no record yet if their table or a routine changes.
  ///
  /// @throws SqlException 55000 if it adds a partition to a table that has other rules
  public static CatalogSnapshot recordedSince(CatalogSnapshot before, CatalogSnapshot after) {
    CatalogSnapshot result = after;
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(null);
      if (old != null && gainsPartition(old, table)) {
        PartitionTree.lineage(unobserved(before), old)
            .forEach(it -> requireSame(it, it.primary(), before));
      }
      result = withRecords(table, old == null, result);
    }
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() instanceof RoutineDescriptor old
          && change.after() instanceof RoutineDescriptor routine
          && !(old.body().equals(routine.body()) && old.options().equals(routine.options()))) {
        return completed(unobserved(result).tables(routine.databaseId()), result);
      }
    }
    return result;
  }

  /// The searches look at objects that the statement does not use, and must not lock them.
  private static CatalogSnapshot unobserved(CatalogSnapshot catalog) {
    return catalog.withVersion(catalog.version());
  }

  private static boolean gainsPartition(TableDescriptor old, TableDescriptor table) {
    return table.partitioning().partitions().size() > old.partitioning().partitions().size();
  }

  /// Records this node's rules for those indexes of these relations that lack a record. Returns the
  /// same catalog if none does.
  public static CatalogSnapshot completed(
      Collection<? extends Relation> relations, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Relation relation : relations) {
      if (relation instanceof TableDescriptor table) {
        result = withRecords(table, false, result);
      }
    }
    return result;
  }

  private static CatalogSnapshot withRecords(
      TableDescriptor table, boolean replace, CatalogSnapshot catalog) {
    TableDescriptor result = table;
    for (IndexDescriptor index : table.allIndexes()) {
      IndexDescriptor recorded =
          replace || index.zoneRules().isEmpty() ? recorded(table, index, catalog) : index;
      if (!recorded.equals(index)) {
        result = result.withIndexChanged(recorded);
      }
    }
    return result.equals(table) ? catalog : catalog.with(result);
  }

  /// Whether the index was built under other rules than this node's.
  public static boolean differ(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    String stored = index.zoneRules();
    if (stored.isEmpty() || stored.startsWith(ZoneDatabase.fingerprint() + SEPARATOR)) {
      return false;
    }
    String named = ofUsedZones(table, index, catalog);
    return !named.isEmpty() && !stored.endsWith(SEPARATOR + named);
  }

  /// Throws 55000 unless this node may write the rows of the table.
  public static void requireSame(TableDescriptor table, CatalogSnapshot catalog) {
    table.allIndexes().forEach(it -> requireSame(table, it, catalog));
    PartitionTree.ancestors(catalog, table).forEach(it -> requireSame(it, it.primary(), catalog));
  }

  /// Throws 55000 unless this node may write the index.
  public static void requireSame(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    if (differ(table, index, catalog)) {
      String what = table.isPartitioned() ? "the partition key" : "index \"" + index.name() + "\"";
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "%s of table \"%s\" was built under other time zone rules".formatted(what, table.name()),
          "This node has the rules " + ZoneDatabase.version() + " of its JDK.",
          "Give all nodes the same JDK, and then run REINDEX TABLE.");
    }
  }

  private static String ofUsedZones(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    return UsedZones.fingerprint(
        table,
        Each.filter(table.columns(), it -> it.isGenerated() && places(table, index, it.id())),
        unobserved(catalog));
  }

  /// The indexes of a partitioned table have no entries of their own.
  private static boolean places(TableDescriptor table, IndexDescriptor index, int columnId) {
    return table.isPartitioned()
        ? index.id() == table.primary().id()
            && table.partitioning().keyColumnIds().contains(columnId)
        : index.uses(columnId);
  }
}
