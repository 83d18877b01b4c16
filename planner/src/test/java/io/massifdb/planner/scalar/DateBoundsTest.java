package io.massifdb.planner.scalar;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.scripts.Shop;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// [ConstantFolder] applies the rewrite to every condition that [Shop] translates.
class DateBoundsTest {
  @ParameterizedTest
  @CsvSource({
    "<, 00:00, <",
    "<, 12:00, <=",
    ">=, 00:00, >=",
    ">=, 12:00, >",
    "<=, 12:00, <=",
    ">, 12:00, >",
    "=, 00:00, ="
  })
  void aTimestampBecomesTheDateThatKeepsTheSameRows(String written, String time, String rewritten) {
    // The first day lies before the epoch, and so tests the rounding of negative timestamps.
    for (String day : List.of("1968-12-01", "2021-05-05")) {
      assertThat(
              Shop.condition(
                  "placed::timestamp %s timestamp '%s %s'".formatted(written, day, time)))
          .isEqualTo(Shop.condition("placed %s date '%s'".formatted(rewritten, day)));
    }
  }

  @Test
  void aConstantOnTheLeftMirrorsTheOperator() {
    assertThat(Shop.condition("timestamp '2021-05-05 12:00' > placed::timestamp"))
        .isEqualTo(Shop.condition("placed <= date '2021-05-05'"));
  }

  @Test
  void noDateEqualsATimeAfterMidnight() {
    Expression.Call call =
        (Expression.Call) Shop.condition("placed::timestamp = timestamp '2021-05-05 12:00'");
    assertThat(call.arguments())
        .extracting(it -> it.type().kind())
        .containsOnly(TypeKind.TIMESTAMP);
  }
}
