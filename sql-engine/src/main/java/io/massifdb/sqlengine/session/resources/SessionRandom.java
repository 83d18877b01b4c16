package io.massifdb.sqlengine.session.resources;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.NumberText;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.sqlengine.transaction.DrawnValues;

/// `random()` of a session: the node's randomness until `setseed`, from then on the numbers that
/// PostgreSQL 15 gives (xoroshiro128** of Blackman and Vigna, seeded by SplitMix64).
final class SessionRandom {
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private final RandomSource unseeded;
  private final DrawnValues drawn;
  private boolean seeded;
  private long first;
  private long second;

  SessionRandom(RandomSource unseeded, DrawnValues drawn) {
    this.drawn = drawn;
    this.unseeded = unseeded;
  }

  /// @param seed from -1 to 1
  void seed(double seed) {
    if (!(Math.abs(seed) <= 1)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "setseed parameter " + NumberText.formatDouble(seed) + " is out of allowed range [-1,1]");
    }
    long bits = (long) ((0x1.0p52 - 1) * seed) + GOLDEN;
    // A repeat gets the numbers that were drawn, so the generator must stay behind them.
    if (!drawn.isSeenStatement()) {
      first = mixed(bits);
      second = mixed(bits + GOLDEN);
      seeded = true;
    }
  }

  boolean isSeeded() {
    return seeded;
  }

  /// At least 0, less than 1.
  double next() {
    return (nextLong() >>> 12) * 0x1.0p-52;
  }

  long nextLong() {
    return drawn.draw(DrawnValues.Kind.SEEDED_RANDOM, () -> seeded ? step() : unseeded.nextLong());
  }

  private long step() {
    long result = Long.rotateLeft(first * 5, 7) * 9;
    long both = first ^ second;
    first = Long.rotateLeft(first, 24) ^ both ^ (both << 16);
    second = Long.rotateLeft(both, 37);
    return result;
  }

  private static long mixed(long state) {
    long bits = (state ^ (state >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }
}
