package io.massifdb.ddl.lock;

import io.massifdb.ddl.proto.LockProto.KeyedClaim;
import io.massifdb.ddl.proto.LockProto.LockAnswer;
import io.massifdb.ddl.proto.LockProto.LockCall;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Answers what a gateway asks about this node's locks; `lock.proto` describes the calls.
record LockCalls(LockManager manager) {
  LockAnswer answer(LockCall call) {
    List<List<Holder>> entries =
        switch (call.getCallCase()) {
          case RAISE -> {
            List<KeyedClaim> claims = call.getRaise().getClaimsList();
            claims.forEach(it ->
                manager.local.raise(LockCodec.name(it.getKey()), LockCodec.claim(it.getClaim())));
            yield patiently(
                call,
                () ->
                    Each.map(
                        claims,
                        it ->
                            manager.local.inTheWay(
                                LockCodec.name(it.getKey()), LockCodec.claim(it.getClaim()))));
          }
          case OLDER -> {
            var _ = manager.services.catalog().atLeast(call.getOlder().getCatalogVersion());
            yield patiently(call, () -> List.of(manager.local.olderUsers(call.getOlder())));
          }
          case IDENTIFY ->
              Each.map(
                  call.getIdentify().getClaimsList(),
                  it -> ownerOf(LockCodec.claim(it.getClaim())));
          case LIFT -> {
            var _ = manager.services.catalog().atLeast(call.getLift().getCatalogVersion());
            call.getLift()
                .getClaimsList()
                .forEach(it ->
                    manager.local.lift(
                        LockCodec.name(it.getKey()), LockCodec.claim(it.getClaim()).id()));
            yield List.of();
          }
          case GRANTED -> {
            manager.tickets.granted(
                LockCodec.name(call.getGranted().getKey()),
                call.getGranted().getQueue().toByteArray());
            yield List.of();
          }
          case CALL_NOT_SET -> throw new IllegalArgumentException("unknown call about locks");
        };
    LockAnswer.Builder answer = LockAnswer.newBuilder();
    entries.forEach(it ->
        answer.addEntries(
            LockAnswer.Entry.newBuilder().addAllOwners(Each.map(it, LockCalls::owner))));
    return answer.build();
  }

  private List<Holder> ownerOf(Claim claim) {
    if (manager.tickets.isLive(claim)) {
      return manager.local.numbered(claim.owner());
    }
    manager.sweeper.sweepLater();
    return List.of();
  }

  private static LockAnswer.Owner owner(Holder holder) {
    TransactionId identity = holder.identity();
    return LockAnswer.Owner.newBuilder()
        .setNumber(holder.number)
        .setIdentity(identity == null ? 0 : identity.begin().value())
        .build();
  }

  private List<List<Holder>> patiently(LockCall call, Supplier<List<List<Holder>>> look) {
    long deadline =
        manager.services.nanos() + Duration.ofMillis(call.getPatienceMillis()).toNanos();
    while (true) {
      CompletableFuture<Void> released = manager.local.nextRelease();
      List<List<Holder>> found = look.get();
      long left = deadline - manager.services.nanos();
      if (left <= 0 || Each.all(found, List::isEmpty)) {
        return found;
      }
      var _ = manager.services.waits().await(released, Duration.ofNanos(left));
    }
  }
}
