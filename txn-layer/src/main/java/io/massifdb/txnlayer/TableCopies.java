package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.txnlayer.copy.CopiedIndex;
import io.massifdb.txnlayer.copy.CopyLocks;

/// A [Transaction]'s use of the gateway's copies of tables (R14).
public interface TableCopies {
  /// Lets the transaction read the gateway's copies of tables, and write those tables.
  void lockWith(CopyLocks locks);

  /// Runs reads that must see what the ranges store.
  void bypass(Runnable reads);

  /// Whether a plain scan of the spans would now be answered from the gateway's copy.
  boolean willAnswer(KeySpans spans);

  /// Declares that the commit ends the copying of a table, which it then treats as written.
  void retire(CopiedIndex primary);

  /// Whether the table has copies, and the transaction may have written a key of it that it had
  /// deleted before.
  boolean mayHaveReusedKey(long tableId);
}
