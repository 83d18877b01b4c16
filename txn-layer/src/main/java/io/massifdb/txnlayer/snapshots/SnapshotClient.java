package io.massifdb.txnlayer.snapshots;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.GarbageHorizon;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.txnlayer.coordinator.TransactionRegistry;
import io.massifdb.txnlayer.leader.LeaderCalls;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.routing.RangeCache;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers the oldest begin timestamp or snapshot of this gateway's transactions with the
/// oracle's node, several times per lease. A transaction is unprotected until the next
/// registration, which is safe because garbage collection keeps all versions within the retention
/// time. Thread-safe.
public final class SnapshotClient implements GarbageHorizon, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotClient.class);
  private static final int RENEWALS_PER_LEASE = 4;

  private final Transport transport;
  private final Clock clock;
  private final TransactionRegistry registry;
  private final LeaderCalls leader;
  private final PeriodicTask renewals;

  /// @param length how long a registration lasts
  public SnapshotClient(
      Transport transport,
      Clock clock,
      RangeCache cache,
      TransactionRegistry registry,
      SnapshotServer local,
      Duration length) {
    this.transport = transport;
    this.clock = clock;
    this.registry = registry;
    Duration renewal = length.dividedBy(RENEWALS_PER_LEASE);
    renewals =
        new PeriodicTask(
            "protected-snapshots",
            clock,
            () -> renewal,
            () -> oldestNeeded(renewal),
            e -> LOG.warn("the oldest snapshot of this node was not registered", e));
    leader =
        new LeaderCalls(
            transport,
            Transport.Channel.PROTECTED_SNAPSHOTS,
            clock,
            cache,
            (request, _) -> local.register(MessageCodec.snapshotReport(request)));
  }

  /// Registers from now on, until [#close].
  public void start(Scheduler scheduler) {
    renewals.wake();
    renewals.start(scheduler);
  }

  @Override
  public void close() {
    renewals.close();
  }

  @Override
  public @Nullable Timestamp oldestNeeded(Duration budget) {
    byte[] report =
        MessageCodec.snapshotReport(transport.self(), registry.oldestNeeded().orElse(null));
    try {
      return leader.call(report, Deadline.in(clock, budget))
              instanceof LeaderReply.OldestNeeded(Timestamp at)
          ? at
          : null;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return null;
    }
  }
}
