package io.massifdb.catalog.codec;

import com.google.protobuf.ByteString;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.proto.CatalogProto.Partitions;
import io.massifdb.expression.collect.Each;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The part of [DescriptorCodec] about partitions.
final class PartitioningCodec {
  private PartitioningCodec() {}

  static Partitions encode(Partitioning partitioning) {
    Partitions.Builder message =
        Partitions.newBuilder()
            .addAllKeyColumnIds(partitioning.keyColumnIds())
            .setParentId(partitioning.parentId())
            .setLeavesId(partitioning.leavesId());
    if (partitioning.strategy() != null) {
      message.setStrategy(Partitions.Strategy.valueOf(partitioning.strategy().name()));
    }
    partitioning
        .parentIndexes()
        .forEach(
            (own, parent) -> message.addParentIndexesBuilder().setOid(own).setParentOid(parent));
    partitioning.partitions().forEach(it -> message.addPartitions(encode(it)));
    if (partitioning.leaving() != null) {
      message.setLeaving(encode(partitioning.leaving()));
    }
    return message.build();
  }

  private static Partitions.Partition encode(Partitioning.Partition partition) {
    Partitions.Partition.Builder stored =
        Partitions.Partition.newBuilder().setTableId(partition.tableId());
    switch (partition.bound()) {
      case PartitionBound.Default _ -> {}
      case PartitionBound.In in -> stored.addAllValues(encode(in.values()));
      case PartitionBound.Range range ->
          stored.addAllFrom(encode(range.from())).addAllTo(encode(range.to()));
      case PartitionBound.Hash hash ->
          stored.setModulus(hash.modulus()).setRemainder(hash.remainder());
    }
    return stored.build();
  }

  private static List<Partitions.Value> encode(List<PartitionBound.Value> values) {
    return Each.map(
        values,
        it ->
            Partitions.Value.newBuilder()
                .setLimit(Partitions.Value.Limit.valueOf(it.limit().name()))
                .setRow(ByteString.copyFrom(HexFormat.of().parseHex(it.row())))
                .build());
  }

  static Partitioning decode(Partitions message) {
    Map<Long, Long> parentIndexes = new TreeMap<>();
    message.getParentIndexesList().forEach(it -> parentIndexes.put(it.getOid(), it.getParentOid()));
    return new Partitioning(
        message.hasStrategy() ? Partitioning.Strategy.valueOf(message.getStrategy().name()) : null,
        message.getKeyColumnIdsList(),
        Each.map(message.getPartitionsList(), PartitioningCodec::partition),
        message.getParentId(),
        parentIndexes,
        message.hasLeaving() ? partition(message.getLeaving()) : null,
        message.getLeavesId());
  }

  private static Partitioning.Partition partition(Partitions.Partition stored) {
    return new Partitioning.Partition(stored.getTableId(), bound(stored));
  }

  private static PartitionBound bound(Partitions.Partition stored) {
    if (stored.getValuesCount() > 0) {
      return new PartitionBound.In(decode(stored.getValuesList()));
    }
    if (stored.getFromCount() > 0) {
      return new PartitionBound.Range(decode(stored.getFromList()), decode(stored.getToList()));
    }
    return stored.getModulus() > 0
        ? new PartitionBound.Hash(stored.getModulus(), stored.getRemainder())
        : new PartitionBound.Default();
  }

  private static List<PartitionBound.Value> decode(List<Partitions.Value> values) {
    return Each.map(
        values,
        it ->
            new PartitionBound.Value(
                PartitionBound.Limit.valueOf(it.getLimit().name()),
                HexFormat.of().formatHex(it.getRow().toByteArray())));
  }
}
