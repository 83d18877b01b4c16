package io.massifdb.expression.hashtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Vector;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowKeysTest {
  /// One column lies in the slots, two are encoded.
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void keysAreNumberedAsTheyFirstCome(int width) {
    Random random = new Random(1);
    Vector column = Vector.create(SqlType.INT8, 16);
    for (int i = 0; i < 20_000; i++) {
      column.append(i % 999 == 7 ? null : (random.nextInt(200) - 100L) << random.nextInt(64));
    }
    Vector[] columns = Collections.nCopies(width, column).toArray(Vector[]::new);
    Map<Object, Integer> expected = new HashMap<>();
    try (RowKeys keys =
        RowKeys.of(Collections.nCopies(width, SqlType.INT8), MemoryAccount.UNBOUNDED)) {
      for (int row = 0; row < column.size(); row++) {
        assertThat(keys.find(columns, row))
            .isEqualTo(expected.getOrDefault(column.get(row), KeyTable.ABSENT));
        expected.putIfAbsent(column.get(row), expected.size());
        assertThat(keys.add(columns, row)).isEqualTo(expected.get(column.get(row)));
      }
      assertThat(keys.size()).isEqualTo(expected.size());
    }
  }
}
