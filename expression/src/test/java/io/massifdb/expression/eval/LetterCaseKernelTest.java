package io.massifdb.expression.eval;

import static io.massifdb.expression.eval.KernelCheck.agreed;
import static io.massifdb.expression.eval.KernelCheck.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Letters are converted in the bytes, with the answers of the functions.
class LetterCaseKernelTest {
  @Test
  void agreesWithTheFunctions() {
    String ascii =
        IntStream.range(1, 128).mapToObj(Character::toString).collect(Collectors.joining());
    Random random = new Random(5);
    List<String> texts = new ArrayList<>(Collections.singleton(null));
    for (int i = 0; i < 3_000; i++) {
      texts.add(KernelCheck.text(random, i % 2 == 0 ? ascii : ascii + "éÉßİıȺⱥ\u212a𐐀😀", 30));
    }
    for (String name : List.of("lower", "upper")) {
      Expression.Call call = call(name, new Expression.Column(0, SqlType.TEXT));
      assertThat(agreed(call, LetterCaseKernel.class, SqlType.TEXT, texts)).isNotEqualTo(texts);
    }
  }

  @Test
  void aCollationKeepsItsOwnCases() {
    SqlType turkish = SqlType.TEXT.withCollation(Collation.icu("tr", "tr", true));
    Expression.Call call = call("upper", new Expression.Column(0, turkish));
    assertThat(agreed(call, CallNode.class, turkish, List.of("i"))).containsExactly("İ");
  }
}
