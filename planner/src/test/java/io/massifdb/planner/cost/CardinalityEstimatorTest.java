package io.massifdb.planner.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.scripts.Shop;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardinalityEstimatorTest {
  /// The counts follow from the statistics in `shop.txt`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT * FROM orders                                                | 1000000
          SELECT * FROM orders WHERE id IN (1, 2, 3)                          | 3
          SELECT * FROM orders WHERE customer_id = 7                          | 20
          SELECT * FROM orders WHERE status = 'lost'                          | 1000
          SELECT * FROM orders LIMIT 5                                        | 5
          SELECT * FROM regions LIMIT 500                                     | 10
          SELECT count(*) FROM orders                                         | 1
          SELECT category FROM products GROUP BY category                     | 20
          SELECT * FROM orders o JOIN customers c ON c.id = o.customer_id     | 1000000
          SELECT * FROM regions, products                                     | 20000
          SELECT id FROM regions UNION ALL SELECT id FROM products            | 2010
          """)
  void statisticsGiveTheRows(String query, double rows) {
    assertThat(new CardinalityEstimator(Shop.statistics()).rows(Shop.plan(query)))
        .isCloseTo(rows, withinPercentage(1));
  }

  /// Of the pairs of 100 left and 1,000 right rows, 20 match.
  @ParameterizedTest
  @CsvSource({
    "INNER, 20",
    "LEFT, 100",
    "RIGHT, 1000",
    "FULL, 1000",
    "SEMI, 20",
    "ANTI, 80",
    "RIGHT_ANTI, 980"
  })
  void aJoinKeepsTheRowsThatItsKindPromises(JoinKind kind, double rows) {
    assertThat(CardinalityEstimator.joinRows(kind, 100, 1000, 0.0002))
        .isCloseTo(rows, withinPercentage(1));
  }

  @Test
  void aSemiJoinHasAtMostItsLeftRowsAndNoJoinIsEstimatedEmpty() {
    assertThat(CardinalityEstimator.joinRows(JoinKind.SEMI, 100, 1000, 0.5)).isEqualTo(100);
    assertThat(CardinalityEstimator.joinRows(JoinKind.ANTI, 100, 1000, 0.5)).isOne();
    assertThat(CardinalityEstimator.joinRows(JoinKind.INNER, 100, 1000, 0)).isOne();
  }

  @Test
  void theMostSelectiveConditionCountsFullyAndEachFurtherOneHalfAsMuch() {
    assertThat(CardinalityEstimator.combinedSelectivity(List.of(0.25, 0.01)))
        .isCloseTo(0.01 * 0.5, withinPercentage(1));
  }
}
