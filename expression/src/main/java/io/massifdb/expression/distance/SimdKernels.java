package io.massifdb.expression.distance;

import static io.massifdb.expression.distance.Lanes.at;
import static io.massifdb.expression.distance.Lanes.square;

import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/// The [Kernels] on the JDK's Vector API. Each pass over the elements computes two registers of
/// partial sums, so registers of 256 bits need one pass and those of 128 bits two.
///
/// The methods share no helpers that take or return a vector. Unless the compiler inlined such a
/// helper, each vector would be allocated on the heap.
final class SimdKernels implements Kernels {
  private static final int PREFERRED_BITS = FloatVector.SPECIES_PREFERRED.vectorBitSize();
  private static final VectorSpecies<Float> FLOATS =
      PREFERRED_BITS >= 256 ? FloatVector.SPECIES_256 : FloatVector.SPECIES_128;
  private static final VectorSpecies<Byte> BYTES = FLOATS.withLanes(byte.class);
  private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Byte> INT_BYTES = INTS.withLanes(byte.class);
  private static final int WIDTH = FLOATS.length();
  private static final int WIDTH_BYTES = BYTES.length();

  static boolean suitProcessor() {
    return PREFERRED_BITS >= 128;
  }

  @Override
  public boolean usesVectorInstructions() {
    return true;
  }

  @Override
  public float dot(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        FloatVector a0 = FloatVector.fromArray(FLOATS, a, aOffset + i);
        FloatVector b0 = FloatVector.fromArray(FLOATS, b, bOffset + i);
        FloatVector a1 = FloatVector.fromArray(FLOATS, a, aOffset + i + WIDTH);
        FloatVector b1 = FloatVector.fromArray(FLOATS, b, bOffset + i + WIDTH);
        sum0 = sum0.add(a0.mul(b0));
        sum1 = sum1.add(a1.mul(b1));
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += a[aOffset + i] * b[bOffset + i];
    }
    return sum;
  }

  @Override
  public float dot(byte[] a, int aOffset, byte[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane * Float.BYTES; i < blocks * Float.BYTES; i += Lanes.COUNT * Float.BYTES) {
        FloatVector a0 = ByteVector.fromArray(BYTES, a, aOffset + i).reinterpretAsFloats();
        FloatVector b0 = ByteVector.fromArray(BYTES, b, bOffset + i).reinterpretAsFloats();
        FloatVector a1 =
            ByteVector.fromArray(BYTES, a, aOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        FloatVector b1 =
            ByteVector.fromArray(BYTES, b, bOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        sum0 = sum0.add(a0.mul(b0));
        sum1 = sum1.add(a1.mul(b1));
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += at(a, aOffset, i) * at(b, bOffset, i);
    }
    return sum;
  }

  @Override
  public float squaredL2(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        FloatVector a0 = FloatVector.fromArray(FLOATS, a, aOffset + i);
        FloatVector b0 = FloatVector.fromArray(FLOATS, b, bOffset + i);
        FloatVector a1 = FloatVector.fromArray(FLOATS, a, aOffset + i + WIDTH);
        FloatVector b1 = FloatVector.fromArray(FLOATS, b, bOffset + i + WIDTH);
        FloatVector difference0 = a0.sub(b0);
        sum0 = sum0.add(difference0.mul(difference0));
        FloatVector difference1 = a1.sub(b1);
        sum1 = sum1.add(difference1.mul(difference1));
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += square(a[aOffset + i] - b[bOffset + i]);
    }
    return sum;
  }

  @Override
  public float squaredL2(byte[] a, int aOffset, byte[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane * Float.BYTES; i < blocks * Float.BYTES; i += Lanes.COUNT * Float.BYTES) {
        FloatVector a0 = ByteVector.fromArray(BYTES, a, aOffset + i).reinterpretAsFloats();
        FloatVector b0 = ByteVector.fromArray(BYTES, b, bOffset + i).reinterpretAsFloats();
        FloatVector a1 =
            ByteVector.fromArray(BYTES, a, aOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        FloatVector b1 =
            ByteVector.fromArray(BYTES, b, bOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        FloatVector difference0 = a0.sub(b0);
        sum0 = sum0.add(difference0.mul(difference0));
        FloatVector difference1 = a1.sub(b1);
        sum1 = sum1.add(difference1.mul(difference1));
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += square(at(a, aOffset, i) - at(b, bOffset, i));
    }
    return sum;
  }

  @Override
  public float l1(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        FloatVector a0 = FloatVector.fromArray(FLOATS, a, aOffset + i);
        FloatVector b0 = FloatVector.fromArray(FLOATS, b, bOffset + i);
        FloatVector a1 = FloatVector.fromArray(FLOATS, a, aOffset + i + WIDTH);
        FloatVector b1 = FloatVector.fromArray(FLOATS, b, bOffset + i + WIDTH);
        sum0 = sum0.add(a0.sub(b0).abs());
        sum1 = sum1.add(a1.sub(b1).abs());
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += Math.abs(a[aOffset + i] - b[bOffset + i]);
    }
    return sum;
  }

  @Override
  public float l1(byte[] a, int aOffset, byte[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 2 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      for (int i = lane * Float.BYTES; i < blocks * Float.BYTES; i += Lanes.COUNT * Float.BYTES) {
        FloatVector a0 = ByteVector.fromArray(BYTES, a, aOffset + i).reinterpretAsFloats();
        FloatVector b0 = ByteVector.fromArray(BYTES, b, bOffset + i).reinterpretAsFloats();
        FloatVector a1 =
            ByteVector.fromArray(BYTES, a, aOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        FloatVector b1 =
            ByteVector.fromArray(BYTES, b, bOffset + i + WIDTH_BYTES).reinterpretAsFloats();
        sum0 = sum0.add(a0.sub(b0).abs());
        sum1 = sum1.add(a1.sub(b1).abs());
      }
      sum0.intoArray(sums, lane);
      sum1.intoArray(sums, lane + WIDTH);
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += Math.abs(at(a, aOffset, i) - at(b, bOffset, i));
    }
    return sum;
  }

  /// Integers add up alike in any order, so this may use the widest registers.
  @Override
  public int dotNibbles(int[] weights, byte[] nibbles, int offset) {
    int words = weights.length / 8;
    int inRegisters = INTS.loopBound(words);
    IntVector sum = IntVector.zero(INTS);
    for (int i = 0; i < inRegisters; i += INTS.length()) {
      IntVector packed =
          ByteVector.fromArray(INT_BYTES, nibbles, offset + i * Integer.BYTES).reinterpretAsInts();
      for (int j = 0; j < 8; j++) {
        IntVector nibble = packed.lanewise(VectorOperators.LSHR, 4 * j).and(15);
        sum = sum.add(nibble.mul(IntVector.fromArray(INTS, weights, j * words + i)));
      }
    }
    return sum.reduceLanes(VectorOperators.ADD)
        + PlainKernels.dotNibblesFrom(inRegisters, weights, nibbles, offset);
  }
}
