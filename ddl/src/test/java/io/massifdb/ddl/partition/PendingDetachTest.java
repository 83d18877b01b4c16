package io.massifdb.ddl.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.ddl.TestCatalog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingDetachTest {
  private static final String SAME_BOUND = "CREATE TABLE other PARTITION OF p FOR VALUES IN (1)";

  private final TestCatalog catalog =
      new TestCatalog(
          "CREATE TABLE p (k int, v int) PARTITION BY LIST (k)",
          "CREATE TABLE leaving PARTITION OF p FOR VALUES IN (1)",
          "CREATE TABLE staying PARTITION OF p FOR VALUES IN (2)");

  @BeforeEach
  void takeTheFirstStep() {
    CatalogSnapshot before = catalog.snapshot();
    TableDescriptor partition = catalog.table("leaving");
    CatalogSnapshot detached = catalog.run("ALTER TABLE p DETACH PARTITION leaving").catalog();
    catalog.replace(PendingDetach.begun(partition, before, detached));
  }

  @Test
  void theParentRoutesNoRowToTheTableButKeepsItsBoundFree() {
    assertThat(PartitionScheme.of(catalog.table("p")).partitions())
        .extracting(Partitioning.Partition::tableId)
        .containsExactly(catalog.table("staying").id());
    catalog.assertRefuses(SAME_BOUND, "42P17", "would overlap partition \"leaving\"");
  }

  @Test
  void neitherTableMayChangeMeanwhile() {
    catalog.assertRefuses("ALTER TABLE leaving ADD w int", "55000", "incomplete detach");
    catalog.assertRefuses("ALTER TABLE p ADD w int", "55000", "already pending detach");
  }

  @Test
  void theSecondStepFreesTheTableAndItsBound() {
    catalog.run("ALTER TABLE p DETACH PARTITION leaving FINALIZE");
    assertThat(catalog.table("leaving").partitioning().isDetachPending()).isFalse();
    assertThat(catalog.table("leaving").isPartition()).isFalse();
    catalog.run(SAME_BOUND);
    assertThat(catalog.table("other").isPartition()).isTrue();
  }

  @Test
  void repeatingTheSecondStepChangesNothing() {
    long id = catalog.table("leaving").id();
    CatalogSnapshot done = PendingDetach.finalized(id, catalog.snapshot());
    assertThat(done).isNotSameAs(catalog.snapshot());
    assertThat(PendingDetach.finalized(id, done)).isSameAs(done);
  }
}
