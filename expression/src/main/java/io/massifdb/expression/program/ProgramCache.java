package io.massifdb.expression.program;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Caches the decoded form of recent programs. A program's bytes include its types and layout, so
/// no entry goes stale. Thread-safe if the values are.
final class ProgramCache<T> {
  static final int SLOTS = 256;
  static final int PROGRAM_BYTES_MAX = 1024;

  @SuppressWarnings("ArrayRecordComponent")
  private record Entry<T>(byte[] program, T value) {}

  /// Direct-mapped. Programs embed their parameters, so a miss must be cheap.
  private final AtomicReferenceArray<@Nullable Entry<T>> slots = new AtomicReferenceArray<>(SLOTS);

  private final Function<byte[], T> decode;

  ProgramCache(Function<byte[], T> decode) {
    this.decode = decode;
  }

  T get(byte[] program) {
    if (program.length > PROGRAM_BYTES_MAX) {
      return decode.apply(program);
    }
    int slot = Math.floorMod(Arrays.hashCode(program), SLOTS);
    Entry<T> entry = slots.get(slot);
    if (entry == null || !Arrays.equals(entry.program, program)) {
      entry = new Entry<>(program.clone(), decode.apply(program));
      slots.set(slot, entry);
    }
    return entry.value;
  }
}
