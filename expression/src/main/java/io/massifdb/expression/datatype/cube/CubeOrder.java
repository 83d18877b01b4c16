package io.massifdb.expression.datatype.cube;

import static io.massifdb.expression.inverted.Extent.position;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collation.KeyOrder;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/// Orders cubes by their lower corners, then by their upper ones, then by their number of
/// dimensions. PostgreSQL compares both corners on the shared axes first, which is not transitive
/// among boxes of different dimensions, so no key could follow it there.
///
/// A key lists the coordinates that are not zero, since a missing one counts as zero. The byte
/// before each tells its axis and sign, and sorts on the proper side of the byte that ends a
/// corner.
final class CubeOrder implements KeyOrder {
  private static final int END = 128;
  private static final int FIRST_POSITIVE = 255;

  @Override
  public byte[] key(Object value) {
    Cube cube = new Cube(value);
    ByteWriter key = new ByteWriter(2 * cube.dimensions() * (1 + Long.BYTES) + 3);
    write(key, cube.dimensions(), i -> Math.min(position(cube.first(i)), position(cube.second(i))));
    write(key, cube.dimensions(), i -> Math.max(position(cube.first(i)), position(cube.second(i))));
    key.writeByte(cube.dimensions());
    return key.toBytes();
  }

  private static void write(ByteWriter key, int dimensions, IntToLongFunction positions) {
    for (int axis = 0; axis < dimensions; axis++) {
      long position = positions.applyAsLong(axis);
      if (position != 0) {
        key.writeByte(position < 0 ? axis : FIRST_POSITIVE - axis);
        key.writeLong(position);
      }
    }
    key.writeByte(END);
  }

  @Override
  public Object value(byte[] key) {
    ByteReader in = new ByteReader(key);
    double[] lows = read(in);
    double[] highs = read(in);
    int dimensions = in.readByte();
    return Cube.between(Arrays.copyOf(lows, dimensions), Arrays.copyOf(highs, dimensions));
  }

  private static double[] read(ByteReader in) {
    double[] corner = new double[Cube.DIMENSIONS_MAX];
    for (int mark = in.readByte() & 0xff; mark != END; mark = in.readByte() & 0xff) {
      long position = in.readLong();
      corner[mark < END ? mark : FIRST_POSITIVE - mark] =
          Double.longBitsToDouble(position < 0 ? position ^ Long.MAX_VALUE : position);
    }
    return corner;
  }
}
