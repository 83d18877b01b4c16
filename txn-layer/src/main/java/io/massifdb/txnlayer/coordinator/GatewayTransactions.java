package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.PreparedRecords;
import io.massifdb.txnlayer.RecentTime;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.cleanup.Cleanup;
import io.massifdb.txnlayer.ingest.Ingester;
import io.massifdb.txnlayer.mirror.LocalMirrors;
import io.massifdb.txnlayer.oracle.SpareIds;
import io.massifdb.txnlayer.routing.RangeSender;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Implements [TransactionCoordinator] for one node. Thread-safe.
public final class GatewayTransactions implements TransactionCoordinator {
  private final Gateway gateway;
  private final SnapshotHandover handover;

  private volatile @Nullable SpareIds spareIds;
  private volatile @Nullable LocalMirrors mirrors;

  public GatewayTransactions(
      NodeId self,
      RangeSender sender,
      TimestampSource oracle,
      Clock clock,
      Scheduler scheduler,
      TransactionRegistry registry,
      SnapshotHandover handover,
      TransactionLimits limits,
      Predicate<FormatFeature> isActive) {
    this.handover = handover;
    this.gateway =
        new Gateway(
            self,
            sender,
            oracle,
            clock,
            scheduler,
            registry,
            new Cleanup(sender, clock, scheduler),
            limits,
            isActive);
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    SpareIds spares = spareIds;
    return new BufferedTransaction(
        new TransactionContext(gateway, gateway.self(), isolation, readOnly),
        spares != null && spares.isInUse() ? spares : null,
        mirrors);
  }

  @Override
  public <T extends @Nullable Object> T run(
      IsolationLevel level, boolean readOnly, Retries retries, Function<Transaction, T> work) {
    for (int attempt = 1; ; attempt++) {
      Transaction transaction = begin(level, readOnly);
      try {
        transaction.statements().begin();
        return work.apply(transaction);
      } catch (RuntimeException e) {
        if (attempt == retries.attempts() || !retries.after().test(e)) {
          throw e;
        }
      } finally {
        transaction.rollback();
      }
      if (!retries.backoff().tryPause(gateway.clock(), attempt)) {
        retries.interrupted().run();
      }
    }
  }

  /// Begins a read-only transaction with a fresh id at a past snapshot.
  private Transaction beginAt(TransactionId id, Timestamp snapshot) {
    gateway.registry().register(id, snapshot, null);
    return BufferedTransaction.readerAt(gateway, gateway.self(), id, snapshot);
  }

  /// Must be called before any transaction reads or writes a table.
  public void useMirrors(LocalMirrors ofNode) {
    mirrors = ofNode;
  }

  /// Lets transactions begin without a call to a distant oracle.
  public void useSpareIds(SpareIds spares) {
    spareIds = spares;
    gateway.registry().cover(spares::time);
  }

  @Override
  public @Nullable RecentTime recentTime() {
    SpareIds spares = spareIds;
    return spares == null ? null : spares.time();
  }

  @Override
  public Transaction beginAsOf(long millis) {
    return beginAsOf(_ -> millis);
  }

  @Override
  public Transaction beginAsOf(LongUnaryOperator choice) {
    Transaction withoutCall = beginBeforeRecentTime(choice);
    if (withoutCall != null) {
      return withoutCall;
    }
    Timestamp present = now();
    long millis = choice.applyAsLong(present.millis());
    // The oracle never issues a counter of all ones, so no version or intent has this timestamp.
    Timestamp chosen = endOf(millis);
    if (!chosen.isBefore(present)) {
      throw new IllegalArgumentException(
          "AS OF SYSTEM TIME: timestamp must be in the past: " + millis);
    }
    return beginAt(new TransactionId(present), chosen);
  }

  /// Returns null unless the chosen time lies below a timestamp that the oracle has already issued
  /// (R1).
  private @Nullable Transaction beginBeforeRecentTime(LongUnaryOperator choice) {
    SpareIds spares = spareIds;
    RecentTime recent = recentTime();
    if (spares == null || recent == null) {
      return null;
    }
    Timestamp chosen;
    try {
      chosen = endOf(choice.applyAsLong(recent.presentMillis()));
    } catch (RuntimeException _) {
      return null; // The estimate may lag, so only the oracle can call a time the future.
    }
    TransactionId id = chosen.isBefore(recent.issued()) ? spares.take() : null;
    return id == null ? null : beginAt(id, chosen);
  }

  @Override
  public Optional<Transaction> beginImported(ExportedSnapshot snapshot) {
    Timestamp present = now();
    Timestamp at = snapshot.timestamp();
    if (!at.isBefore(present) || at.isBefore(endOf(0))) {
      return Optional.empty();
    }
    Transaction importer = beginAt(new TransactionId(present), at);
    boolean taken = false;
    try {
      taken = handover.takeOver(snapshot, gateway.limits().requestBudget());
      return taken ? Optional.of(importer) : Optional.empty();
    } finally {
      if (!taken) {
        importer.rollback();
      }
    }
  }

  private static Timestamp endOf(long millis) {
    if (millis < 0 || millis >= 1L << (63 - Timestamp.COUNTER_BITS)) {
      throw new IllegalArgumentException("AS OF SYSTEM TIME: out of range: " + millis);
    }
    return Timestamp.endOfMillis(millis);
  }

  @Override
  public Transaction borrow(TransactionHeader lent) {
    return BufferedTransaction.readerAt(gateway, lent.gateway(), lent.id(), lent.readTimestamp());
  }

  @Override
  public TransactionOutcome outcome(TransactionToken token) {
    TransactionHeader header =
        new TransactionHeader(token.id(), token.anchor(), gateway.self(), token.id().begin());
    return new OwnRecord(gateway, header, token.anchor(), List.of()).recover();
  }

  @Override
  public PreparedRecords prepared() {
    return new Decisions(gateway);
  }

  @Override
  public Ingester ingester(Ingester.Target target) {
    return new Ingester(
        gateway.sender(), gateway.clock(), gateway.scheduler(), gateway.limits(), target);
  }

  @Override
  public long ingestBytesMin() {
    return Ingester.fileBytesMin(gateway.limits());
  }

  @Override
  public Timestamp now() {
    try {
      return gateway.oracle().allocate(gateway.limits().requestBudget());
    } catch (TimestampUnavailableException e) {
      throw new TransactionUnavailableException(
          "the timestamp oracle cannot be reached: " + e.getMessage());
    }
  }

  /// Returns this node's ranges as a service that also runs the commits which gateways delegate.
  public RangeService withDelegatedCommits(RangeService store) {
    return new CommitDelegate(store, gateway.sender().fanout(), gateway.cleanup());
  }

  /// Returns the number of unfinished cleanup tasks, for shutdown and tests.
  public int cleanupsRunning() {
    return gateway.cleanup().running();
  }
}
