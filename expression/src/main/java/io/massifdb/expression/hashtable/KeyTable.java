package io.massifdb.expression.hashtable;

import io.massifdb.expression.memory.MemoryAccount;
import java.util.Arrays;

/// Numbers distinct keys densely from 0: a hash table with open addressing whose keys lie one
/// behind the other in an arena.
public final class KeyTable implements AutoCloseable {
  public static final int ABSENT = -1;

  private final MemoryAccount memory;
  private int[] slots = new int[64];
  private int[] hashes = new int[32];
  private int[] offsets = new int[33];
  private byte[] arena = new byte[512];
  private int size;
  private long reservedBytes;

  public KeyTable(MemoryAccount memory) {
    this.memory = memory;
    Arrays.fill(slots, ABSENT);
  }

  public int size() {
    return size;
  }

  /// The number of the key, [#ABSENT] when it was never added.
  public int find(KeyBytes key) {
    int slot = slotOf(key, hash(key));
    return slots[slot];
  }

  /// The number of the key, which is new when it equals the [#size] before the call.
  public int add(KeyBytes key) {
    int hash = hash(key);
    int slot = slotOf(key, hash);
    if (slots[slot] != ABSENT) {
      return slots[slot];
    }
    int id = size++;
    if (size > hashes.length) {
      hashes = Arrays.copyOf(hashes, hashes.length * 2);
      offsets = Arrays.copyOf(offsets, hashes.length + 1);
    }
    int start = offsets[id];
    int end = Math.addExact(start, key.length());
    if (end > arena.length) {
      arena = Arrays.copyOf(arena, (int) Math.min(Math.max(arena.length * 2L, end), 1L << 30));
    }
    System.arraycopy(key.bytes(), 0, arena, start, key.length());
    offsets[id + 1] = end;
    hashes[id] = hash;
    slots[slot] = id;
    if (size * 2 > slots.length) {
      rehash();
    }
    account();
    return id;
  }

  private void account() {
    long held = arena.length + slots.length * 4L + hashes.length * 8L;
    if (held > reservedBytes) {
      memory.reserve(held - reservedBytes);
      reservedBytes = held;
    }
  }

  private int slotOf(KeyBytes key, int hash) {
    int mask = slots.length - 1;
    int slot = hash & mask;
    while (slots[slot] != ABSENT && !matches(slots[slot], key, hash)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private boolean matches(int id, KeyBytes key, int hash) {
    return hashes[id] == hash
        && Arrays.equals(arena, offsets[id], offsets[id + 1], key.bytes(), 0, key.length());
  }

  private void rehash() {
    slots = new int[slots.length * 2];
    Arrays.fill(slots, ABSENT);
    int mask = slots.length - 1;
    for (int id = 0; id < size; id++) {
      int slot = hashes[id] & mask;
      while (slots[slot] != ABSENT) {
        slot = (slot + 1) & mask;
      }
      slots[slot] = id;
    }
  }

  int keyBytes() {
    return offsets[size];
  }

  public long heldBytes() {
    return reservedBytes;
  }

  public static int hash(KeyBytes key) {
    return key.hash();
  }

  @Override
  public void close() {
    memory.release(reservedBytes);
    reservedBytes = 0;
  }
}
