package io.massifdb.planner.scalar;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.scripts.Shop;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DisjunctionsTest {
  @Test
  void whatAllBranchesShareIsFactoredOut() {
    assertThat(
            Disjunctions.factored(conditions("(id = 1 AND coupon = 2) OR (id = 1 AND coupon > 5)")))
        .isEqualTo(conditions("id = 1", "coupon = 2 OR coupon > 5"));
  }

  @Test
  void aBranchWithNothingElseMakesTheRestTrue() {
    assertThat(Disjunctions.factored(conditions("id = 1 OR (id = 1 AND coupon = 2)")))
        .isEqualTo(conditions("id = 1"));
  }

  @Test
  void aVolatileConditionIsEvaluatedInEachBranch() {
    List<Expression> or =
        conditions("(random() < 0.5 AND id = 1) OR (random() < 0.5 AND coupon = 2)");
    assertThat(Disjunctions.factored(or)).isEqualTo(or);
  }

  @Test
  void aColumnGetsAConditionOnlyIfEveryBranchRestrictsIt() {
    assertThat(
            Disjunctions.implied(
                conditions("(id = 1 AND coupon = 2) OR (id > 5 AND coupon = 3)"), 0, 1))
        .isEqualTo(conditions("id = 1 OR id > 5"));
    assertThat(Disjunctions.implied(conditions("(id = 1 AND coupon = 2) OR coupon = 3"), 0, 1))
        .isEmpty();
  }

  private static List<Expression> conditions(String... texts) {
    return Stream.of(texts).map(Shop::condition).toList();
  }
}
