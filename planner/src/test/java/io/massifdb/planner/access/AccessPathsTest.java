package io.massifdb.planner.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.planner.scripts.Shop;
import org.junit.jupiter.api.Test;

class AccessPathsTest {
  @Test
  void aSelectiveConditionReadsItsIndex() {
    assertThat(Shop.explain("SELECT * FROM orders WHERE placed = '2021-05-05'"))
        .anyMatch(it -> it.contains("using orders_placed"));
  }

  @Test
  void aConditionThatKeepsMostRowsReadsTheTable() {
    assertThat(Shop.explain("SELECT * FROM orders WHERE placed > '2020-05-05'"))
        .contains("Table Scan on orders");
  }

  @Test
  void theOperandsOfAnOrReadAnIndexEach() {
    assertThat(Shop.explain("SELECT * FROM orders WHERE placed = '2021-05-05' OR customer_id = 7"))
        .anyMatch(it -> it.contains("using orders_placed"))
        .anyMatch(it -> it.contains("using orders_customer"));
  }

  @Test
  void oneOperandWithoutAnIndexMakesTheOthersUseless() {
    assertThat(Shop.explain("SELECT * FROM orders WHERE placed = '2021-05-05' OR coupon = 7"))
        .contains("Table Scan on orders");
  }

  @Test
  void theFirstRowsOfAnOrderComeFromAnIndexWithoutASort() {
    assertThat(Shop.explain("SELECT * FROM orders ORDER BY placed LIMIT 5"))
        .anyMatch(it -> it.contains("using orders_placed"))
        .noneMatch(it -> it.contains("Sort"));
  }
}
