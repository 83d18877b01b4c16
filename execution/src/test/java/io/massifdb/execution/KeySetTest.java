package io.massifdb.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.KeySet;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.Key;
import io.massifdb.testkit.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeySetTest {
  /// Long keys make blocks of few entries, and so a deep tree.
  @ParameterizedTest
  @CsvSource({"4, 20000", "9000, 300"})
  void answersAsASetInMemoryDoes(int keyBytes, int count) throws IOException {
    SpillSpace space = SpillSpace.open(new SimulatedDisk(), SpillSpace.DEFAULT_LIMIT_BYTES);
    MemoryBudget memory = new MemoryBudget(32 << 10, 64 << 10, new MemoryPool(1 << 20));
    Random random = new Random(1);
    Set<Key> expected = new HashSet<>();
    try (KeySet keys = new KeySet(space, memory, memory.operatorBytes(), () -> {})) {
      for (int i = 0; i < count; i++) {
        Key key = key(random.nextInt(2 * count), keyBytes);
        assertEquals(!expected.add(key), keys.contains(key));
        keys.add(key);
      }
      assertTrue(space.usedBytes() > 0);
      for (int i = 0; i <= 2 * count; i++) {
        Key key = key(i, keyBytes);
        assertEquals(expected.contains(key), keys.contains(key));
      }
    }
    assertEquals(0, space.usedBytes());
    assertEquals(0, memory.usedBytes());
  }

  private static Key key(int number, int bytes) {
    return new Key(ByteBuffer.allocate(bytes).putInt(number).array());
  }
}
