package io.massifdb.expression.vector;

import io.massifdb.expression.memory.MemoryAccount;

/// Keys of one whole number, date or time. They lie in the slots themselves, so that a look-up
/// misses the processor's cache once, where a [KeyTable] does four times.

final class NumberKeys implements RowKeys {
  private final MemoryAccount memory;

  /// Pairs of a key and its number plus one; 0 marks a free slot.
  private long[] slots = new long[2 * 32];

  private int ofNull = KeyTable.ABSENT;
  private int size;
  private long reservedBytes;

  NumberKeys(MemoryAccount memory) {
    this.memory = memory;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int add(Vector[] columns, int row) {
    if (columns[0].isNull(row)) {
      if (ofNull == KeyTable.ABSENT) {
        ofNull = size++;
      }
      return ofNull;
    }
    long key = ((LongVector) columns[0]).getLong(row);
    int slot = slotOf(key);
    if (slots[slot + 1] != 0) {
      return (int) slots[slot + 1] - 1;
    }
    slots[slot] = key;
    slots[slot + 1] = ++size;
    // Five eighths of the pairs at most.
    if (size * 16L > slots.length * 5L) {
      grow();
    }
    return size - 1;
  }

  @Override
  public int find(Vector[] columns, int row) {
    return columns[0].isNull(row)
        ? ofNull
        : (int) slots[slotOf(((LongVector) columns[0]).getLong(row)) + 1] - 1;
  }

  private int slotOf(long key) {
    int mask = slots.length - 2;
    int slot = (int) KeyBytes.mix(KeyBytes.mix(key)) & mask;
    while (slots[slot + 1] != 0 && slots[slot] != key) {
      slot = (slot + 2) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] old = slots;
    long bytes = old.length * 2L * Long.BYTES;
    memory.reserve(bytes - reservedBytes);
    reservedBytes = bytes;
    slots = new long[Math.multiplyExact(old.length, 2)];
    for (int i = 0; i < old.length; i += 2) {
      if (old[i + 1] != 0) {
        int slot = slotOf(old[i]);
        slots[slot] = old[i];
        slots[slot + 1] = old[i + 1];
      }
    }
  }

  @Override
  public long keyBytes() {
    return size * (1L + Long.BYTES);
  }

  @Override
  public long heldBytes() {
    return reservedBytes;
  }

  @Override
  public void close() {
    memory.release(reservedBytes);
    reservedBytes = 0;
  }
}
