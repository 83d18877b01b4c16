package io.massifdb.cluster.job;

import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs short transactions on the records of jobs and schedules. The work may run several times,
/// even after it has committed. Thread-safe.
public final class JobTransactions {
  private static final Retries RETRIES =
      new Retries(
          10,
          // The class 40 includes the ambiguous commit.
          failure -> failure instanceof TransactionException e && e.sqlState().startsWith("40"),
          new Backoff("job-transaction", attempt -> Duration.ofMillis(20L * attempt)),
          () -> {
            throw Pauses.interrupted();
          });

  private final TransactionCoordinator transactions;

  public JobTransactions(TransactionCoordinator transactions) {
    this.transactions = transactions;
  }

  public void change(Consumer<Transaction> work) {
    var _ =
        write(transaction -> {
          work.accept(transaction);
          return true;
        });
  }

  public <T> T write(Function<Transaction, T> work) {
    return transactions.run(
        IsolationLevel.SERIALIZABLE,
        /* readOnly= */ false,
        RETRIES,
        writer -> {
          T result = work.apply(writer);
          writer.commit();
          return result;
        });
  }

  public <T> T read(Function<Transaction, T> work) {
    return transactions.run(IsolationLevel.SERIALIZABLE, /* readOnly= */ true, RETRIES, work);
  }

  public static List<KeyValue> scan(Transaction transaction, ScanSpec spec) {
    List<KeyValue> found = new ArrayList<>();
    try (ScanCursor cursor = transaction.reads().scan(spec)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(var pairs)) {
          found.addAll(pairs);
        }
      }
    }
    return found;
  }
}
