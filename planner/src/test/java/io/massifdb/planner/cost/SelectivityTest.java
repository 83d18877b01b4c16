package io.massifdb.planner.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.planner.scripts.Shop;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectivityTest {
  private final TableDescriptor orders = Shop.orders();
  private final Selectivity selectivity =
      new Selectivity(
          column -> Shop.statistics().table(orders.id()).column(orders.columns().get(column).id()));

  /// The shares follow from the statistics of `orders` in `shop.txt`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          status = 'open'                    | 0.049
          status <> 'done'                   | 0.05
          status IN ('open', 'lost')         | 0.05
          coupon IS NULL                     | 0.8
          coupon IS NOT NULL                 | 0.2
          coupon = 7                         | 0.002
          coupon <> 7                        | 0.198
          coupon = coupon                    | 0.2
          coupon = customer_id               | 0.00002
          placed < '2021-01-01'              | 0.25
          '2021-01-01' < placed              | 0.75
          status = 'open' AND coupon IS NULL | 0.0392
          status = 'open' OR coupon IS NULL  | 0.8098
          """)
  void statisticsGiveTheShare(String condition, double share) {
    assertThat(of(condition)).isCloseTo(share, withinPercentage(1));
  }

  @Test
  void twoBoundsOfAColumnAreOneRangeAndNotTwoIndependentConditions() {
    assertThat(of("placed >= '2021-01-01' AND placed < '2022-01-01'"))
        .isCloseTo(0.25, withinPercentage(1));
  }

  @Test
  void ofTwoBoundsOnOneSideTheTighterCounts() {
    double tighter = of("id < 1000");
    assertThat(of("id < 1000 AND id < 500000")).isEqualTo(tighter);
    assertThat(of("id < 500000 AND id < 1000")).isEqualTo(tighter);
  }

  @Test
  void statisticsNeverProveARangeEmpty() {
    assertThat(of("id > 2000000 AND id < 3000000")).isGreaterThanOrEqualTo(0.0001);
  }

  @Test
  void withoutStatisticsALongListKeepsAtMostHalf() {
    String values =
        IntStream.range(0, 80).mapToObj(String::valueOf).collect(Collectors.joining(","));
    assertThat(Selectivity.withoutStatistics(Shop.condition("id IN (1, 2, 3)")))
        .isCloseTo(0.03, withinPercentage(1));
    assertThat(Selectivity.withoutStatistics(Shop.condition("id IN (" + values + ")")))
        .isEqualTo(0.5);
  }

  private double of(String condition) {
    return selectivity.of(Shop.condition(condition));
  }
}
