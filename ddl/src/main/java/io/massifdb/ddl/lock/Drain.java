package io.massifdb.ddl.lock;

import io.massifdb.ddl.lease.Waits;
import io.massifdb.ddl.proto.LockProto.LockAnswer;
import io.massifdb.ddl.proto.LockProto.LockCall;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Asks the live gateways the same question until each has answered that no owner is in the way.
final class Drain {
  private final Gateways gateways;
  private final Waits waits;
  private final LockCall call;
  private final Set<NodeId> open;
  private List<LockAnswer.Owner> owners = List.of();
  private int clearEntries;
  private boolean silence;

  /// What the question is about must be stored before, for nodes that take a lease later.
  Drain(Gateways gateways, Waits waits, LockCall call) {
    this.gateways = gateways;
    this.waits = waits;
    this.call = call;
    this.open = gateways.live();
  }

  /// Raises the barriers of the tickets.
  static Drain of(List<Ticket> tickets, Gateways gateways, Waits waits) {
    Drain drain =
        new Drain(
            gateways,
            waits,
            LockCall.newBuilder()
                .setRaise(
                    LockCall.Raise.newBuilder()
                        .addAllClaims(
                            Each.map(tickets, it -> LockCodec.keyed(it.name(), it.claim))))
                .build());
    tickets.forEach(it -> it.barred.addAll(drain.open));
    return drain;
  }

  /// Returns whether all gateways are clear.
  boolean ask(Duration patience, Runnable cancelled) {
    if (silence) {
      waits.pause();
      open.retainAll(gateways.live());
    }
    LockCall patient = call.toBuilder().setPatienceMillis((int) patience.toMillis()).build();
    Map<NodeId, LockAnswer> answers = gateways.ask(open, _ -> patient, cancelled);
    silence = answers.size() < open.size();
    clearEntries = silence ? 0 : Integer.MAX_VALUE;
    owners = new ArrayList<>();
    answers.forEach((node, answer) -> {
      int clear =
          (int) answer.getEntriesList().stream().takeWhile(it -> it.getOwnersCount() == 0).count();
      if (clear == answer.getEntriesCount()) {
        open.remove(node);
      } else {
        clearEntries = Math.min(clearEntries, clear);
        owners.addAll(answer.getEntries(clear).getOwnersList());
      }
    });
    return open.isEmpty();
  }

  /// How many of the first claims were clear everywhere.
  int clearEntries() {
    return clearEntries;
  }

  List<LockAnswer.Owner> owners() {
    return owners;
  }
}
