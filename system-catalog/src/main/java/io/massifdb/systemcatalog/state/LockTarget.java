package io.massifdb.systemcatalog.state;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;

/// The object that a lock protects.
public sealed interface LockTarget {
  /// The value of `pg_locks.locktype`.
  default String type() {
    return switch (this) {
      case OnRelation _ -> "relation";
      case OnRow _ -> "tuple";
      case OnTransaction _ -> "transactionid";
      case OnVirtualTransaction _ -> "virtualxid";
      case Advisory _ -> "advisory";
    };
  }

  /// A table or, in a DDL conflict, any catalog object.
  record OnRelation(long id) implements LockTarget {}

  /// A row, an entry of an index, or a key of the system.
  record OnRow(Key key) implements LockTarget {
    /// 0 for a key of the system.
    public long tableId() {
      return key.compareTo(Keys.TABLES_START) < 0 ? 0 : KeyCodec.tableId(key.bytes());
    }
  }

  record OnTransaction(long xid) implements LockTarget {}

  record OnVirtualTransaction(String name) implements LockTarget {}

  /// @param pair whether the key was given as two 32-bit integers
  record Advisory(long databaseId, boolean pair, long number) implements LockTarget {}
}
