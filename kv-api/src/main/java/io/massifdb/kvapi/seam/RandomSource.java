package io.massifdb.kvapi.seam;

/// A source of randomness. Each component owns a split, so its use does not affect the values that
/// others get.
public interface RandomSource {
  long nextLong();

  /// Uniform in [0, bound).
  int nextInt(int bound);

  /// Uniform in [0, 1).
  double nextDouble();

  /// Bytes fit for keys and nonces in production; deterministic in simulation.
  void nextBytes(byte[] bytes);

  /// An independent source that depends only on this one's seed and `name`.
  RandomSource split(String name);
}
