package io.massifdb.sqllocks.lock;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Handles the [LockCall]s that gateways send to this node.
record LockCallHandler(LockManager manager) {
  LockAnswer answer(LockCall call) {
    List<List<OwnerLocks>> entries =
        switch (call) {
          case LockCall.Raise(var claims, var patience) -> {
            claims.forEach(it -> manager.local.raise(it.name(), it.claim()));
            List<OwnerLocks> earlier = earlierProcess();
            yield awaitClear(
                patience,
                () ->
                    Each.map(
                        claims,
                        it ->
                            earlier.isEmpty()
                                ? manager.local.blockers(it.name(), it.claim())
                                : earlier));
          }
          case LockCall.Older older -> {
            List<OwnerLocks> earlier = earlierProcess();
            var _ = manager.services.catalog().atLeast(older.catalogVersion());
            yield awaitClear(
                older.patience(),
                () -> List.of(earlier.isEmpty() ? manager.local.olderUsers(older) : earlier));
          }
          case LockCall.Identify(var claims) ->
              Each.map(
                  claims,
                  it -> it.name().isReservation() ? afterRecall(it.claim()) : ownerOf(it.claim()));
          case LockCall.Lift(var claims, long version) -> {
            var _ = manager.services.catalog().atLeast(version);
            claims.forEach(it -> manager.local.lift(it.name(), it.claim().id()));
            yield List.of();
          }
          case LockCall.Granted(var name, var queue) -> {
            manager.localClaims.granted(name, queue);
            yield List.of();
          }
        };
    return new LockAnswer(Each.map(entries, it -> Each.map(it, LockCallHandler::owner)));
  }

  /// Returns a placeholder owner for the sessions of this node's previous process, as long as one
  /// of them may still commit.
  private List<OwnerLocks> earlierProcess() {
    if (!manager.isStarted()) {
      // The caller then treats this node as unresponsive, and watches its lease.
      throw new SqlException(SqlState.CANNOT_CONNECT_NOW, "the node is starting");
    }
    return manager.sweeper.earlierMayCommit() ? somebody() : List.of();
  }

  private static List<OwnerLocks> somebody() {
    return List.of(new OwnerLocks(Claim.EARLIER, () -> {}));
  }

  /// Ends a reservation. Returns no owner once the locks under it are visible to all or void.
  private List<OwnerLocks> afterRecall(Claim reservation) {
    if (reservation.id().incarnation() != manager.localClaims.incarnation()) {
      return earlierProcess();
    }
    return manager
            .services
            .waits()
            .await(manager.reservations.end(reservation.id()), Waits.PATIENCE)
        ? List.of()
        : somebody();
  }

  private List<OwnerLocks> ownerOf(Claim claim) {
    if (claim.isKeeper()) {
      var _ = manager.services.waits().await(manager.localClaims.kept().recall(claim), Waits.CALL);
      return List.of();
    }
    if (manager.localClaims.isLive(claim)) {
      return manager.local.numbered(claim.owner());
    }
    manager.sweeper.sweepLater();
    return List.of();
  }

  private static LockAnswer.Owner owner(OwnerLocks holder) {
    TransactionId identity = holder.identity();
    return new LockAnswer.Owner(holder.number, identity == null ? 0 : identity.begin().value());
  }

  private List<List<OwnerLocks>> awaitClear(
      Duration patience, Supplier<List<List<OwnerLocks>>> look) {
    long deadline = manager.services.nanos() + patience.toNanos();
    while (true) {
      CompletableFuture<Void> released = manager.local.nextRelease();
      List<List<OwnerLocks>> found = look.get();
      long left = deadline - manager.services.nanos();
      if (left <= 0 || Each.all(found, List::isEmpty)) {
        return found;
      }
      var _ = manager.services.waits().await(released, Duration.ofNanos(left));
    }
  }
}
