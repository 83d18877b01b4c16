package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.lease.LeaseState;

/// Keeps a running transaction from being declared dead. It runs before a request waits for
/// latches, and can only prolong a record's life, which is always safe.
final class HeartbeatRecorder {
  private HeartbeatRecorder() {}

  static void note(Replica replica, Request request) {
    if (request instanceof Request.HeartbeatTransaction heartbeat) {
      // A heartbeat counts on arrival: it may queue for the record's latch behind a push.
      LeaseState lease = replica.leaseStates().present();
      if (lease != null) {
        lease.liveness().heard(LocalKeys.record(heartbeat.anchor(), heartbeat.transaction()));
      }
    } else if (request instanceof Request.PushTransaction push && push.mayAbort()) {
      askGateway(replica, push);
    }
  }

  /// If heartbeats are overdue, the gateway's confirmation that the transaction is alive counts as
  /// one. A gateway that the pusher has found unreachable is not waited for again.
  private static void askGateway(Replica replica, Request.PushTransaction push) {
    LeaseState lease = replica.leaseStates().present();
    Key record = LocalKeys.record(push.anchor(), push.pushee());
    if (lease == null
        || push.coordinator() == CoordinatorStatus.UNREACHABLE
        || !lease.liveness().isOverdue(record)) {
      return;
    }
    Intent anchor = replica.reader().intent(push.anchor());
    if (anchor != null
        && anchor.isOf(push.pushee())
        && replica.services().statuses().status(anchor.gateway(), push.pushee())
            == CoordinatorStatus.ALIVE) {
      lease.liveness().heard(record);
    }
  }
}
