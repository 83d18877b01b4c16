package io.massifdb.txnlayer;

/**
 * A statement in the middle of which others run, as those of a routine that it calls. They see its
 * writes so far. When this is closed it goes on with what it saw before: none of their writes and,
 * at READ COMMITTED, its own snapshot. Confined to the transaction's thread.
 */
public interface EnclosingStatement extends AutoCloseable {
  @Override
  void close();
}
