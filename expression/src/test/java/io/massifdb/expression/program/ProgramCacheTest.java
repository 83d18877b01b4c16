package io.massifdb.expression.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramCacheTest {
  private final ProgramCache<byte[]> cache = new ProgramCache<>(byte[]::clone);

  @Test
  void decodesARepeatedProgramOnce() {
    assertThat(cache.get(new byte[] {1, 2})).isSameAs(cache.get(new byte[] {1, 2}));
  }

  @Test
  void tellsApartProgramsThatShareAPlace() {
    for (int i = 0; i < 4 * ProgramCache.SLOTS; i++) {
      byte[] program = {(byte) (i >> 8), (byte) i};
      assertThat(cache.get(program)).isEqualTo(program);
    }
  }

  @Test
  void keepsNoLongProgram() {
    byte[] program = new byte[ProgramCache.PROGRAM_BYTES_MAX + 1];
    byte[] first = cache.get(program);
    assertThat(cache.get(program)).isNotSameAs(first);
  }
}
