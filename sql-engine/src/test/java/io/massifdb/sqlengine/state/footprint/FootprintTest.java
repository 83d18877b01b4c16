package io.massifdb.sqlengine.state.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.state.footprint.BlockerHint.Act;
import org.junit.jupiter.api.Test;

class FootprintTest {
  private final Footprint footprint = new Footprint(1, "user");

  private static Key key(int number) {
    return Key.of(9, number >> 16, number >> 8, number);
  }

  @Test
  void aChangeIsOfTheLastWriteAndALockOfTheFirstToTakeIt() {
    footprint.add(KeySpan.of(key(31)), Act.SPECULATES, "read");
    assertThat(footprint.at(key(31), Act.LOCKS).statement()).isEqualTo("read");
    footprint.add(key(31), Act.LOCKS, "first lock");
    footprint.add(key(31), Act.LOCKS, "second lock");
    footprint.add(key(256), Act.WRITES, "other row");
    assertThat(footprint.at(key(31), Act.WRITES).statement()).isEqualTo("first lock");
    footprint.add(key(31), Act.WRITES, "first write");
    footprint.add(key(31), Act.WRITES, "second write");
    assertThat(footprint.at(key(31), Act.WRITES).statement()).isEqualTo("second write");
    assertThat(footprint.at(key(31), Act.LOCKS).statement()).isEqualTo("first lock");
    assertThat(footprint.at(key(31), Act.SPECULATES).statement()).isEqualTo("read");
    assertThat(footprint.at(key(32), Act.LOCKS)).isNull();
  }

  @Test
  void aLargeTransactionKeepsASpanForEachStatement() {
    for (int i = 0; i < 100_000; i++) {
      footprint.add(key(i), Act.WRITES, i < 50_000 ? "lower" : "upper");
    }
    assertThat(footprint.at(key(49_999), Act.WRITES).statement()).isEqualTo("lower");
    assertThat(footprint.at(key(50_000), Act.WRITES).statement()).isEqualTo("upper");
    assertThat(footprint.at(key(100_000), Act.WRITES)).isNull();
    assertThat(footprint.bytes()).isLessThan(8192);
  }
}
