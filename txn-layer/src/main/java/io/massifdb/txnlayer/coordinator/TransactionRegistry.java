package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.txnlayer.RecentTime;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.leader.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The live transactions of this gateway, each with the oldest snapshot that it may still read.
/// Lock tables ask whether a holder is among them (F34), and garbage collection asks for the oldest
/// snapshot. Thread-safe.
public final class TransactionRegistry {
  private final ConcurrentSkipListMap<TransactionId, Live> live = new ConcurrentSkipListMap<>();

  private final Map<TransactionId, HeldLocks> locking = new ConcurrentSkipListMap<>();
  private final PendingBegins beginnings = new PendingBegins();
  private final ReclaimHistory reclaims = new ReclaimHistory();
  private volatile Supplier<@Nullable RecentTime> spareIds = () -> null;

  /// @param progress null for a transaction that takes no locks
  private record Live(Timestamp oldestSnapshot, @Nullable Progress progress) {}

  /// Makes [#oldestNeeded] cover the ids that future transactions may get.
  void cover(Supplier<@Nullable RecentTime> spares) {
    spareIds = spares;
  }

  void register(TransactionId id, Timestamp oldestSnapshot, @Nullable Progress progress) {
    live.put(id, new Live(oldestSnapshot, progress));
    beginnings.begun(id);
  }

  void deregister(TransactionId id) {
    beginnings.ended(id);
    live.remove(id);
    locking.remove(id);
  }

  /// Called at the latest when the transaction gets its first row lock.
  void registerLocks(TransactionId id, HeldLocks locks) {
    if (live.containsKey(id)) {
      locking.put(id, locks);
    }
  }

  /// Lists the row locks that live transactions hold in the span, for a new leaseholder.
  public List<ReclaimedLock> locksIn(KeySpan span) {
    reclaims.add(span);
    List<ReclaimedLock> locks = new ArrayList<>();
    locking.forEach((id, held) -> held.addTo(locks, id, span));
    return locks;
  }

  ReclaimHistory.Moment now() {
    return reclaims.now();
  }

  List<Key> onlyLocked(TransactionId id, List<Key> rows) {
    HeldLocks held = locking.get(id);
    return held == null ? List.of() : rows.stream().filter(held::isOnlyLocked).toList();
  }

  /// Call this before asking a range to begin a transaction, and close the result after registering
  /// that transaction.
  PendingBegins.InFlight beginning() {
    return beginnings.send();
  }

  public boolean isAlive(TransactionId id) {
    // The order matters: a transaction that registers between the two tests is found by the second.
    return beginnings.mayHold(id) || live.containsKey(id);
  }

  boolean isAdvancing(TransactionId id) {
    Live found = live.get(id);
    return found != null && found.progress() != null && found.progress().isAdvancing();
  }

  public int size() {
    return live.size();
  }

  /// Returns the oldest begin timestamp or snapshot of a live transaction. Garbage collection must
  /// not pass it.
  public Optional<Timestamp> oldestNeeded() {
    RecentTime spares = spareIds.get();
    return Stream.concat(
            spares == null ? Stream.<Timestamp>empty() : Stream.of(spares.issued()),
            live.entrySet().stream()
                .map(entry ->
                    Timestamp.min(entry.getKey().begin(), entry.getValue().oldestSnapshot())))
        .min(Timestamp::compareTo);
  }

  /// Serves channel TRANSACTION_STATUS.
  public Transport.Handler handler() {
    return (from, payload, reply) -> {
      TransactionId id;
      KeySpan span;
      List<Key> rows;
      try {
        rows = MessageCodec.statusRows(payload);
        span = MessageCodec.locksSpan(payload);
        id = MessageCodec.statusTransaction(payload);
      } catch (RuntimeException e) {
        reply.error("malformed status request");
        return;
      }
      reply.ok(
          span == null
              ? MessageCodec.statusReply(isAlive(id), isAdvancing(id), onlyLocked(id, rows))
              : MessageCodec.locksReply(locksIn(span)));
    };
  }

  /// Returns a client for the registries of all nodes. In doubt it treats a transaction as alive.
  public TransactionStatusSource statusSource(Transport transport, Clock clock) {
    return new GatewayStatusClient(this, transport, clock);
  }
}
