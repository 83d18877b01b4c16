package io.massifdb.simulation.fault;

import java.util.EnumSet;
import java.util.Set;

/// The faults and limits that a run must have, although a seed alone draws them only now and then.
/// A focus adds nothing that a seed could not draw; it only finds in few seeds what a campaign
/// finds in many.
///
/// @param faults strike often, and hardly any others do
/// @param limits are small
/// @param slowClients whether most clients think between the statements of a transaction
public record Focus(Set<Fault> faults, Set<TinyLimit> limits, boolean slowClients) {
  public static final Focus NONE = new Focus(Set.of(), Set.of(), false);

  /// Replicas are compared all the time, and must never be seen to differ.
  public static final Focus CHECKS = NONE.with(TinyLimit.CHECK_INTERVAL);

  /// Beside the seed's own faults replicas are damaged, and must be repaired.
  public static final Focus DAMAGE = on(Fault.DAMAGE).with(TinyLimit.CHECK_INTERVAL);

  /// Nothing fails and no limit is small, but ranges split, merge and move. READ COMMITTED must
  /// give no 40001.
  public static final Focus HEALTHY =
      on(Fault.SPLIT, Fault.MERGE, Fault.TRANSFER, Fault.MOVE, Fault.NOTHING);

  /// Groups of settings that may be so small that a run of seconds meets them.
  public enum TinyLimit {
    RECORD_TIMEOUT,
    TIMESTAMP_CACHE,
    TRANSACTIONS,
    /// A few rows fill the write buffer, and a store treats them as a large transaction.
    WRITE_BUFFER,
    VERSIONS,
    LOG_FILES,
    LOGS,
    RANGES,
    ALLOCATOR,
    CATALOG_LEASE,
    /// Computing takes time, and few statements may wait for a processor.
    ADMISSION,
    /// No seed draws it by itself.
    CHECK_INTERVAL,
    /// Even three nodes share their calls to the oracle.
    ORACLE_CALLS,
    /// No lease is trusted.
    READ_INDEX
  }

  public static Focus on(Fault... faults) {
    return new Focus(Set.of(faults), Set.of(), false);
  }

  public Focus with(TinyLimit... small) {
    Set<TinyLimit> all = EnumSet.noneOf(TinyLimit.class);
    all.addAll(limits);
    all.addAll(Set.of(small));
    return new Focus(faults, all, slowClients);
  }

  public Focus withSlowClients() {
    return new Focus(faults, limits, true);
  }
}
