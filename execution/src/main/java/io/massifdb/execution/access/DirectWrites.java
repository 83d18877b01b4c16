package io.massifdb.execution.access;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionErasures;
import io.massifdb.txnlayer.TransactionReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Puts the writes of operators into their transaction's buffer.
///
/// @param checksLate true for a single-statement transaction, whose commit checks that inserted
///   keys are free and so saves a round trip
/// @param waitPolicy for the keys that an INSERT checks
public record DirectWrites(Transaction transaction, boolean checksLate, WaitPolicy waitPolicy)
    implements DataWrites, DataWrites.Buffer {
  public DirectWrites(Transaction transaction, boolean checksLate) {
    this(transaction, checksLate, WaitPolicy.WAIT);
  }

  @Override
  public void write(Kind kind, Key key, byte @Nullable [] value) {
    if (kind == Kind.REMOVAL) {
      transaction.writes().putRemoval(key);
    } else if (value == null) {
      transaction.writes().delete(key, readAt(kind));
    } else {
      transaction.writes().put(key, value, readAt(kind));
    }
  }

  private @Nullable Timestamp readAt(Kind kind) {
    return switch (kind) {
      case ROW -> transaction.readTimestamp();
      // The row relies on no read. Without a snapshot, a distant range can draw the commit's.
      case NUMBERED_ROW ->
          checksLate && transaction.hasDistantNodes() ? null : transaction.readTimestamp();
      case ENTRY, REMOVAL, TOUCH -> null;
    };
  }

  @Override
  public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    if (!checksLate) {
      List<Key> keys = Each.map(entries, KeyValue::key);
      ReadSpec spec =
          isReadCommitted()
              ? ReadSpec.claim(waitPolicy)
              : Specs.check(new Locking(Locking.TO_WRITE.strength(), waitPolicy));
      FoundRows found = transaction.reads().read(keys, spec);
      for (int i = 0; i < keys.size(); i++) {
        if (found.isPresent(i)) {
          throw taken.apply(keys.get(i));
        }
      }
    }
    try {
      for (KeyValue entry : entries) {
        transaction.writes().insert(entry.key(), Objects.requireNonNull(entry.value()));
      }
    } catch (ConditionFailedException failure) {
      if (!Each.any(entries, entry -> entry.key().equals(failure.key()))) {
        throw failure; // an earlier flush has failed, whose key may be of another table
      }
      throw taken.apply(failure.key());
    }
  }

  public boolean isReadCommitted() {
    return transaction.isolation() == IsolationLevel.READ_COMMITTED;
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    transaction.writes().moved(from, outcome);
  }

  @Override
  public void requirePresent(Parents parents, IntConsumer missing) {
    if (parents.locksRows(isReadCommitted())) {
      lockRowsBehind(parents);
    }
    FoundRows found = transaction.reads().read(parents.keys(), ReadSpec.PRESENCE);
    for (int i = 0; i < found.keys().size(); i++) {
      if (!found.isPresent(i)) {
        missing.accept(i);
      }
    }
  }

  private void lockRowsBehind(Parents parents) {
    TransactionReads reads = transaction.reads();
    List<Key> rows =
        reads
            .withoutValidation(() -> reads.read(parents.keys(), ReadSpec.PLAIN.atPresent()))
            .pairs()
            .stream()
            .filter(Objects::nonNull)
            .map(Objects.requireNonNull(parents.rowKeys()))
            .sorted()
            .toList();
    if (!rows.isEmpty()) {
      var _ = reads.read(rows, ReadSpec.PRESENCE);
    }
  }

  @Override
  public DataWrites checking(boolean late) {
    return new DirectWrites(transaction, late, waitPolicy);
  }

  @Override
  public Buffer buffer() {
    return this;
  }

  @Override
  public long bytesMax() {
    return transaction.writes().bufferBytesMax();
  }

  @Override
  public void hold(@Nullable HeldWrites writes) {
    transaction.writes().hold(writes);
  }

  @Override
  public @Nullable HeldWrites held() {
    return transaction.writes().held();
  }

  /// A flush fails the whole transaction, which without a savepoint any other error does too. It
  /// also reports a duplicate where SERIALIZABLE has read the key as absent, and needs 40001.
  @Override
  public boolean mayCheckLate(List<KeySpan> indexes, boolean readsThem) {
    return !transaction.statements().hasSetSavepoint()
        && (transaction.isolation() != IsolationLevel.SERIALIZABLE
            || !(readsThem || Each.any(indexes, transaction.reads()::validatesReadIn)));
  }

  @Override
  public TransactionErasures erasures() {
    return transaction.erasures();
  }

  @Override
  public void flush() {
    transaction.writes().flush();
  }

  @Override
  public void readAhead(List<Key> inserted, List<Key> parents) {
    List<KeyRead> reads = new ArrayList<>();
    if (!checksLate) {
      inserted.forEach(key -> reads.add(KeyRead.ofRow(key, LockStrength.NO_KEY_EXCLUSIVE)));
    }
    parents.forEach(key -> reads.add(KeyRead.ofPresence(key)));
    if (reads.size() > 1
        && !transaction.reads().readAhead(reads)
        && waitPolicy == WaitPolicy.NO_WAIT) {
      throw new LockNotAvailableException("a key or its parent is locked");
    }
  }
}
