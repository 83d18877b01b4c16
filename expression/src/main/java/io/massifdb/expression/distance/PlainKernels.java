package io.massifdb.expression.distance;

import static io.massifdb.expression.distance.Lanes.at;
import static io.massifdb.expression.distance.Lanes.square;

/// The [Kernels] as plain loops. Each pass over the elements computes four of the partial sums,
/// which stay in registers.
final class PlainKernels implements Kernels {
  static final Kernels INSTANCE = new PlainKernels();

  private PlainKernels() {}

  @Override
  public boolean usesVectorInstructions() {
    return false;
  }

  @Override
  public float dot(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int blocks = Lanes.inBlocks(length);
    float[] sums = new float[Lanes.COUNT];
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += a[aOffset + i] * b[bOffset + i];
        sum1 += a[aOffset + i + 1] * b[bOffset + i + 1];
        sum2 += a[aOffset + i + 2] * b[bOffset + i + 2];
        sum3 += a[aOffset + i + 3] * b[bOffset + i + 3];
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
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
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += at(a, aOffset, i) * at(b, bOffset, i);
        sum1 += at(a, aOffset, i + 1) * at(b, bOffset, i + 1);
        sum2 += at(a, aOffset, i + 2) * at(b, bOffset, i + 2);
        sum3 += at(a, aOffset, i + 3) * at(b, bOffset, i + 3);
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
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
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += square(a[aOffset + i] - b[bOffset + i]);
        sum1 += square(a[aOffset + i + 1] - b[bOffset + i + 1]);
        sum2 += square(a[aOffset + i + 2] - b[bOffset + i + 2]);
        sum3 += square(a[aOffset + i + 3] - b[bOffset + i + 3]);
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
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
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += square(at(a, aOffset, i) - at(b, bOffset, i));
        sum1 += square(at(a, aOffset, i + 1) - at(b, bOffset, i + 1));
        sum2 += square(at(a, aOffset, i + 2) - at(b, bOffset, i + 2));
        sum3 += square(at(a, aOffset, i + 3) - at(b, bOffset, i + 3));
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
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
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += Math.abs(a[aOffset + i] - b[bOffset + i]);
        sum1 += Math.abs(a[aOffset + i + 1] - b[bOffset + i + 1]);
        sum2 += Math.abs(a[aOffset + i + 2] - b[bOffset + i + 2]);
        sum3 += Math.abs(a[aOffset + i + 3] - b[bOffset + i + 3]);
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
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
    for (int lane = 0; lane < Lanes.COUNT; lane += 4) {
      float sum0 = 0;
      float sum1 = 0;
      float sum2 = 0;
      float sum3 = 0;
      for (int i = lane; i < blocks; i += Lanes.COUNT) {
        sum0 += Math.abs(at(a, aOffset, i) - at(b, bOffset, i));
        sum1 += Math.abs(at(a, aOffset, i + 1) - at(b, bOffset, i + 1));
        sum2 += Math.abs(at(a, aOffset, i + 2) - at(b, bOffset, i + 2));
        sum3 += Math.abs(at(a, aOffset, i + 3) - at(b, bOffset, i + 3));
      }
      sums[lane] = sum0;
      sums[lane + 1] = sum1;
      sums[lane + 2] = sum2;
      sums[lane + 3] = sum3;
    }
    float sum = Lanes.total(sums);
    for (int i = blocks; i < length; i++) {
      sum += Math.abs(at(a, aOffset, i) - at(b, bOffset, i));
    }
    return sum;
  }

  @Override
  public int dotNibbles(int[] weights, byte[] nibbles, int offset) {
    return dotNibblesFrom(0, weights, nibbles, offset);
  }

  /// The part of [#dotNibbles] from one word on.
  static int dotNibblesFrom(int firstWord, int[] weights, byte[] nibbles, int offset) {
    int words = weights.length / 8;
    int sum = 0;
    for (int i = firstWord; i < words; i++) {
      for (int pair = 0; pair < Integer.BYTES; pair++) {
        int two = nibbles[offset + i * Integer.BYTES + pair];
        sum += (two & 15) * weights[2 * pair * words + i];
        sum += ((two >> 4) & 15) * weights[(2 * pair + 1) * words + i];
      }
    }
    return sum;
  }
}
