package io.massifdb.sqlengine.state;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a token name the outcome of its transaction although that was repeated (R19).
///
/// The token names the first attempt, which the repeat aborts, and the client may lose its
/// connection before it could be told another. So a later attempt commits together with an entry
/// for that token. Whoever finds the first attempt aborted reads the entry, and if there is none
/// writes one that stops all later attempts.
///
/// Key `03 32` + the token's begin timestamp holds one byte: 1 for committed, 0 for aborted. Key
/// `03 33` holds the key of the last entry that was deleted.
public final class RepeatedCommits {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedCommits.class);
  private static final Key ENTRIES = Key.of(0x03, 0x32);
  private static final Key LAST_DELETED = Key.of(0x03, 0x33);
  private static final byte ABORTED = 0;
  private static final byte COMMITTED = 1;
  private static final Duration KEPT = Duration.ofHours(1);
  private static final Duration WAIT = Duration.ofSeconds(10);

  /// About one entry in so many is followed by a sweep, which deletes up to twice as many.
  private static final int SWEEP_EVERY = 128;

  private final TransactionCoordinator transactions;

  public RepeatedCommits(TransactionCoordinator transactions) {
    this.transactions = transactions;
  }

  /// Makes the attempt's commit that of the token. Throws if somebody was told that it aborted.
  public void standFor(TransactionToken token, Transaction attempt) {
    sweepSometimes(token);
    Key key = keyOf(token);
    FoundRows entry = attempt.reads().read(List.of(key), ReadSpec.newest(LockStrength.EXCLUSIVE));
    if (entry.value() != null || mayBeDeleted(key, attempt)) {
      throw new SqlException(
          SqlState.SERIALIZATION_FAILURE,
          "could not serialize access due to concurrent update",
          "The transaction was aborted by a question about its token.",
          "The transaction might succeed if retried.");
    }
    attempt.writes().put(key, new byte[] {COMMITTED}, entry.readAt());
  }

  /// Returns `committed`, `aborted` or `unknown`. Asking aborts a transaction that is still open.
  public String status(TransactionToken token) {
    return switch (transactions.outcome(token)) {
      case TransactionOutcome.Committed _ -> "committed";
      case TransactionOutcome.Aborted _ -> statusOfRepeats(token);
      case TransactionOutcome.Unknown _ -> "unknown";
    };
  }

  private String statusOfRepeats(TransactionToken token) {
    sweepSometimes(token);
    Key key = keyOf(token);
    try {
      return transactions.write(asker -> {
        asker.setLockTimeout(WAIT);
        FoundRows entry = asker.reads().read(List.of(key), ReadSpec.newest(LockStrength.EXCLUSIVE));
        byte[] value = entry.value();
        if (value != null) {
          return value[0] == COMMITTED ? "committed" : "aborted";
        }
        if (mayBeDeleted(key, asker)) {
          return "unknown";
        }
        // This does not wait for the format version, of which the repeating node may learn first.
        // Older nodes never read the key.
        asker.writes().put(key, new byte[] {ABORTED}, entry.readAt());
        return "aborted";
      });
    } catch (TransactionException e) {
      LOG.debug("the outcome of {} stays unknown", token.encode(), e);
      return "unknown";
    }
  }

  /// Call it after the entry was found absent, so that no sweep can slip between the two reads.
  private static boolean mayBeDeleted(Key entry, Transaction reader) {
    byte[] last =
        reader.reads().read(List.of(LAST_DELETED), ReadSpec.newest(LockStrength.NONE)).value();
    return last != null && entry.compareTo(new Key(last)) <= 0;
  }

  private void sweepSometimes(TransactionToken token) {
    if (token.id().begin().millis() % SWEEP_EVERY == 0) {
      try {
        var _ = sweep(transactions.now().millis() - KEPT.toMillis());
      } catch (TransactionException e) {
        LOG.debug("old outcomes of repeated transactions are left to the next sweep", e);
      }
    }
  }

  /// Deletes the oldest entries of transactions that began before the time, and returns how many.
  public int sweep(long beforeMillis) {
    KeySpan old = new KeySpan(ENTRIES, keyOf(Timestamp.ofMillis(beforeMillis)));
    return transactions.write(sweeper -> {
      sweeper.setLockTimeout(WAIT);
      List<KeyValue> entries;
      try (ScanCursor scan = sweeper.reads().scan(ScanSpec.all(old))) {
        entries =
            scan.next(2 * SWEEP_EVERY) instanceof ScanChunk.Pairs page ? page.pairs() : List.of();
      }
      if (!entries.isEmpty()) {
        entries.forEach(entry -> sweeper.writes().delete(entry.key(), null));
        Key last = entries.getLast().key();
        if (!mayBeDeleted(last, sweeper)) {
          sweeper.writes().put(LAST_DELETED, last.bytes(), sweeper.readTimestamp());
        }
      }
      return entries.size();
    });
  }

  private static Key keyOf(TransactionToken token) {
    return keyOf(token.id().begin());
  }

  private static Key keyOf(Timestamp begin) {
    return Keys.append(ENTRIES, ByteBuffer.allocate(Long.BYTES).putLong(begin.value()).array());
  }
}
