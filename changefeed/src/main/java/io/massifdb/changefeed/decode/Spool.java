package io.massifdb.changefeed.decode;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Numbered messages in arrival order. All but the newest are kept in a spill file.
public final class Spool implements AutoCloseable {
  private static final int MEMORY_BYTES = 512 << 10;
  private static final int ENTRY_BYTES = 48;
  private static final List<SqlType> TYPES = List.of(SqlType.INT8, SqlType.BYTEA);

  private final SpillSpace space;
  private final List<Entry> newest = new ArrayList<>();
  private @Nullable SpillFile file;
  private long newestBytes;
  private long size;

  /// The spool's user defines the meaning of the number.
  public record Entry(long number, byte[] bytes) {}

  public Spool(SpillSpace space) {
    this.space = space;
  }

  public void add(long number, byte[] bytes) {
    newest.add(new Entry(number, bytes));
    newestBytes += ENTRY_BYTES + bytes.length;
    size++;
    if (newestBytes > MEMORY_BYTES) {
      spill();
    }
  }

  public long size() {
    return size;
  }

  /// Nothing may be added once this is called.
  public Iterator<Entry> read() {
    if (file == null) {
      return newest.iterator();
    }
    SpillFile spilled = spill();
    spilled.finish();
    return new Entries(spilled.reader());
  }

  @Override
  public void close() {
    if (file != null) {
      file.close();
      file = null;
    }
  }

  private SpillFile spill() {
    if (file == null) {
      file = space.create(TYPES);
    }
    BatchBuilder batch = new BatchBuilder(TYPES);
    for (Entry entry : newest) {
      batch.appendDatums(entry.number(), entry.bytes());
      if (batch.isFull()) {
        file.append(batch.take());
      }
    }
    if (batch.size() > 0) {
      file.append(batch.take());
    }
    newest.clear();
    newestBytes = 0;
    return file;
  }

  private static final class Entries implements Iterator<Entry> {
    private final SpillReader reader;
    private @Nullable Batch batch;
    private int row;

    Entries(SpillReader reader) {
      this.reader = reader;
      this.batch = reader.next();
    }

    @Override
    public boolean hasNext() {
      return batch != null;
    }

    @Override
    public Entry next() {
      if (batch == null) {
        throw new NoSuchElementException();
      }
      Entry entry =
          new Entry(
              (Long) requireNonNull(batch.get(row, 0)), (byte[]) requireNonNull(batch.get(row, 1)));
      if (++row == batch.size()) {
        batch = reader.next();
        row = 0;
      }
      return entry;
    }
  }
}
