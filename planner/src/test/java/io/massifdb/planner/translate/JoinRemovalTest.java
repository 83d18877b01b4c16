package io.massifdb.planner.translate;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.planner.scripts.Shop;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinRemovalTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "c.id = o.customer_id",
        "o.status = c.email",
        "c.id = o.coupon AND c.region_id = 1"
      })
  void anUnreadLeftJoinOnAUniqueKeyIsRemoved(String on) {
    assertThat(Shop.explain("SELECT o.id FROM orders o LEFT JOIN customers c ON " + on))
        .noneMatch(it -> it.contains("customers"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "c.name = o.status",
        "c.id > o.customer_id",
        "c.id = c.referrer_id",
        "c.id = o.customer_id OR c.id = o.coupon"
      })
  void aJoinThatMayFindTwoPartnersStays(String on) {
    assertThat(Shop.explain("SELECT o.id FROM orders o LEFT JOIN customers c ON " + on))
        .anyMatch(it -> it.contains("on customers"));
  }

  @Test
  void aJoinWhoseColumnsAreReadStays() {
    assertThat(Shop.explain("SELECT c.name FROM orders o LEFT JOIN customers c ON c.id = o.coupon"))
        .anyMatch(it -> it.contains("on customers"));
  }
}
