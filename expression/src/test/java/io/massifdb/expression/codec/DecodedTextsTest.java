package io.massifdb.expression.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Decoded texts stay in the bytes that they came in, and never change those bytes.
class DecodedTextsTest {
  private static final List<SqlType> TYPES = List.of(SqlType.TEXT, SqlType.TEXT);
  private static final String WIDE = "x".repeat(10_000);

  private final byte[] encoded =
      BatchCodec.encode(new Batch(3, texts("één", null, ""), texts(WIDE, "b", null)));
  private final Batch decoded = BatchCodec.decode(encoded, TYPES);

  @Test
  void valuesAreNotCopied() {
    assertThat(((BytesVector) decoded.column(0)).data()).isSameAs(encoded);
    assertThat(values(decoded.column(0))).containsExactly("één", null, "");
    assertThat(values(decoded.column(1))).containsExactly(WIDE, "b", null);
    assertThat(decoded.memoryBytes()).isBetween(10_000L, 11_000L);
  }

  @Test
  void writingLeavesTheBytesAlone() {
    byte[] before = encoded.clone();
    decoded.column(0).append("");
    decoded.column(0).set(1, "two");
    decoded.column(1).clear();
    decoded.column(1).append("new");
    assertThat(values(decoded.column(0))).containsExactly("één", "two", "", "");
    assertThat(values(decoded.column(1))).containsExactly("new");
    assertThat(encoded).isEqualTo(before);
  }

  @Test
  void aValueThatIsCutOffIsRefused() {
    byte[] cut = Arrays.copyOf(encoded, encoded.length - 1);
    assertThatThrownBy(() -> BatchCodec.decode(cut, TYPES)).isInstanceOf(SqlException.class);
  }

  @Test
  void aCopyOfChosenRowsTakesOnlyTheRoomThatTheyNeed() {
    Vector copy = texts("a");
    copy.appendFrom(decoded.column(1), new int[] {1, 2, 0, 1, 0}, 1, 4);
    assertThat(values(copy)).containsExactly("a", null, WIDE, "b");
    assertThat(copy.memoryBytes()).isLessThan(11_000);
  }

  private static Vector texts(@Nullable String... values) {
    Vector vector = Vector.create(SqlType.TEXT, 1);
    Arrays.stream(values).forEach(vector::append);
    return vector;
  }

  private static List<@Nullable Object> values(Vector vector) {
    return IntStream.range(0, vector.size()).mapToObj(vector::get).toList();
  }
}
