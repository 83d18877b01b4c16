package io.massifdb.sqlengine.transaction;

import static java.util.Objects.requireNonNull;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Mirrors a session's advisory locks as the key locks that nodes before format version 9 respect.
/// Each lock number has its own transaction, which keeps the strongest mode until all modes are
/// released.
final class OlderNodeKeyLocks {
  private final SessionTransaction session;
  private final TransactionCoordinator coordinator;
  private final Predicate<LockRequest> isHeld;
  private final Map<LockName, Lent> lent = new LinkedHashMap<>();

  private record Lent(Transaction transaction, Runnable end) {}

  OlderNodeKeyLocks(
      SessionTransaction session,
      TransactionCoordinator coordinator,
      Predicate<LockRequest> isHeld) {
    this.session = session;
    this.coordinator = coordinator;
    this.isHeld = isHeld;
  }

  boolean take(LockRequest request, boolean wait) {
    Transaction own = lent.computeIfAbsent(request.name(), _ -> begin()).transaction();
    LockStrength strength =
        request.mode() == LockMode.SHARE ? LockStrength.SHARED : LockStrength.EXCLUSIVE;
    try {
      own.clearCancel();
      own.beginStatement();
      session.waitInAuxiliary(
          own,
          () ->
              own.lock(
                  List.of(AdvisoryKeys.key(request.name())),
                  strength,
                  wait ? WaitPolicy.WAIT : WaitPolicy.NO_WAIT));
      return true;
    } catch (LockNotAvailableException e) {
      if (wait) {
        throw e;
      }
      return false;
    }
  }

  private Lent begin() {
    Transaction own = coordinator.begin(IsolationLevel.READ_COMMITTED, false);
    return new Lent(own, session.shown().trackAdvisoryLock(own));
  }

  void releaseUnheld() {
    if (lent.isEmpty()) {
      return;
    }
    for (LockName name : List.copyOf(lent.keySet())) {
      if (!isHeld.test(name.in(LockMode.SHARE)) && !isHeld.test(name.in(LockMode.EXCLUSIVE))) {
        requireNonNull(lent.remove(name)).end().run();
      }
    }
  }
}
