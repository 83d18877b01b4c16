package io.massifdb.cluster.job;

import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.CommitAmbiguousException;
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
  private static final int ATTEMPTS = 10;
  private static final Backoff RETRY =
      new Backoff("job-transaction", attempt -> Duration.ofMillis(20L * attempt));

  private final TransactionCoordinator transactions;
  private final Clock clock;

  public JobTransactions(TransactionCoordinator transactions, Clock clock) {
    this.transactions = transactions;
    this.clock = clock;
  }

  public void change(Consumer<Transaction> work) {
    var _ =
        write(transaction -> {
          work.accept(transaction);
          return true;
        });
  }

  public <T> T write(Function<Transaction, T> work) {
    return transact(/* readOnly= */ false, work);
  }

  public <T> T read(Function<Transaction, T> work) {
    return transact(/* readOnly= */ true, work);
  }

  private <T> T transact(boolean readOnly, Function<Transaction, T> work) {
    for (int attempt = 1; ; attempt++) {
      Transaction transaction = transactions.begin(IsolationLevel.SERIALIZABLE, readOnly);
      try {
        transaction.statements().begin();
        T result = work.apply(transaction);
        if (!readOnly) {
          transaction.commit();
        }
        return result;
      } catch (TransactionException e) {
        boolean again = e instanceof CommitAmbiguousException || e.sqlState().startsWith("40");
        if (!again || attempt == ATTEMPTS) {
          throw e;
        }
      } finally {
        transaction.rollback();
      }
      Pauses.pause(clock, RETRY, attempt);
    }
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
