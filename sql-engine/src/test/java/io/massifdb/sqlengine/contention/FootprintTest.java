package io.massifdb.sqlengine.contention;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import org.junit.jupiter.api.Test;

class FootprintTest {
  private final Footprint footprint = new Footprint(1, "user");

  private static Key key(int number) {
    return Key.of(9, number >> 16, number >> 8, number);
  }

  @Test
  void theLastWriteCountsBeforeTheFirstLock() {
    footprint.add(key(31), false, "first lock");
    footprint.add(key(31), false, "second lock");
    footprint.add(key(256), true, "other row");
    assertThat(footprint.at(key(31)).statement()).isEqualTo("first lock");
    footprint.add(key(31), true, "first write");
    footprint.add(key(31), true, "second write");
    assertThat(footprint.at(key(31)).statement()).isEqualTo("second write");
    assertThat(footprint.at(key(32))).isNull();
  }

  @Test
  void aLargeTransactionKeepsASpanForEachStatement() {
    for (int i = 0; i < 100_000; i++) {
      footprint.add(key(i), true, i < 50_000 ? "lower" : "upper");
    }
    assertThat(footprint.at(key(49_999)).statement()).isEqualTo("lower");
    assertThat(footprint.at(key(50_000)).statement()).isEqualTo("upper");
    assertThat(footprint.at(key(100_000))).isNull();
    assertThat(footprint.bytes()).isLessThan(8192);
  }
}
