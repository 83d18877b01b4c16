package io.massifdb.expression.hashtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFilterTest {
  private static @Nullable KeyFilter filter(long... keys) {
    LongVector vector = new LongVector(SqlType.INT8, keys.length);
    for (long key : keys) {
      vector.appendLong(key);
    }
    vector.appendNull();
    return KeyFilter.of(vector);
  }

  private static KeyFilter travelled(long... keys) {
    ByteWriter out = new ByteWriter(16);
    Objects.requireNonNull(filter(keys)).writeTo(out);
    return KeyFilter.readFrom(new ByteReader(out.toBytes()));
  }

  @Test
  void neighboursAreToldApart() {
    KeyFilter filter = travelled(-5, 3, 64);
    for (long number = -200; number < 200; number++) {
      assertThat(filter.mayHave(number)).isEqualTo(number == -5 || number == 3 || number == 64);
    }
  }

  /// The product of the range and the number of keys decides how they are kept.
  @ParameterizedTest
  @ValueSource(longs = {1, 1000, 1L << 40, Long.MAX_VALUE})
  void everyKeyIsFoundAndFewOthers(long distance) {
    Random random = new Random(1);
    long[] keys = new long[10_000];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = distance == Long.MAX_VALUE ? random.nextLong() : i * distance * 2;
    }
    KeyFilter filter = travelled(keys);
    int others = 0;
    for (long key : keys) {
      assertThat(filter.mayHave(key)).isTrue();
      others += filter.mayHave(key + 1) ? 1 : 0;
    }
    assertThat(others).isLessThan(keys.length / 20);
  }

  @Test
  void theLargestFilterStillStopsMostOthers() {
    long[] keys = new long[1 << 19];
    Arrays.setAll(keys, i -> i * 12L);
    KeyFilter filter = travelled(keys);
    assertThat(Arrays.stream(keys).allMatch(filter::mayHave)).isTrue();
    assertThat(Arrays.stream(keys).filter(key -> filter.mayHave(key + 1)).count())
        .isLessThan(keys.length / 5);
  }

  @Test
  void withoutKeysNothingPasses() {
    assertThat(travelled().mayHave(0)).isFalse();
    assertThat(travelled().mayHave(Long.MAX_VALUE)).isFalse();
  }

  @Test
  void tooManyKeysAndOtherTypesHaveNone() {
    long[] keys = new long[1 << 20];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = i * 1000L;
    }
    assertThat(filter(keys)).isNull();
    assertThat(KeyFilter.of(Vector.create(SqlType.TEXT, 1))).isNull();
  }
}
