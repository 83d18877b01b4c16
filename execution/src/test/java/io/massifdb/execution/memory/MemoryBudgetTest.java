package io.massifdb.execution.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import org.junit.jupiter.api.Test;

final class MemoryBudgetTest {
  private static final long MEBIBYTE = 1 << 20;

  @Test
  void aSmallQueryRunsWhenALargeOneHoldsAllOfTheNode() {
    MemoryPool pool = new MemoryPool(8 * MEBIBYTE);
    budget(pool).reserve(8 * MEBIBYTE);
    MemoryBudget other = budget(pool);

    other.reserve(1000);
    assertThatThrownBy(() -> other.reserve(MEBIBYTE)).isInstanceOf(SqlException.class);

    other.release(1000);
    assertThat(pool.usedBytes()).isEqualTo(8 * MEBIBYTE);
  }

  @Test
  void smallQueriesHaveAQuarterMoreAmongThem() {
    MemoryPool pool = new MemoryPool(MEBIBYTE);
    budget(pool).reserve(MEBIBYTE);
    budget(pool).reserve(MEBIBYTE / 4);

    assertThatThrownBy(() -> budget(pool).reserve(1)).isInstanceOf(SqlException.class);
  }

  @Test
  void theQuarterDoesNotOverflowAPoolWithoutALimit() {
    MemoryBudget budget = budget(new MemoryPool(Long.MAX_VALUE));
    budget.reserve(1);

    assertThat(budget.usedBytes()).isEqualTo(1);
  }

  private static MemoryBudget budget(MemoryPool pool) {
    return new MemoryBudget(Long.MAX_VALUE, Long.MAX_VALUE, pool);
  }
}
