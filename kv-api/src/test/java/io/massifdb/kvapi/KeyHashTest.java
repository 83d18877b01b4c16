package io.massifdb.kvapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyHashTest {
  @Test
  void consecutiveIdsHaveDistinctHashes() {
    int ids = 200_000;
    long hashes =
        IntStream.range(0, ids)
            .map(id -> Key.of(7, 1, 0x80, id >> 16, id >> 8, id).hashCode())
            .distinct()
            .count();
    assertThat(hashes).isEqualTo(ids);
  }
}
