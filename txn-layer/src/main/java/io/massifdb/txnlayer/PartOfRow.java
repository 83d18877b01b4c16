package io.massifdb.txnlayer;

/** What a read takes from a row, when that is not all of it. */
public interface PartOfRow {
  /** Whether two values of one key agree in the part. */
  boolean isSame(byte[] seen, byte[] now);
}
