package io.massifdb.rangestore.mvcc;

import org.jspecify.annotations.Nullable;

/// Proves to a recovery that a staged write was in place, after another writer has resolved its
/// intent. It is stored like a record anchored at the written key, so it follows that key in a
/// split. The transaction's real anchor never has one.
final class Receipt {
  /// No [TransactionRecord] has this status.
  private static final byte STATUS = 6;

  private Receipt() {}

  static byte[] encode() {
    return new byte[] {STATUS};
  }

  static boolean is(byte @Nullable [] encoded) {
    return encoded != null && encoded[0] == STATUS;
  }
}
