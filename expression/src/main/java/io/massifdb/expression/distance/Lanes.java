package io.massifdb.expression.distance;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The order in which all [Kernels] add. Element `i` of each whole block of [#COUNT] elements goes
/// to partial sum `i`. Then [#total] adds the partial sums, and the remaining elements follow one
/// by one. Stored distances depend on this order, so it never changes.
final class Lanes {
  static final int COUNT = 16;

  private static final VarHandle FLOATS =
      MethodHandles.byteArrayViewVarHandle(float[].class, ByteOrder.LITTLE_ENDIAN);

  private Lanes() {}

  /// How many of the elements lie in whole blocks.
  static int inBlocks(int length) {
    return length & -COUNT;
  }

  static float total(float[] sums) {
    return (((sums[0] + sums[8]) + (sums[4] + sums[12]))
            + ((sums[2] + sums[10]) + (sums[6] + sums[14])))
        + (((sums[1] + sums[9]) + (sums[5] + sums[13]))
            + ((sums[3] + sums[11]) + (sums[7] + sums[15])));
  }

  /// Returns an element of the floats that begin at the offset.
  static float at(byte[] floats, int offset, int index) {
    return (float) FLOATS.get(floats, offset + index * Float.BYTES);
  }

  static float square(float value) {
    return value * value;
  }
}
