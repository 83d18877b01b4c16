package io.massifdb.expression.datatype.embedding;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Texts, keys and sums of random embeddings, beside slow ways that are plainly right.
class EmbeddingValuesTest {
  private final Random random = new Random(1);

  private float anyFloat(TypeKind kind) {
    float value =
        kind == TypeKind.VECTOR
            ? Float.intBitsToFloat(random.nextInt())
            : Float.float16ToFloat((short) random.nextInt());
    return Float.isFinite(value) ? value : anyFloat(kind);
  }

  @Test
  void decimalsNearTheMiddleBetweenTwoFloatsAreRoundedOnce() {
    for (int i = 0; i < 50_000; i++) {
      float low = Math.scalb(random.nextFloat(), random.nextInt(-10, 30));
      String number =
          new BigDecimal(((double) low + Math.nextUp(low)) / 2)
              .round(new MathContext(random.nextInt(1, 22)))
              .toPlainString();
      assertThat(EmbeddingParser.parse("[" + number + ",-" + number + "]", TypeKind.VECTOR))
          .as(number)
          .containsExactly(Float.parseFloat(number), -Float.parseFloat(number));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"VECTOR", "HALFVEC"})
  void aTextGivesTheValueBack(TypeKind kind) {
    float[] elements = new float[Embeddings.DIMENSIONS_MAX];
    for (int i = 0; i < elements.length; i++) {
      elements[i] = anyFloat(kind);
    }
    String text =
        new EmbeddingType(kind)
            .format(Embeddings.datum(elements, kind), SqlType.of(kind), EvaluationContext.NONE);
    assertThat(Arrays.equals(EmbeddingParser.parse(text, kind), elements)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"VECTOR", "HALFVEC"})
  void keysSortAsTheElementsDo(TypeKind kind) {
    EmbeddingOrder order = new EmbeddingOrder(kind);
    for (int i = 0; i < 10_000; i++) {
      float[] a = {anyFloat(kind), anyFloat(kind)};
      float[] b = Arrays.copyOf(a, random.nextInt(1, 4));
      b[random.nextInt(b.length)] = i % 2 == 0 ? anyFloat(kind) : a[0];
      byte[] left = Embeddings.datum(a, kind);
      byte[] right = Embeddings.datum(b, kind);
      int expected = Integer.signum(Arrays.compare(withoutMinusZero(a), withoutMinusZero(b)));
      assertThat(Integer.signum(order.compare(left, right))).isEqualTo(expected);
      assertThat(Integer.signum(Arrays.compareUnsigned(order.key(left), order.key(right))))
          .isEqualTo(expected);
      assertThat(order.compare(order.value(order.key(left)), left)).isZero();
    }
  }

  private static float[] withoutMinusZero(float[] elements) {
    float[] plain = new float[elements.length];
    for (int i = 0; i < plain.length; i++) {
      plain[i] = elements[i] == 0 ? 0 : elements[i];
    }
    return plain;
  }

  /// The large terms cancel each other, so any rounding on the way would lose the small ones.
  @Test
  void aSumIsExactInAnyOrderAndInAnyParts() {
    List<Float> terms = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      float large = anyFloat(TypeKind.VECTOR);
      terms.addAll(List.of(large, -large, 0x1p-100f));
    }
    for (int parts = 1; parts < 10; parts++) {
      Collections.shuffle(terms, random);
      EmbeddingSums partial = new EmbeddingSums(TypeKind.VECTOR, false);
      partial.ensureGroups(parts);
      for (float term : terms) {
        partial.addRow(
            random.nextInt(parts),
            new Object[] {Embeddings.datum(new float[] {term, 1}, TypeKind.VECTOR)});
      }
      EmbeddingSums whole = new EmbeddingSums(TypeKind.VECTOR, false);
      whole.ensureGroups(1);
      for (int part = 0; part < parts; part++) {
        whole.merge(0, partial.state(part));
      }
      assertThat(Embeddings.floats((byte[]) requireNonNull(whole.result(0)), TypeKind.VECTOR))
          .containsExactly(500 * 0x1p-100f, 1500);
    }
  }
}
