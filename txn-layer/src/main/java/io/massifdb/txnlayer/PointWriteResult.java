package io.massifdb.txnlayer;

/// The result of [Transaction#writeAndCommit].
public sealed interface PointWriteResult {
  /// The transaction has committed.
  ///
  /// @param rows the number of rows written, 0 or 1
  /// @param output the write program's output
  record Done(long rows, byte[] output) implements PointWriteResult {}

  /// The call had no effect and never will. The transaction continues as if it had not been made.
  record Declined() implements PointWriteResult {}
}
