package io.massifdb.sqlengine.state;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.systemcatalog.state.LockTarget;
import java.nio.ByteBuffer;

/// Keys that store nothing and exist only to be locked: `03 20`, database, kind, number.
public final class AdvisoryKeys {
  private static final Key START = Key.of(0x03, 0x20);

  private static final byte GATE = 2;

  private AdvisoryKeys() {}

  /// @param pair whether the number was given as two 32-bit halves
  public static Key key(long databaseId, boolean pair, long number) {
    return Keys.append(
        START,
        ByteBuffer.allocate(17)
            .putLong(databaseId)
            .put((byte) (pair ? 1 : 0))
            .putLong(number)
            .array());
  }

  public static Key key(LockName advisory) {
    return key(advisory.scope(), advisory.kind() == LockName.Kind.ADVISORY_PAIR, advisory.id());
  }

  public static LockTarget target(Key key) {
    // The catalog's shorter keys of dropped data have the same prefix.
    if (!key.startsWith(START) || key.length() != START.length() + 17) {
      return new LockTarget.OnRow(key);
    }
    ByteBuffer rest = ByteBuffer.wrap(key.bytes()).position(START.length());
    long databaseId = rest.getLong();
    byte kind = rest.get();
    return kind == GATE
        ? new LockTarget.OnRelation(rest.getLong())
        : new LockTarget.Advisory(databaseId, kind == 1, rest.getLong());
  }

  /// Returns the key on which reads queue if they lock a table's rows speculatively and in no fixed
  /// order.
  public static Key gate(long tableId) {
    return Keys.append(
        START, ByteBuffer.allocate(17).putLong(0).put(GATE).putLong(tableId).array());
  }
}
