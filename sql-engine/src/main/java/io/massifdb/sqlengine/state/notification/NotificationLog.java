package io.massifdb.sqlengine.state.notification;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores notifications in commit order. Key `03 30` holds the number of the last batch, and `03
/// 31` + number holds each batch. A notifying transaction locks the counter until it commits, which
/// fixes the order and keeps readers from seeing a number before a lower one. The last [#KEPT]
/// batches are kept, far more than a reader is expected to lag.
final class NotificationLog {
  static final int KEPT = 10_000;
  private static final int READ_AT_ONCE = 100;
  private static final Key LAST = Key.of(0x03, 0x30);
  private static final Key BATCHES = Key.of(0x03, 0x31);

  private final TransactionCoordinator transactions;

  NotificationLog(TransactionCoordinator transactions) {
    this.transactions = transactions;
  }

  /// Appends a batch. This must be the transaction's last step before its commit.
  void append(Transaction transaction, NotificationBatch batch) {
    while (true) {
      transaction.statements().begin();
      try {
        long number =
            number(
                    transaction
                        .reads()
                        .read(
                            List.of(LAST),
                            ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                        .value())
                + 1;
        transaction.writes().put(LAST, bytes(number), transaction.readTimestamp());
        transaction.writes().put(batchKey(number), batch.encode(), null);
        if (number > KEPT) {
          transaction.writes().delete(batchKey(number - KEPT), null);
        }
        return;
      } catch (StatementRetryException _) {
        transaction.statements().restart();
      }
    }
  }

  /// The number of the last batch that committed before now.
  long last() {
    return transactions.read(reader -> number(reader.reads().get(LAST)));
  }

  /// Reads a bounded number of batches after a position, and says whether some were already
  /// deleted.
  Read after(long position) {
    return transactions.read(reader -> {
      long last = number(reader.reads().get(LAST));
      long to = Math.min(last, position + READ_AT_ONCE);
      List<Key> keys = new ArrayList<>();
      for (long number = position + 1; number <= to; number++) {
        keys.add(batchKey(number));
      }
      List<NotificationBatch> batches = new ArrayList<>();
      if (!keys.isEmpty()) {
        for (byte[] value : reader.reads().read(keys, ReadSpec.PLAIN).values()) {
          if (value != null) {
            batches.add(NotificationBatch.decode(value));
          }
        }
      }
      return new Read(Math.max(position, to), last > to, batches.size() < keys.size(), batches);
    });
  }

  /// @param position where the next read continues
  /// @param more whether further batches already exist
  /// @param hasGap whether batches are missing before these
  record Read(long position, boolean more, boolean hasGap, List<NotificationBatch> batches) {}

  private static Key batchKey(long number) {
    return Keys.append(BATCHES, bytes(number));
  }

  private static byte[] bytes(long value) {
    return ByteBuffer.allocate(8).putLong(value).array();
  }

  private static long number(byte @Nullable [] value) {
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }
}
