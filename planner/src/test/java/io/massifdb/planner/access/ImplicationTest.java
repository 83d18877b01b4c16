package io.massifdb.planner.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scripts.Shop;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A wrong proof would let a query read a partial index that lacks some of its rows.
class ImplicationTest {
  @ParameterizedTest(name = "{0} implies {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          status = 'open' AND id > 5 | status = 'open'                | true
          status = 'open'            | status IN ('open', 'lost')     | true
          status IN ('open', 'done') | status IN ('open', 'lost')     | false
          coupon > 10                | coupon > 5                     | true
          coupon > 5                 | coupon > 10                    | false
          coupon > 5                 | coupon >= 5                    | true
          coupon >= 5                | coupon > 5                     | false
          coupon = 5                 | coupon <= 5                    | true
          coupon = 5                 | coupon < 5                     | false
          coupon < 10                | coupon > 5                     | false
          id > 10                    | coupon > 5                     | false
          coupon = 5                 | coupon IS NOT NULL             | true
          coupon IS NULL             | coupon IS NOT NULL             | false
          coupon = 5                 | coupon > 1 OR status = 'open'  | true
          coupon = 5 OR id = 1       | coupon = 5                     | false
          """)
  void provesOnlyWhatIsTrue(String query, String predicate, boolean holds) {
    assertThat(
            Implication.holds(
                ExpressionTree.conjuncts(Shop.condition(query)), Shop.condition(predicate)))
        .isEqualTo(holds);
  }
}
