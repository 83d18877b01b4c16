package io.massifdb.kvapi;

/// Identifies one attempt of a transaction by its begin timestamp B, which is unique (R1, R9).
public record TransactionId(Timestamp begin) implements Comparable<TransactionId> {
  @Override
  public int compareTo(TransactionId other) {
    return begin.compareTo(other.begin);
  }

  @Override
  public String toString() {
    return "txn " + begin;
  }
}
