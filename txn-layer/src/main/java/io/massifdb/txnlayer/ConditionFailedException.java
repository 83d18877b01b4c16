package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;

/// An insert found an existing value under its key, which violates a unique index.
public final class ConditionFailedException extends TransactionException {
  private final Key key;
  private final byte[] existing;

  public ConditionFailedException(Key key, byte[] existing) {
    super("23505", "duplicate key " + key);
    this.key = key;
    this.existing = existing;
  }

  public Key key() {
    return key;
  }

  /// Returns the existing value, or an empty array if the range omitted it to keep its answer
  /// small.
  public byte[] existing() {
    return existing;
  }
}
