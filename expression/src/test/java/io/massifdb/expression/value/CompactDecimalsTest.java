package io.massifdb.expression.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.aggregate.NumericSumAccumulator;
import io.massifdb.expression.vector.Accumulator;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Numbers in a long behave as the decimals they stand for, also where a long ends.
class CompactDecimalsTest {
  private static BigDecimal decimal(Random random) {
    BigInteger unscaled = new BigInteger(1 + random.nextInt(70), random);
    return new BigDecimal(random.nextBoolean() ? unscaled : unscaled.negate(), random.nextInt(20));
  }

  @Test
  void arithmeticIsThatOfBigDecimal() {
    Random random = new Random(7);
    for (int i = 0; i < 100_000; i++) {
      BigDecimal a = decimal(random);
      BigDecimal b = decimal(random);
      Numeric x = Numeric.of(a);
      Numeric y = Numeric.of(b);
      assertThat(NumericArithmetic.add(x, y)).hasToString(a.add(b).toPlainString());
      assertThat(NumericArithmetic.subtract(x, y)).hasToString(a.subtract(b).toPlainString());
      assertThat(NumericArithmetic.multiply(x, y)).hasToString(a.multiply(b).toPlainString());
      assertThat(Integer.signum(x.compareTo(y))).isEqualTo(a.compareTo(b));
    }
  }

  @Test
  void equalNumbersHaveOneHashWhateverTheirForm() {
    Numeric compact = Numeric.of(new BigDecimal("1.5"));
    Numeric wide = Numeric.of(new BigDecimal("1.5000000000000000000000000"));
    assertThat(compact.isCompact()).isTrue();
    assertThat(wide.isCompact()).isFalse();
    assertThat(compact).isEqualTo(wide).hasSameHashCodeAs(wide);
  }

  @Test
  void sumsKeepTheLargestScaleAndDoNotOverflow() {
    Accumulator sum = new NumericSumAccumulator(/* average= */ false);
    sum.ensureGroups(1);
    Stream.of("9000000000000000.00", "90000000000000000.5", "0.000", "-1")
        .map(text -> Numeric.of(new BigDecimal(text)))
        .forEach(value -> sum.addRow(0, new Object[] {value}));
    assertThat(sum.result(0)).hasToString("98999999999999999.500");
    for (int i = 0; i < 200; i++) {
      sum.addRow(0, new Object[] {Numeric.of(Long.MAX_VALUE)});
    }
    assertThat(sum.result(0)).hasToString("1844773407370955161399.500");
  }
}
