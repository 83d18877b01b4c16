package io.massifdb.sqlengine.state.plancache;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlengine.TestTables;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The plan has read one plain table and sixteen partitions, each of 1,000 rows.
class UsedStatisticsTest {
  private static final long PLAIN = 20_000;
  private static final long FIRST_PARTITION = 20_001;

  private final ChangingStatistics source = new ChangingStatistics();
  private final UsedStatistics used = new UsedStatistics(source);

  @BeforeEach
  void plan() {
    CatalogSnapshot catalog = TestTables.EMPTY;
    for (long id = PLAIN; id < FIRST_PARTITION + 16; id++) {
      TableDescriptor table = TestTables.table(id, "t" + id);
      catalog =
          catalog.with(
              id == PLAIN
                  ? table
                  : table.withPartitioning(table.partitioning().withParent(19_000)));
      assertThat(used.rowCount(id)).isEqualTo(1000);
    }
    used.under(catalog);
  }

  @Test
  void aTableThatThePlanDidNotReadDoesNotMatter() {
    source.replace(30_000, 5);
    assertThat(used.areCurrent()).isTrue();
  }

  @Test
  void anyNewStatisticsOfAPlainTableOutdateThePlan() {
    source.replace(PLAIN, 1000);
    assertThat(used.areCurrent()).isFalse();
  }

  @Test
  void thePlanOutlastsASmallChangeInOneOfSixteenPartitions() {
    source.replace(FIRST_PARTITION, 1999);
    assertThat(used.areCurrent()).isTrue();
    source.replace(FIRST_PARTITION + 1, 1001);
    assertThat(used.areCurrent()).isFalse();
  }

  @Test
  void aPartitionThatHasDoubledOutdatesThePlan() {
    source.replace(FIRST_PARTITION, 2000);
    assertThat(used.areCurrent()).isFalse();
  }
}
