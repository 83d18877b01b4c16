package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.RandomSource;
import java.security.SecureRandom;

/// Key rings that RocksDB's threads may share, which a seeded source does not allow.
public final class TestKeys implements RandomSource {
  private final SecureRandom random = new SecureRandom();

  public static KeyRing ring() {
    return KeyRing.generate(new TestKeys());
  }

  @Override
  public long nextLong() {
    return random.nextLong();
  }

  @Override
  public int nextInt(int bound) {
    return random.nextInt(bound);
  }

  @Override
  public double nextDouble() {
    return random.nextDouble();
  }

  @Override
  public void nextBytes(byte[] bytes) {
    random.nextBytes(bytes);
  }

  @Override
  public RandomSource split(String name) {
    return this;
  }
}
