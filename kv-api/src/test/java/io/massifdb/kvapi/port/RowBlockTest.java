package io.massifdb.kvapi.port;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RowBlockTest {
  @Test
  void findsTheFirstRowAtOrAboveAKeyFromWhereverItStarts() {
    for (int size = 0; size < 40; size++) {
      byte[][] keys = new byte[size][];
      for (int i = 0; i < size; i++) {
        keys[i] = new byte[] {(byte) (2 * i + 1)};
      }
      RowBlock block = new RowBlock(keys, new byte[size][], (_, _) -> false);
      for (int key = 0; key <= 2 * size + 1; key++) {
        int expected = Math.min(key / 2, size);
        for (int from = 0; from <= expected; from++) {
          assertThat(block.ceiling(new byte[] {(byte) key}, from)).isEqualTo(expected);
        }
      }
    }
  }
}
