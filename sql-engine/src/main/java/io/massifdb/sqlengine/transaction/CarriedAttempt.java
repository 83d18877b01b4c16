package io.massifdb.sqlengine.transaction;

import io.massifdb.kvapi.Key;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What the failed attempts of a transaction leave to its next KV transaction (R19): row locks, the
/// rows that they lost, and the token that the client knows.
final class CarriedAttempt {
  /// The first repeats lock speculatively, which writers may pass, and so can make no other
  /// transaction the victim of a deadlock. A repeat that is too slow for that gets real locks.
  private static final int SPECULATIVE_REPEATS = 3;

  /// In key order, so that two repeats do not deadlock over them.
  private final SortedSet<Key> lostRows = new TreeSet<>();

  private @Nullable Transaction restarted;
  private int losses;
  private boolean mustLock;
  private @Nullable TransactionToken shown;
  private boolean isTokenFixed;

  void keepRestarted(Transaction attempt) {
    restarted = attempt;
  }

  @Nullable Transaction takeRestarted() {
    Transaction taken = restarted;
    restarted = null;
    return taken;
  }

  /// @param lost the row over which the commit has failed, if it has and that is known
  void repeats(@Nullable Key lost) {
    isTokenFixed = shown != null;
    if (lost != null) {
      lostRows.add(lost);
      losses++;
    }
    mustLock = restarted == null && !lostRows.isEmpty();
  }

  boolean hasLocks() {
    return restarted != null || mustLock;
  }

  /// The commit has come once, so these locks last for the server's own work and never while the
  /// client thinks.
  void lockLostRows(Transaction attempt) {
    if (mustLock && !attempt.isReadOnly()) {
      mustLock = false;
      attempt.statements().lockFirst(List.copyOf(lostRows), losses <= SPECULATIVE_REPEATS);
    }
  }

  /// Returns the token for the client, which stays the same from the first repeat on.
  TransactionToken show(TransactionToken own) {
    if (!isTokenFixed || shown == null) {
      shown = own;
    }
    return shown;
  }

  boolean hasShownToken() {
    return shown != null;
  }

  void forgetToken() {
    shown = null;
  }

  /// Returns the client's token if that would not find this attempt's commit, and else null.
  @Nullable TransactionToken replacedToken(@Nullable Transaction attempt) {
    boolean differs =
        isTokenFixed
            && attempt != null
            && attempt.writes().exist()
            && attempt.token().filter(own -> own.equals(shown)).isEmpty();
    return differs ? shown : null;
  }

  void clear() {
    Transaction unused = takeRestarted();
    if (unused != null) {
      unused.rollback();
    }
    lostRows.clear();
    losses = 0;
    mustLock = false;
    shown = null;
    isTokenFixed = false;
  }
}
