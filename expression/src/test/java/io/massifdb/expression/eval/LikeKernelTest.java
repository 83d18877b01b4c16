package io.massifdb.expression.eval;

import static io.massifdb.expression.eval.KernelCheck.agreed;
import static io.massifdb.expression.eval.KernelCheck.call;
import static io.massifdb.expression.eval.KernelCheck.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A constant pattern is searched for in the bytes, with the answers of the general matcher.
class LikeKernelTest {
  private static Expression.Call like(String operator, SqlType type, String pattern) {
    return call(
        operator, new Expression.Column(0, type), new Expression.Constant(pattern, SqlType.TEXT));
  }

  /// Tries 40,000 pairs, and returns how many of them gave true.
  private static int compare(String operator, String letters, String wildcards) {
    Random random = new Random(11);
    int matches = 0;
    for (int i = 0; i < 4_000; i++) {
      String pattern = text(random, letters + wildcards, 7);
      List<String> values = new ArrayList<>(Collections.singleton(null));
      while (values.size() <= 10) {
        values.add(text(random, letters, 10));
      }
      boolean endsInEscape = pattern.replace("\\\\", "").endsWith("\\");
      Class<?> node = endsInEscape ? CallNode.class : LikeKernel.class;
      List<Object> answers =
          agreed(like(operator, SqlType.TEXT, pattern), node, SqlType.TEXT, values);
      matches += Collections.frequency(answers, true);
    }
    return matches;
  }

  @Test
  void agreesWithTheGeneralMatcher() {
    assertThat(compare("~~", "abé", "%%")).isBetween(4_000, 36_000);
    assertThat(compare("!~~", "abé", "%%")).isBetween(4_000, 36_000);
  }

  @Test
  void anUnderscoreTakesOneCharacterOfAnyWidth() {
    assertThat(compare("~~", "aé€😀", "%%%___")).isBetween(4_000, 36_000);
  }

  @Test
  void anEscapedWildcardIsItself() {
    assertThat(compare("~~", "é%_\\", "%%\\")).isBetween(2_000, 36_000);
  }

  /// The Kelvin sign and İ have lower cases in ASCII, and that of Ⱥ is longer than itself.
  @Test
  void ignoresCaseAsTheGeneralMatcherDoes() {
    assertThat(compare("~~*", "aAzZ@[", "%%%%_")).isBetween(2_000, 36_000);
    assertThat(compare("~~*", "kK\u212aiİıȺⱥ𐐀𐐨", "%%%%%%%_\\")).isBetween(2_000, 36_000);
    assertThat(compare("!~~*", "σςΣßẞ", "%%%_")).isBetween(2_000, 38_000);
  }

  @Test
  void collationsKeepTheirOwnCases() {
    SqlType turkish = SqlType.TEXT.withCollation(Collation.icu("tr", "tr", true));
    assertThat(agreed(like("~~*", turkish, "I"), CallNode.class, turkish, List.of("i", "ı")))
        .containsExactly(false, true);

    Expression.Call plain = like("~~*", SqlType.TEXT, "É");
    Expression.Call ascii =
        new Expression.Call(
            AsciiFunctions.under("C", plain.function()), plain.arguments(), plain.type());
    assertThat(agreed(ascii, CallNode.class, SqlType.TEXT, List.of("é", "É")))
        .containsExactly(false, true);
  }
}
