package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Polls the live gateways until each is clear: no lock owner there blocks the caller any more. The
/// prepared transactions must then be clear too.
final class Drain {
  private final Gateways gateways;
  private final Waits waits;
  private final Function<Duration, LockCall> call;
  private final Set<NodeId> open;
  private List<LockAnswer.Owner> owners = List.of();
  private int clearEntries;
  private boolean silence;

  /// When the first of the calls was sent that some gateway has not answered since.
  private long askedNanos;

  /// The claim or catalog version in question must already be stored, so that a node that takes a
  /// lease later sees it.
  Drain(Gateways gateways, Waits waits, Function<Duration, LockCall> call) {
    this.gateways = gateways;
    this.waits = waits;
    this.call = call;
    this.open = gateways.live();
  }

  /// Creates a drain whose calls raise the barriers of the claims.
  static Drain of(List<LocalClaim> localClaims, Gateways gateways, Waits waits) {
    Drain drain =
        new Drain(
            gateways,
            waits,
            patience ->
                new LockCall.Raise(
                    Each.map(localClaims, it -> new LockCall.Named(it.name(), it.claim)),
                    patience));
    localClaims.forEach(it -> it.barred.addAll(drain.open));
    return drain;
  }

  /// Creates a drain that blocks no one. No transaction is older than version 0 of the catalog, so
  /// it waits only for gateways that are silent, or whose previous process may still commit.
  static Drain rollCall(Gateways gateways, LockServices services) {
    return new Drain(
        gateways,
        services.waits(),
        patience -> new LockCall.Older(0, 0, false, 0, services.self(), 0, patience));
  }

  /// Asks the gateways that are not clear yet, and returns whether all are clear now.
  boolean ask(Duration patience, Runnable cancelled) {
    return ask(patience, () -> true, cancelled);
  }

  /// @param waitsOn is polled while an answer is late, and returns false to do without it
  boolean ask(Duration patience, BooleanSupplier waitsOn, Runnable cancelled) {
    if (silence) {
      waits.pause();
      open.retainAll(gateways.live());
    } else {
      askedNanos = waits.clock().monotonicNanos();
    }
    LockCall patient = call.apply(patience);
    Map<NodeId, LockAnswer> answers = gateways.ask(open, _ -> patient, waitsOn, cancelled);
    if (Each.any(open, it -> !answers.containsKey(it) && gateways.seemsEvicted(it))) {
      open.retainAll(gateways.live());
    }
    silence = !answers.keySet().containsAll(open);
    clearEntries = silence ? 0 : Integer.MAX_VALUE;
    owners = new ArrayList<>();
    answers.forEach((node, answer) -> {
      if (isClear(answer)) {
        open.remove(node);
      }
    });
    if (clearEntries == 0 || isClear(gateways.prepared.answer(patient))) {
      return open.isEmpty();
    }
    if (open.isEmpty() && !patience.isZero()) {
      // No gateway was there to wait for the release.
      var _ = waits.await(new CompletableFuture<>(), patience);
    }
    return false;
  }

  /// Also notes who blocks the first entry that is not clear.
  private boolean isClear(LockAnswer answer) {
    int clear = (int) answer.entries().stream().takeWhile(List::isEmpty).count();
    if (clear == answer.entries().size()) {
      return true;
    }
    clearEntries = Math.min(clearEntries, clear);
    owners.addAll(answer.entries().get(clear));
    return false;
  }

  /// Whether the last call went unanswered by a gateway that still holds its lease.
  boolean metSilence() {
    return silence;
  }

  /// Returns how long the drain has waited for an answer from every gateway.
  Duration waited() {
    return Duration.ofNanos(waits.clock().monotonicNanos() - askedNanos);
  }

  /// Returns how many leading claims had no blocker on any gateway.
  int clearEntries() {
    return clearEntries;
  }

  /// Returns, from the last answer of each gateway, the owners that block its first blocked entry.
  List<LockAnswer.Owner> owners() {
    return owners;
  }
}
