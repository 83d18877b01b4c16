package io.massifdb.execution.operator.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Vector;
import org.junit.jupiter.api.Test;

class DenseKeysTest {
  private static Vector keys(Long... values) {
    Vector keys = Vector.create(SqlType.INT8, values.length);
    for (Long value : values) {
      keys.append(value);
    }
    return keys;
  }

  @Test
  void onlyKeysWithinTheRangeHaveANumber() {
    DenseKeys dense = DenseKeys.of(keys(3L, null, -2L), 3);
    Vector others = keys(-2L, 3L, -3L, 4L, null, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 32);
    assertThat(dense.size()).isEqualTo(6);
    assertThat(dense.number(others, 0)).isZero();
    assertThat(dense.number(others, 1)).isEqualTo(5);
    for (int row = 2; row < others.size(); row++) {
      assertThat(dense.number(others, row)).isEqualTo(KeyTable.ABSENT);
    }
  }

  @Test
  void keysFarApartAreNotDense() {
    assertThat(DenseKeys.of(keys(1L, 100L), 2)).isNull();
    assertThat(DenseKeys.of(keys(Long.MIN_VALUE, Long.MAX_VALUE), 2)).isNull();
    assertThat(DenseKeys.of(keys(null, null), 2)).isNull();
  }
}
