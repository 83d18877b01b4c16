package io.massifdb.execution.vectorindex;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Points with their keys in a temporary file, which is written once and then read several times.
final class PointFile implements AutoCloseable {
  private static final List<SqlType> TYPES = List.of(SqlType.BYTEA, SqlType.BYTEA);
  private static final int VISITED_AT_ONCE = 256;

  private final SpillFile file;
  private final Runnable cancelled;
  private final BatchBuilder unwritten = new BatchBuilder(TYPES);
  private long size;

  PointFile(SpillSpace spill, Runnable cancelled) {
    this.file = spill.create(TYPES);
    this.cancelled = cancelled;
  }

  void add(Key key, float[] point) {
    unwritten.appendDatums(key.bytes(), PointCodes.exact(point));
    size++;
    if (unwritten.isFullOrLarge()) {
      file.append(unwritten.take());
    }
  }

  long size() {
    return size;
  }

  /// Visits all keys with their points, some hundreds at a time.
  void forEach(BiConsumer<List<Key>, List<float[]>> visitor) {
    sample(1, 0, visitor);
  }

  /// Visits one point of every `stride`. The choice varies, since rows may repeat with a period.
  ///
  /// @param draw a different number chooses different points
  void sample(long stride, int draw, BiConsumer<List<Key>, List<float[]>> visitor) {
    if (unwritten.size() > 0) {
      file.append(unwritten.take());
    }
    List<Key> keys = new ArrayList<>();
    List<float[]> points = new ArrayList<>();
    long position = 0;
    SpillReader reader = file.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      cancelled.run();
      Work.checkpoint();
      for (int row = 0; row < batch.size(); row++, position++) {
        long mixed = (position / stride * 31 + draw) * 0x9e3779b97f4a7c15L;
        if (position % stride == (mixed >>> 20) % stride) {
          keys.add(new Key(bytes(batch, row, 0)));
          points.add(PointCodes.fromExact(bytes(batch, row, 1)));
        }
      }
      if (keys.size() >= VISITED_AT_ONCE || position == size) {
        visitor.accept(keys, points);
        keys.clear();
        points.clear();
      }
    }
  }

  private static byte[] bytes(Batch batch, int row, int column) {
    return (byte[]) requireNonNull(batch.get(row, column));
  }

  @Override
  public void close() {
    file.close();
  }
}
