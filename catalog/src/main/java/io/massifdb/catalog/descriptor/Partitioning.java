package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The place of a table in a tree of partitions. The bounds lie with the parent, so that its
/// descriptor alone says where a row belongs.
///
/// @param strategy null unless the table is partitioned
/// @param keyColumnIds of an expression the hidden generated column that computes it
/// @param parentId 0 unless the table is a partition
/// @param parentIndexes from the oid of an index to that of the parent's index which it is part of
public record Partitioning(
    @Nullable Strategy strategy,
    List<Integer> keyColumnIds,
    List<Partition> partitions,
    long parentId,
    Map<Long, Long> parentIndexes) {
  public static final Partitioning NONE = new Partitioning(null, List.of(), List.of(), 0, Map.of());

  /// The hidden column of a partitioned table that tells in which partition a row lies.
  public static final String TABLE_OID = "........tableoid........";

  /// The hidden column of a partitioned table that shows the implicit key of a row's partition.
  public static final String ROW_ID = "........rowid........";

  /// What follows PARTITION BY.
  public enum Strategy {
    RANGE,
    LIST,
    HASH
  }

  public record Partition(long tableId, PartitionBound bound) {}

  public Partitioning {
    keyColumnIds = List.copyOf(keyColumnIds);
    partitions = List.copyOf(partitions);
    parentIndexes = Collections.unmodifiableSortedMap(new TreeMap<>(parentIndexes));
  }

  public Partitioning withKey(Strategy newStrategy, List<Integer> columnIds) {
    return new Partitioning(newStrategy, columnIds, partitions, parentId, parentIndexes);
  }

  public Partitioning withPartitions(List<Partition> others) {
    return new Partitioning(strategy, keyColumnIds, others, parentId, parentIndexes);
  }

  public Partitioning withoutPartition(long tableId) {
    return withPartitions(Each.filter(partitions, it -> it.tableId() != tableId));
  }

  /// None of the table's indexes is part of one of that parent's yet.
  public Partitioning withParent(long tableId) {
    return new Partitioning(strategy, keyColumnIds, partitions, tableId, Map.of());
  }

  public Partitioning withParentIndexes(Map<Long, Long> others) {
    return new Partitioning(strategy, keyColumnIds, partitions, parentId, others);
  }

  /// Whether rows belong where they belong under the other.
  public boolean routesAs(Partitioning other) {
    return parentId == other.parentId && partitions.equals(other.partitions);
  }

  public PartitionBound boundOf(long tableId) {
    return partitions.stream()
        .filter(it -> it.tableId() == tableId)
        .findFirst()
        .orElseThrow()
        .bound();
  }
}
