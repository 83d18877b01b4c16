package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.lease.NodeLease;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of one [LockOwner] that other threads of its gateway can see. Only the owner's thread
/// changes the maps. It does so through [LocalLocks], under whose mutex other threads read them.
final class OwnerLocks {
  final int number;
  final LockClient client;

  /// The locks in the order of acquisition, so that a savepoint is just a size.
  final SequencedMap<LockRequest, GrantedLock> ofTransaction = new LinkedHashMap<>();

  final SequencedMap<LockRequest, GrantedLock> ofSession = new LinkedHashMap<>();

  boolean registered;
  volatile @Nullable LockWait wait;

  /// The current transaction of a job that the owner runs.
  volatile @Nullable TransactionId aside;

  /// Set while a REPEATABLE READ transaction is open.
  volatile @Nullable Pin pin;

  record Pin(long databaseId, long catalogVersion, NodeLease lease) {}

  OwnerLocks(int number, LockClient client) {
    this.number = number;
    this.client = client;
  }

  Stream<GrantedLock> all() {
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

  /// Ignores locks whose lease has ended, since their transaction cannot commit.
  boolean hasWeak(LockName name, Predicate<GrantedLock> test) {
    for (LockMode mode : LockMode.ALL) {
      GrantedLock hold = mode.isWeak() ? ofTransaction.get(name.in(mode)) : null;
      if (hold != null && !hold.lease().hasEnded() && test.test(hold)) {
        return true;
      }
    }
    return false;
  }

  boolean blocks(LockName name, Claim claim) {
    return hasWeak(
        name, it -> it.localClaim() == null && it.request().mode().conflictsWith(claim.mode()));
  }

  /// Returns the owner's id in the waits-for graph.
  @Nullable TransactionId identity() {
    LockWait present = wait;
    if (present != null) {
      return present.identity();
    }
    TransactionId ofJob = aside;
    return ofJob != null ? ofJob : client.transaction();
  }
}
