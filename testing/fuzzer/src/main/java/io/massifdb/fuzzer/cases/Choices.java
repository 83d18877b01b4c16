package io.massifdb.fuzzer.cases;

import java.util.List;

/// SplitMix64: what a run chooses is the same for a seed on every machine.
public final class Choices {
  private static final long GAMMA = 0x9E3779B97F4A7C15L;

  private long state;

  Choices(long seed) {
    this.state = seed;
  }

  /// Those of one part of a run, which do not depend on how much the parts before it chose.
  public static Choices of(long seed, long part) {
    return new Choices(mix(seed * GAMMA + mix(part + 1)));
  }

  /// Further choices, whose use leaves these as they are.
  public Choices aside() {
    return new Choices(mix(~state));
  }

  private static long mix(long value) {
    long z = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
    return z ^ z >>> 31;
  }

  /// From 0 to bound - 1.
  public int below(int bound) {
    state += GAMMA;
    return (int) Math.unsignedMultiplyHigh(mix(state), bound);
  }

  public int between(int first, int last) {
    return first + below(last - first + 1);
  }

  public boolean percent(int share) {
    return below(100) < share;
  }

  public <T> T of(List<T> options) {
    return options.get(below(options.size()));
  }

  @SafeVarargs
  public final <T> T any(T... options) {
    return options[below(options.length)];
  }
}
