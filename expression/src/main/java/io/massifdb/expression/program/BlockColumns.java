package io.massifdb.expression.program;

import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.RowBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// The columns of a [RowBlock] that scans have decoded so far, for the scans that come: to read a
/// few values of each row touches as many distant places of the memory as there are rows, to read a
/// column touches one. Safe for all threads; two that decode the same column at the same time
/// decode the same.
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

  /// What is there for a program; anew when the table has changed since.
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

  /// The whole column, or null when nobody has decoded it.
  @Nullable Vector find(ScanProgram.Source source) {
    return place(source).get(index(source));
  }

  /// Leaves a whole column for others, when there is memory for it.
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
