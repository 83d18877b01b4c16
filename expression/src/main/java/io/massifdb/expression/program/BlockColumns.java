package io.massifdb.expression.program;

import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.RowBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Caches the decoded columns of a [RowBlock] for later scans, because reading a column has much
/// better memory locality than reading a few values from each row. Thread-safe: two threads that
/// decode a column at once get the same result.
final class BlockColumns {
  private final List<KeyColumn> keyColumns;
  private final RowLayout layout;
  private final AtomicReferenceArray<@Nullable Vector> ofKey;
  private final AtomicReferenceArray<@Nullable Vector> ofValue;

  private BlockColumns(List<KeyColumn> keyColumns, RowLayout layout) {
    this.keyColumns = keyColumns;
    this.layout = layout;
    this.ofKey = new AtomicReferenceArray<>(keyColumns.size());
    this.ofValue = new AtomicReferenceArray<>(layout.size());
  }

  /// Returns the block's cached columns, or a new cache if the table's layout has changed.
  static BlockColumns of(RowBlock rows, ScanProgram program) {
    if (rows.decoded() instanceof BlockColumns present) {
      if (present.keyColumns.equals(program.keyColumns())
          && present.layout.equals(program.layout())) {
        return present;
      }
      rows.takeMemory(-present.memoryBytes());
    }
    BlockColumns fresh = new BlockColumns(program.keyColumns(), program.layout());
    rows.keep(fresh);
    return fresh;
  }

  private long memoryBytes() {
    return memoryBytes(ofKey) + memoryBytes(ofValue);
  }

  private static long memoryBytes(AtomicReferenceArray<@Nullable Vector> columns) {
    long sum = 0;
    for (int i = 0; i < columns.length(); i++) {
      Vector column = columns.get(i);
      sum += column == null ? 0 : column.memoryBytes();
    }
    return sum;
  }

  /// Returns the whole column, or null if it is not cached.
  @Nullable Vector find(ScanProgram.Source source) {
    return place(source).get(index(source));
  }

  /// Caches a whole column, if there is memory for it.
  void keep(ScanProgram.Source source, Vector column, RowBlock rows) {
    if (rows.takeMemory(column.memoryBytes())
        && !place(source).compareAndSet(index(source), null, column)) {
      rows.takeMemory(-column.memoryBytes());
    }
  }

  private AtomicReferenceArray<@Nullable Vector> place(ScanProgram.Source source) {
    return source instanceof ScanProgram.Source.KeyPart ? ofKey : ofValue;
  }

  private static int index(ScanProgram.Source source) {
    return switch (source) {
      case ScanProgram.Source.KeyPart part -> part.index();
      case ScanProgram.Source.ValuePart part -> part.index();
    };
  }
}
