package io.massifdb.expression.distance;

/// Sums over the elements of two embeddings. Thread-safe.
///
/// All implementations give the same bits on every processor, because they add in the order that
/// [Lanes] describes and never fuse a multiplication with an addition. Distances are stored in
/// columns and indexes, and the nodes of one cluster may differ.
///
/// A `byte[]` holds little-endian floats, and its offset counts bytes. `length` counts elements.
public interface Kernels {
  /// The quickest implementation for this JVM. The first call may load a module of the JDK.
  static Kernels best() {
    return KernelChoice.BEST;
  }

  /// The implementation that every JVM can run.
  static Kernels plain() {
    return PlainKernels.INSTANCE;
  }

  /// Whether the implementation uses `jdk.incubator.vector`.
  boolean usesVectorInstructions();

  float dot(float[] a, int aOffset, float[] b, int bOffset, int length);

  float dot(byte[] a, int aOffset, byte[] b, int bOffset, int length);

  /// The square of the Euclidean distance.
  float squaredL2(float[] a, int aOffset, float[] b, int bOffset, int length);

  float squaredL2(byte[] a, int aOffset, byte[] b, int bOffset, int length);

  /// The sum of the absolute differences.
  float l1(float[] a, int aOffset, float[] b, int bOffset, int length);

  float l1(byte[] a, int aOffset, byte[] b, int bOffset, int length);

  /// The inner product of the weights with as many numbers of 4 bits. These fill `n` little-endian
  /// words, and nibble `j` of word `i`, counted from the lowest, belongs to weight `j × n + i`.
  int dotNibbles(int[] weights, byte[] nibbles, int offset);
}
