package io.massifdb.catalog.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.GroupKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantGroupsTest {
  private static final TableDescriptor ROOT =
      TableDescriptor.table(
              300,
              5,
              6,
              "t",
              List.of(ColumnDescriptor.of(1, "a", SqlType.INT4, true)),
              IndexDescriptor.NONE,
              Owner.named("root"))
          .withPartitioning(Partitioning.NONE.withKey(Partitioning.Strategy.LIST, List.of(1)))
          .withTenancy(Tenancy.NONE.withGroupName("shop"));

  /// Stored partitions have these numbers, and later ones must join them.
  @Test
  void theNumbersNeverChange() {
    PartitionBound.Value seven = PartitionBound.Value.of(7L, SqlType.INT4);
    PartitionBound.Value last = new PartitionBound.Value(PartitionBound.Limit.MAXVALUE, "");

    assertThat(TenantGroups.number(ROOT, new PartitionBound.Default())).isEqualTo(3768671557L);
    assertThat(TenantGroups.number(ROOT, new PartitionBound.Hash(64, 3))).isEqualTo(1126448109L);
    assertThat(TenantGroups.number(ROOT, new PartitionBound.In(List.of(seven))))
        .isEqualTo(3646167467L);
    assertThat(TenantGroups.number(ROOT, new PartitionBound.Range(List.of(seven), List.of(last))))
        .isEqualTo(2689628278L);
  }

  @Test
  void eachFieldIsStored() {
    for (Tenancy tenancy :
        List.of(
            Tenancy.NONE.withGroupName("shop"),
            Tenancy.NONE.withGroupNumber(GroupKeys.LAST_GROUP),
            Tenancy.NONE.withLocalReads(Tenancy.LocalReads.ON),
            Tenancy.NONE.withLocalReads(Tenancy.LocalReads.OFF))) {
      TableDescriptor table = ROOT.withTenancy(tenancy);
      assertThat(DescriptorCodec.decode(DescriptorCodec.encode(table))).isEqualTo(table);
    }
  }
}
