package io.massifdb.expression.hashtable;

import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;

/// Keys of one whole number, date or time. They lie in the slots themselves, so that a look-up
/// misses the processor's cache once, where a [KeyTable] does four times.
final class NumberKeys implements RowKeys {
  private static final int PROBES_MAX = 32;

  private final MemoryAccount memory;

  /// Pairs of a key and its number plus one; 0 marks a free slot.
  private long[] slots = new long[2 * 32];

  /// A single multiplication spreads consecutive keys well but clusters some other sequences. When
  /// that happens, the table switches to a stronger hash.
  private boolean mixes;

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
      rebuild(Math.multiplyExact(slots.length, 2));
    } else if (!mixes && ((slot - home(key)) & (slots.length - 1)) > 2 * PROBES_MAX) {
      mixes = true;
      rebuild(slots.length);
    }
    return size - 1;
  }

  @Override
  public int find(Vector[] columns, int row) {
    return columns[0].isNull(row)
        ? ofNull
        : (int) slots[slotOf(((LongVector) columns[0]).getLong(row)) + 1] - 1;
  }

  private int home(long key) {
    long hash = mixes ? KeyBytes.mix(KeyBytes.mix(key)) : key * 0x9E3779B97F4A7C15L;
    return (int) (hash >>> Long.numberOfLeadingZeros(slots.length - 1L)) & ~1;
  }

  private int slotOf(long key) {
    int mask = slots.length - 2;
    int slot = home(key);
    while (slots[slot + 1] != 0 && slots[slot] != key) {
      slot = (slot + 2) & mask;
    }
    return slot;
  }

  private void rebuild(int length) {
    long[] old = slots;
    long bytes = (long) length * Long.BYTES;
    memory.reserve(bytes - reservedBytes);
    reservedBytes = bytes;
    slots = new long[length];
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
