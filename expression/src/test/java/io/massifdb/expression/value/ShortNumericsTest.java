package io.massifdb.expression.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Short plain numbers are read without a pattern. A leading blank makes a text go the long way.
class ShortNumericsTest {
  private static String outcome(String text) {
    try {
      return NumberText.parseNumeric(text).toString();
    } catch (SqlException error) {
      return "error " + error.state().code();
    }
  }

  @Test
  void bothWaysAgree() {
    Random random = new Random(3);
    int valid = 0;
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder(random.nextInt(3) == 0 ? "-" : "");
      for (int length = random.nextInt(22); length > 0; length--) {
        String letters = random.nextInt(8) == 0 ? "....-/:" : "0001599";
        text.append(letters.charAt(random.nextInt(letters.length())));
      }
      String expected = outcome(" " + text);
      valid += expected.startsWith("error") ? 0 : 1;
      assertThat(outcome(text.toString())).as("%s", text).isEqualTo(expected);
    }
    assertThat(valid).isBetween(5_000, 15_000);
  }
}
