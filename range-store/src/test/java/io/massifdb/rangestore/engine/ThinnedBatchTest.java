package io.massifdb.rangestore.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.testkit.MemoryEngine;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ThinnedBatchTest {
  @Test
  void aBatchWithoutItsOverwrittenOperationsLeavesTheSameState() {
    Random random = new Random(1);
    MemoryEngine whole = new MemoryEngine();
    MemoryEngine thinned = new MemoryEngine();
    for (int round = 0; round < 100; round++) {
      WriteBatch batch = new WriteBatch();
      for (int i = 0; i < 60; i++) {
        Family family = List.of(Family.values()).get(random.nextInt(Family.values().length));
        byte[] key = {(byte) random.nextInt(6)};
        switch (random.nextInt(8)) {
          case 0 -> batch.deleteRange(family, key, new byte[] {(byte) (key[0] + 2)});
          case 1, 2 -> batch.delete(family, key);
          default -> batch.put(family, key, new byte[random.nextInt(300)]);
        }
      }
      WriteBatch fewer = WriteBatch.decode(batch.withoutOverwritten().encode());
      assertThat(fewer.count()).isLessThan(batch.count());
      whole.write(batch);
      thinned.write(fewer);
      for (Family family : Family.values()) {
        for (byte key = 0; key < 6; key++) {
          assertThat(thinned.get(family, new byte[] {key}))
              .isEqualTo(whole.get(family, new byte[] {key}));
        }
      }
    }
  }
}
