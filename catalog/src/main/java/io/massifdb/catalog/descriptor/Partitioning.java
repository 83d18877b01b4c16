package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The place of a table in a tree of partitions. The bounds lie with the parent, so that its
/// descriptor alone says where a row belongs.
///
/// @param strategy null unless the table is partitioned
/// @param keyColumnIds of an expression the hidden generated column that computes it
/// @param parentId 0 unless the table is a partition
/// @param parentIndexes from the oid of an index to that of the parent's index which it is part of
/// @param leaving the partition whose detach is pending; it is not among `partitions`
/// @param leavesId the table from which this one's detach is pending, or 0
public record Partitioning(
    @Nullable Strategy strategy,
    List<Integer> keyColumnIds,
    List<Partition> partitions,
    long parentId,
    Map<Long, Long> parentIndexes,
    @Nullable Partition leaving,
    long leavesId) {
  public static final Partitioning NONE =
      new Partitioning(null, List.of(), List.of(), 0, Map.of(), null, 0);

  /// The hidden column of a partitioned table that tells in which partition a row lies.
  public static final String TABLE_OID = "........tableoid........";

  /// The hidden column of a partitioned table that shows the implicit key of a row's partition.
  public static final String ROW_ID = "........rowid........";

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
    return new Partitioning(
        newStrategy, columnIds, partitions, parentId, parentIndexes, leaving, leavesId);
  }

  public Partitioning withPartitions(List<Partition> others) {
    return new Partitioning(
        strategy, keyColumnIds, others, parentId, parentIndexes, leaving, leavesId);
  }

  public Partitioning withoutPartition(long tableId) {
    return withPartitions(Each.filter(partitions, it -> it.tableId() != tableId));
  }

  /// Also clears the links to parent indexes.
  public Partitioning withParent(long tableId) {
    return new Partitioning(strategy, keyColumnIds, partitions, tableId, Map.of(), leaving, 0);
  }

  public Partitioning withParentIndexes(Map<Long, Long> others) {
    return new Partitioning(
        strategy, keyColumnIds, partitions, parentId, others, leaving, leavesId);
  }

  /// Whether both route every row to the same partition.
  public boolean routesAs(Partitioning other) {
    return parentId == other.parentId && partitions.equals(other.partitions);
  }

  public PartitionBound boundOf(long tableId) {
    return Stream.concat(partitions.stream(), Stream.ofNullable(leaving))
        .filter(it -> it.tableId() == tableId)
        .findFirst()
        .orElseThrow()
        .bound();
  }

  public Partitioning withLeaving(@Nullable Partition other) {
    return new Partitioning(
        strategy, keyColumnIds, partitions, parentId, parentIndexes, other, leavesId);
  }

  /// Starts a detach. The table keeps its bound until the detach is finalized.
  public Partitioning leavingItsParent() {
    return new Partitioning(
        strategy, keyColumnIds, partitions, 0, parentIndexes, leaving, parentId);
  }

  public boolean isDetachPending() {
    return leavesId != 0;
  }

  /// The parent, also while a detach from it is pending; 0 for none.
  public long boundingId() {
    return isDetachPending() ? leavesId : parentId;
  }
}
