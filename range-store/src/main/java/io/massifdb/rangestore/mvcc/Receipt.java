package io.massifdb.rangestore.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * Proves to a recovery that a staged write was in place, after another writer has resolved its
 * intent. It has the key of a record that is anchored at the written key, so it moves with that
 * key. The anchor itself never has one.
 */
final class Receipt {
  /** No {@link TransactionRecord} has this status. */
  private static final byte STATUS = 6;

  private Receipt() {}

  static byte[] encode() {
    return new byte[] {STATUS};
  }

  static boolean is(byte @Nullable [] encoded) {
    return encoded != null && encoded[0] == STATUS;
  }
}
