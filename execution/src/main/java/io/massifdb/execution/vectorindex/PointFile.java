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
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/// Points with their keys in a temporary file, which is written once and then read several times.
final class PointFile implements AutoCloseable {
  private static final List<SqlType> TYPES = List.of(SqlType.BYTEA, SqlType.BYTEA);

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

  /// Gives the visitor each key with its point in the exact form.
  void forEach(SortedEntries.Visitor visitor) {
    read((batch, row) -> visitor.visit(new Key(bytes(batch, row, 0)), bytes(batch, row, 1)));
  }

  /// Visits one point of every `stride`. The choice varies, since rows may repeat with a period.
  ///
  /// @param draw a different number chooses different points
  void sample(long stride, int draw, Consumer<float[]> points) {
    long[] position = {0};
    read((batch, row) -> {
      long block = position[0] / stride;
      long mixed = (block * 31 + draw) * 0x9e3779b97f4a7c15L;
      if (position[0]++ % stride == (mixed >>> 20) % stride) {
        points.accept(PointCodes.fromExact(bytes(batch, row, 1)));
      }
    });
  }

  private void read(ObjIntConsumer<Batch> rows) {
    if (unwritten.size() > 0) {
      file.append(unwritten.take());
    }
    SpillReader reader = file.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      cancelled.run();
      for (int row = 0; row < batch.size(); row++) {
        Work.checkpoint();
        rows.accept(batch, row);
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
