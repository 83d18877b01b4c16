package io.massifdb.ddl.lock;

import io.massifdb.ddl.lease.NodeLease;
import io.massifdb.kvapi.TransactionId;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a gateway knows of one [LockOwner]. Only the owner's thread changes the maps, and it does
/// so through [LocalLocks], under whose mutex other threads read them.
final class Holder {
  final int number;
  final LockClient client;

  /// In the order in which they were taken, so that a savepoint is a size.
  final SequencedMap<LockRequest, Hold> ofTransaction = new LinkedHashMap<>();

  final SequencedMap<LockRequest, Hold> ofSession = new LinkedHashMap<>();

  boolean registered;
  volatile @Nullable LockWait wait;

  /// The transaction of a job that the owner runs.
  volatile @Nullable TransactionId aside;

  /// Set while a REPEATABLE READ transaction is open.
  volatile @Nullable Pin pin;

  record Pin(long databaseId, long catalogVersion, NodeLease lease) {}

  Holder(int number, LockClient client) {
    this.number = number;
    this.client = client;
  }

  Stream<Hold> all() {
    return Stream.concat(ofTransaction.values().stream(), ofSession.values().stream());
  }

  Set<LockMode> modes(LockName name) {
    Set<LockMode> modes = EnumSet.noneOf(LockMode.class);
    for (LockMode mode : LockMode.ALL) {
      if (ofTransaction.containsKey(name.in(mode)) || ofSession.containsKey(name.in(mode))) {
        modes.add(mode);
      }
    }
    return modes;
  }

  /// A lock under a lease that has ended does not count, since its transaction cannot commit.
  boolean hasWeak(LockName name, Predicate<Hold> test) {
    for (LockMode mode : LockMode.ALL) {
      Hold hold = mode.isWeak() ? ofTransaction.get(name.in(mode)) : null;
      if (hold != null && !hold.lease().hasEnded() && test.test(hold)) {
        return true;
      }
    }
    return false;
  }

  boolean holdsUp(LockName name, Claim claim) {
    return hasWeak(
        name, it -> it.ticket() == null && it.request().mode().conflictsWith(claim.mode()));
  }

  /// Its name at the deadlock detector.
  @Nullable TransactionId identity() {
    LockWait present = wait;
    if (present != null) {
      return present.identity();
    }
    TransactionId ofJob = aside;
    return ofJob != null ? ofJob : client.transaction();
  }
}
