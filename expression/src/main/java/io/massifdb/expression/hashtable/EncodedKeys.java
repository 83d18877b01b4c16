package io.massifdb.expression.hashtable;

import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.vector.Vector;

/// Keys of any types, by their [KeyBytes].
final class EncodedKeys implements RowKeys {
  private final KeyBytes key = new KeyBytes();
  private final KeyTable table;

  EncodedKeys(MemoryAccount memory) {
    this.table = new KeyTable(memory);
  }

  @Override
  public int size() {
    return table.size();
  }

  @Override
  public int add(Vector[] columns, int row) {
    key.addRow(columns, row);
    return table.add(key);
  }

  @Override
  public int find(Vector[] columns, int row) {
    key.addRow(columns, row);
    return table.find(key);
  }

  @Override
  public long keyBytes() {
    return table.keyBytes();
  }

  @Override
  public long heldBytes() {
    return table.heldBytes();
  }

  @Override
  public void close() {
    table.close();
  }
}
