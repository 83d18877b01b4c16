package io.massifdb.sqlengine.transaction.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.systemcatalog.state.StatementCost;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatementRegistryTest {
  private final StatementRegistry registry = new StatementRegistry();

  private StatementEntry entry(String sql) {
    return registry.entry(sql, sql, 10, "massif", 5);
  }

  @Test
  void aFloodOfCheapStatementsLeavesTheCostlyOnes() {
    StatementEntry costly = entry("SELECT costly");
    costly.planned(1_000_000_000);
    for (int i = 0; i < 2 * StatementRegistry.ENTRIES_MAX; i++) {
      entry("SAVEPOINT s" + i).planned(1000);
    }
    assertThat(registry.all())
        .contains(costly)
        .hasSizeLessThanOrEqualTo(StatementRegistry.ENTRIES_MAX);
    assertThat(registry.evictions()).isPositive();
  }

  @Test
  void plansAreGivenUpBeforeTheyTakeTooMuchRoom() {
    for (int i = 0; i < 100; i++) {
      StatementEntry entry = entry("SELECT c" + i);
      entry.planned(i + 1);
      registry.keep(entry, new PhysicalPlan.Values(List.of(), List.of()), 30_000);
    }
    assertThat(registry.all())
        .hasSize(100)
        .filteredOn(it -> it.plan() != null)
        .hasSizeBetween(1, 11)
        .contains(entry("SELECT c99"));
  }

  @Test
  void fullTextsAreGivenUpBeforeTheyTakeTooMuchRoom() {
    String columns = "a_long_name, ".repeat(2000);
    for (int i = 0; i < 400; i++) {
      entry("SELECT " + columns + "c" + i).planned(i == 0 ? 1_000_000_000 : 1);
    }
    assertThat(registry.all())
        .hasSize(400)
        .filteredOn(it -> it.fullText() != null)
        .hasSizeBetween(
            100, (int) (StatementRegistry.FULL_TEXT_CHARACTERS_MAX / columns.length()) + 1)
        .contains(entry("SELECT " + columns + "c0"));
  }

  @Test
  void aResetDropsWhatItNamesAndCountingBeginsAnew() {
    StatementEntry one = entry("SELECT a");
    StatementEntry other = entry("SELECT b");
    registry.reset(new StatementCost.Key(0, 0, one.key.queryId()));
    assertThat(registry.all()).containsExactly(other);
    assertThat(entry("SELECT a")).isNotSameAs(one).isIn(registry.all());
  }

  @Test
  void aKnownTextFindsItsEntryWithoutAllocating() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    StatementEntry first = entry("SELECT a FROM t WHERE id = $1");
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 10_000; i++) {
      entry("SELECT a FROM t WHERE id = $1").planned(1);
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(80_000);
    assertThat(first.cost(1, 0).planning().count()).isEqualTo(10_000);
  }
}
