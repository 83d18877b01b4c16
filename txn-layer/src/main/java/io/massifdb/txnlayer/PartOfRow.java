package io.massifdb.txnlayer;

/// The columns of a row that a read uses, if it does not use all.
public interface PartOfRow {
  /// Returns whether two values of one key agree in these columns.
  boolean isSame(byte[] seen, byte[] now);
}
