package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.PredicateTable;
import io.massifdb.rangestore.concurrency.TransactionPusher;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.List;

/// The wait of a write for the holder of a predicate lock (ADR 0179). It holds no latches, and
/// never reaches the deadlock detector: a holder that waits for the writer stops advancing, and so
/// loses its locks. Confined to the batch's thread.
final class PredicateWait {
  private static final Duration ROUND = Duration.ofMillis(100);

  private final StoreServices services;
  private final PredicateTable table;
  private final TransactionHeader header;
  private final boolean isPartialWrite;
  private final Deadline until;

  /// @param isPartialWrite whether the transaction may have intents elsewhere
  PredicateWait(Replica replica, TransactionHeader header, boolean isPartialWrite, Deadline until) {
    this.services = replica.services();
    this.table = replica.concurrency().predicates();
    this.header = header;
    this.isPartialWrite = isPartialWrite;
    this.until = until;
  }

  /// Returns when the holder's locks are gone, or at the deadline.
  void await(PredicateTable.Wait wait) throws InterruptedException {
    PredicateTable.Holder holder = wait.holder();
    KeyLock shown =
        new KeyLock(
            header.id(),
            wait.key(),
            LockStrength.SPECULATIVE,
            List.of(holder.transaction()),
            services.clock().wallMillis());
    table.waitBegan(shown);
    try {
      while (services.statuses().isAdvancing(holder.gateway(), holder.transaction())) {
        if (services.clock().await(holder.released(), until.remainingUpTo(ROUND))
            || until.hasPassed()) {
          return;
        }
        reopenOwnRecord();
      }
      table.release(holder.transaction());
    } finally {
      table.waitEnded(shown);
    }
  }

  /// The holder may go on to read a row at which this transaction has an intent (R18).
  private void reopenOwnRecord() {
    Key anchor = header.anchor();
    if (isPartialWrite && anchor != null) {
      new TransactionPusher(services.sender())
          .reopen(anchor, header.id(), header.readTimestamp(), until.remaining());
    }
  }
}
