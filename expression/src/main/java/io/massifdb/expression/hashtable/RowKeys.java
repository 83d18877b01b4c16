package io.massifdb.expression.hashtable;

import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Vector;
import java.util.List;

/// Numbers the distinct keys of rows densely from 0; NULL equals NULL.
public sealed interface RowKeys extends AutoCloseable permits NumberKeys, EncodedKeys {
  static RowKeys of(List<SqlType> types, MemoryAccount memory) {
    return types.size() == 1
            && types.getFirst().kind().representation() == TypeKind.Representation.LONG
        ? new NumberKeys(memory)
        : new EncodedKeys(memory);
  }

  int size();

  /// The number of the key, which is new when it equals the [#size] before the call.
  int add(Vector[] columns, int row);

  /// The number of the key, [KeyTable#ABSENT] when it was never added.
  int find(Vector[] columns, int row);

  /// The total size of the keys, encoded as [KeyBytes].
  long keyBytes();

  long heldBytes();

  @Override
  void close();
}
