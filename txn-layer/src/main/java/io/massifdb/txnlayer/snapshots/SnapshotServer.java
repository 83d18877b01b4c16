package io.massifdb.txnlayer.snapshots;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps the [ProtectedSnapshots] while this node holds the system range's lease. Thread-safe.
public final class SnapshotServer {
  private final LeaseView lease;
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final ProtectedSnapshots snapshots;

  /// @param length how long a registration lasts; it must be the same on all nodes
  public SnapshotServer(LeaseView lease, Clock clock, Duration length) {
    this.lease = lease;
    this.clock = clock;
    this.snapshots = new ProtectedSnapshots(length);
  }

  /// Serves channel PROTECTED_SNAPSHOTS; `leaderHint` guesses where the lease is.
  public Transport.Handler handler(Supplier<@Nullable NodeId> leaderHint) {
    return (from, payload, reply) -> {
      MessageCodec.SnapshotReport report;
      try {
        report = MessageCodec.snapshotReport(payload);
      } catch (RuntimeException e) {
        reply.error("malformed report of snapshots");
        return;
      }
      reply.ok(MessageCodec.encode(register(report).hinting(leaderHint)));
    };
  }

  LeaderReply register(MessageCodec.SnapshotReport report) {
    lock.lock();
    try {
      OptionalLong term = lease.leaseTerm(RangeId.SYSTEM);
      return term.isEmpty()
          ? new LeaderReply.NotLeader(null)
          : new LeaderReply.OldestNeeded(
              snapshots.register(
                  term.getAsLong(), report.gateway(), report.oldest(), clock.monotonicNanos()));
    } finally {
      lock.unlock();
    }
  }
}
