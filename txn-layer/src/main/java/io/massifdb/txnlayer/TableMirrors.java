package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.txnlayer.mirror.MirrorLocks;
import io.massifdb.txnlayer.mirror.MirroredIndex;

/// A [Transaction]'s use of the gateway's mirrors of tables (R14).
public interface TableMirrors {
  /// Lets the transaction read the gateway's mirrors of tables, and write those tables.
  void lockWith(MirrorLocks locks);

  /// Runs reads that must see what the ranges store.
  void bypass(Runnable reads);

  /// Whether a plain scan of the spans would now be answered from the gateway's mirror.
  boolean willAnswer(KeySpans spans);

  /// Declares that the commit ends the mirroring of a table, which it then treats as written.
  void retire(MirroredIndex primary);

  /// Whether the table has mirrors, and the transaction may have written a key of it that it had
  /// deleted before.
  boolean mayHaveReusedKey(long tableId);
}
