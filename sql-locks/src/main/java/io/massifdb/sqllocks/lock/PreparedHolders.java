package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lease.Waits;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.sqllocks.prepared.PreparedList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;

/// The table and advisory locks of prepared transactions, which outlast every node (R17).
/// Thread-safe.
///
/// A lock that was taken through its queue stays there as a claim of the transaction. A weak lock
/// from the fast path is only named in the transaction's entry of the [PreparedList], which a
/// [Drain] reads like one more gateway.
public final class PreparedHolders {
  private final LockManager manager;
  private final PreparedList list;
  private final ShownIds shownIds;

  PreparedHolders(LockManager manager) {
    this.shownIds = new ShownIds(manager.services.waits().clock());
    this.manager = manager;
    this.list = new PreparedList(manager.services.sender());
  }

  /// The node's memory of transaction ids, to which an ended transaction passes from the list.
  public ShownIds shownIds() {
    return shownIds;
  }

  public PreparedList list() {
    return list;
  }

  public static LockRequest request(PreparedEntry.Held held) {
    return LockName.of(held.key()).in(LockMode.valueOf(held.mode()));
  }

  /// Makes the claims the transaction's, which must be listed already. They can still be withdrawn
  /// as before.
  void takeOver(List<LocalClaim> claims, TransactionId transaction, Runnable cancelled) {
    List<QueueWriter.Change> changes =
        Each.map(
            claims,
            it ->
                new QueueWriter.Change(
                    it.name(), queue -> queue.handedTo(transaction, it.claim.id())));
    CompletableFuture<Void> done = manager.localClaims.kept().change(changes);
    while (!manager.services.waits().await(done, Waits.SLICE)) {
      cancelled.run();
      if (manager.localClaims.writer().isClosed()) {
        throw Waits.stopping();
      }
    }
    for (int i = 0; i < claims.size(); i++) {
      LocalClaim claim = claims.get(i);
      if (changes.get(i).done().join().find(claim.claim.id()) == null) {
        throw new StaleCatalogException("a lock of the transaction was lost");
      }
      if (claim.request.needsBarrier()) {
        // A barrier lets its owner pass, and the session is no longer that.
        manager.local.raise(claim.name(), claim.claim.heldBy(transaction));
      }
    }
  }

  /// Releases the locks of a transaction that has ended, and removes its entry. Returns false if
  /// that must be repeated.
  public boolean release(PreparedList.Listed listed) {
    TransactionId transaction = listed.entry().token().id();
    Queue<LockCall.Named> barriers = new ConcurrentLinkedQueue<>();
    List<QueueWriter.Change> changes =
        listed.entry().locks().stream()
            .filter(PreparedEntry.Held::queued)
            .map(it -> LockName.of(it.key()))
            .distinct()
            .map(name ->
                new QueueWriter.Change(
                    name,
                    queue -> {
                      queue.claims().stream()
                          .filter(it ->
                              transaction.equals(it.prepared())
                                  && name.in(it.mode()).needsBarrier())
                          .forEach(it -> barriers.add(new LockCall.Named(name, it)));
                      return queue.withoutClaimsOf(transaction);
                    }))
            .toList();
    if (!changes.isEmpty()
        && !manager
            .services
            .waits()
            .await(manager.localClaims.writer().submit(changes), Waits.CALL)) {
      return false;
    }
    if (!barriers.isEmpty()) {
      manager.gateways.liftEverywhere(barriers.stream().distinct().toList());
    }
    return shownIds.takeOver(listed.entry().shownId(), manager.services.now().get())
        && list.remove(listed);
  }

  /// Returns those claims of prepared transactions whose entry is gone. A late write can leave one.
  List<Claim> dead(List<Claim> claims) {
    if (!Each.any(claims, Claim::isPrepared)) {
      return List.of();
    }
    Set<TransactionId> listed = Set.copyOf(Each.map(list.all(), it -> it.entry().token().id()));
    return Each.filter(claims, it -> it.isPrepared() && !listed.contains(it.prepared()));
  }

  /// Answers a drain's call as a gateway would. It must be asked after the gateways, since a
  /// transaction is listed before its gateway drops its locks.
  LockAnswer answer(LockCall call) {
    List<BiPredicate<LockRequest, Long>> tests =
        switch (call) {
          case LockCall.Raise raise
              when Each.any(raise.claims(), it -> it.name().kind() != LockName.Kind.MIRRORS) ->
              Each.map(
                  raise.claims(),
                  it ->
                      (held, _) ->
                          held.mode().isWeak()
                              && held.conflictsWith(it.name().in(it.claim().mode())));
          case LockCall.Older older when older.catalogVersion() > 0 ->
              List.of((held, version) ->
                  held.name().equals(LockName.object(older.table()))
                      && version < older.catalogVersion()
                      && (older.readers()
                          ? held.mode().isWeak()
                          : held.mode() == LockMode.ROW_EXCLUSIVE));
          default -> List.of();
        };
    List<PreparedEntry> all =
        tests.isEmpty() ? List.of() : Each.map(list.all(), PreparedList.Listed::entry);
    return new LockAnswer(
        Each.map(
            tests,
            test ->
                all.stream()
                    .filter(entry ->
                        Each.any(entry.locks(), it -> test.test(request(it), it.catalogVersion())))
                    .map(entry -> owner(entry.token().id()))
                    .toList()));
  }

  /// As in PostgreSQL, a prepared transaction has the process id 0.
  static LockAnswer.Owner owner(TransactionId transaction) {
    return new LockAnswer.Owner(0, transaction.begin().value());
  }
}
