package io.massifdb.execution.journal;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Writes the entries of one step of a transaction, such as a batch of rows or a TRUNCATE. An entry
/// may be larger than any row, so it is stored in parts, which [JournalReader] joins.
public final class JournalStep {
  /// The first byte of a part.
  static final byte LAST = 0;

  private static final byte CONTINUED = 1;
  private static final int PART_BYTES = 64 << 10;
  private static final int FIRST_LATE_PART = 1 << 30;

  private final BiConsumer<Key, byte[]> put;
  private final TransactionId transaction;
  private final int step;
  private int part;

  public JournalStep(BiConsumer<Key, byte[]> put, TransactionId transaction, int step) {
    this.put = put;
    this.transaction = transaction;
    this.step = step;
  }

  /// A second writer, whose entries are read after all of this one's, whenever they are written.
  public JournalStep late() {
    JournalStep late = new JournalStep(put, transaction, step);
    late.part = FIRST_LATE_PART;
    return late;
  }

  public void write(StorageId table, JournalEntry entry) {
    byte[] prefix = KeyCodec.tablePrefix(table);
    byte[] bytes = JournalCodec.encode(entry);
    int from = 0;
    do {
      int length = Math.min(PART_BYTES, bytes.length - from);
      byte[] value = new byte[1 + length];
      System.arraycopy(bytes, from, value, 1, length);
      from += length;
      value[0] = from == bytes.length ? LAST : CONTINUED;
      put.accept(JournalKeys.of(prefix, transaction, step, part++), value);
    } while (from < bytes.length);
  }

  /// @param heading an entry without rows, which is repeated for each group of rows
  public Rows rows(StorageId table, JournalEntry heading) {
    return new Rows(table, heading);
  }

  public final class Rows {
    private final StorageId table;
    private final JournalEntry heading;
    private final List<RowChange> changes = new ArrayList<>();
    private long bytes;

    private Rows(StorageId table, JournalEntry heading) {
      this.table = table;
      this.heading = heading;
    }

    public void add(RowChange change) {
      changes.add(change);
      bytes += change.bytes();
      if (bytes >= PART_BYTES / 2) {
        flush();
      }
    }

    public void flush() {
      if (!changes.isEmpty()) {
        write(table, heading.with(changes));
        changes.clear();
        bytes = 0;
      }
    }
  }
}
