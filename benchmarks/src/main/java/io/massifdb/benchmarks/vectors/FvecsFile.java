package io.massifdb.benchmarks.vectors;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// A file in which each vector is its number of dimensions and then its floats, all little-endian.
record FvecsFile(MemorySegment content, int dimensions, int count) implements Embeddings {
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfFloat FLOAT =
      ValueLayout.JAVA_FLOAT.withOrder(ByteOrder.LITTLE_ENDIAN);

  static FvecsFile open(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("there is no file " + file);
    }
    try (FileChannel channel = FileChannel.open(file)) {
      long size = channel.size();
      MemorySegment content = channel.map(FileChannel.MapMode.READ_ONLY, 0, size, Arena.ofAuto());
      int dimensions = size < Integer.BYTES ? 0 : content.get(INT, 0);
      if (dimensions < 1 || size % recordBytes(dimensions) != 0) {
        throw new IOException(file + " is not in the fvecs format");
      }
      return new FvecsFile(content, dimensions, Math.toIntExact(size / recordBytes(dimensions)));
    }
  }

  private static long recordBytes(int dimensions) {
    return Integer.BYTES + (long) Float.BYTES * dimensions;
  }

  @Override
  public float[] get(int number) {
    long start = number * recordBytes(dimensions);
    if (content.get(INT, start) != dimensions) {
      throw new IllegalStateException(
          "vector " + number + " of the file does not have " + dimensions + " dimensions");
    }
    float[] vector = new float[dimensions];
    MemorySegment.copy(content, FLOAT, start + Integer.BYTES, vector, 0, dimensions);
    return vector;
  }
}
