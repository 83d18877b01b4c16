package io.massifdb.ddl.declaration;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning.Partition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares a partitioned table with the others that have the same `tenant_group`.
public final class TenantSets {
  private TenantSets() {}

  static void requireFit(TableDescriptor root, CatalogSnapshot catalog) {
    String misfit = misfit(root, catalog);
    if (misfit != null) {
      throw new SqlException(
              SqlState.INVALID_OBJECT_DEFINITION,
              "table \"%s\" cannot join tenant group \"%s\""
                  .formatted(root.name(), root.tenancy().groupName()))
          .withDetail(misfit);
    }
  }

  /// Returns why `default_tenant_group` passes over the table, or null. A table that is partitioned
  /// by time would otherwise decide the key of the set whenever a dump creates it first.
  static @Nullable String whyNotByDefault(TableDescriptor root, CatalogSnapshot catalog) {
    return PartitionScheme.of(root).types().getFirst().kind().category() == 'D'
        ? "It is partitioned by a date or time."
        : misfit(root, catalog);
  }

  private static @Nullable String misfit(TableDescriptor root, CatalogSnapshot catalog) {
    for (TableDescriptor other : others(root, catalog)) {
      if (!TenantGroups.fits(root, other)) {
        return "It is partitioned by %s, but \"%s\" by %s."
            .formatted(scheme(root), other.name(), scheme(other));
      }
    }
    return null;
  }

  private static String scheme(TableDescriptor root) {
    List<String> types = Each.map(PartitionScheme.of(root).types(), SqlType::displayName);
    return root.partitioning().strategy() + " (" + String.join(", ", types) + ")";
  }

  private static List<TableDescriptor> others(TableDescriptor root, CatalogSnapshot catalog) {
    String name = root.tenancy().groupName();
    return name.isEmpty()
        ? List.of()
        : Each.filter(
            TenantGroups.sets(catalog, root.databaseId()).getOrDefault(name, List.of()),
            it -> it.id() != root.id());
  }

  /// Tells the client if one of the root's partitions shares some of its tenants with a partition
  /// of another table, but not all. The two are then in different groups.
  public static SchemaChange withNoticeOfOverlap(
      SchemaChange change, TableDescriptor root, List<Partition> partitions) {
    CatalogSnapshot catalog = change.catalog();
    for (TableDescriptor other : others(root, catalog)) {
      for (Partition own : TenantGroups.fits(root, other) ? partitions : List.<Partition>of()) {
        Partition met =
            overlapping(own.bound(), PartitionScheme.of(root), PartitionScheme.of(other));
        if (met != null
            && TenantGroups.number(other, met.bound()) != TenantGroups.number(root, own.bound())) {
          return change.with(
              new SchemaChange.Notice(
                  "00000",
                  "partitions \"%s\" and \"%s\" have tenants in common, but are not kept together"
                      .formatted(name(own, catalog), name(met, catalog)),
                  "Only partitions with equal bounds form a tenant group."));
        }
      }
    }
    return change;
  }

  private static String name(Partition partition, CatalogSnapshot catalog) {
    return catalog.table(partition.tableId()).orElseThrow().name();
  }

  /// Ignores the default partition, which holds a new tenant until its own partition is created.
  private static @Nullable Partition overlapping(
      PartitionBound bound, PartitionScheme own, PartitionScheme other) {
    List<Partition> partitions = other.partitions();
    BitSet found = new BitSet();
    switch (bound) {
      case PartitionBound.Default _ -> {}
      case PartitionBound.Range range ->
          found.or(other.between(own.place(range.from()), own.place(range.to())));
      case PartitionBound.In in ->
          in.values().stream()
              .mapToInt(
                  it -> other.route(new @Nullable Object[] {it.datum(own.types().getFirst())}))
              .filter(it -> it != PartitionScheme.NONE)
              .forEach(found::set);
      case PartitionBound.Hash hash -> {
        for (int i = 0; i < partitions.size(); i++) {
          PartitionBound.Hash each = (PartitionBound.Hash) partitions.get(i).bound();
          int common = gcd(hash.modulus(), each.modulus());
          found.set(i, hash.remainder() % common == each.remainder() % common);
        }
      }
    }
    // The default partition has the highest number.
    int first = found.nextSetBit(0);
    return first < 0 || first == other.defaultPartition() ? null : partitions.get(first);
  }

  private static int gcd(int one, int other) {
    return other == 0 ? one : gcd(other, one % other);
  }
}
