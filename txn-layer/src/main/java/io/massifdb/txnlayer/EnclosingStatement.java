package io.massifdb.txnlayer;

/// Saves the state of a statement while nested statements run, such as those of a routine that it
/// calls. They see its writes so far. After [#close] the outer statement sees what it saw before:
/// none of their writes and, at READ COMMITTED, its own snapshot. Confined to the transaction's
/// thread.
public interface EnclosingStatement extends AutoCloseable {
  @Override
  void close();
}
