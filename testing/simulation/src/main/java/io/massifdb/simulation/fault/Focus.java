package io.massifdb.simulation.fault;

import io.massifdb.testkit.SeededRandom;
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

  /// Replicas leave a node and come back while its workers are slow, beside splits and merges.
  public static final Focus RETURNS =
      on(Fault.RETURN, Fault.SLOW_WORKERS, Fault.SPLIT, Fault.MERGE);

  /// The finds of planted bugs, and some tests, rest on the faults of the seeds below this one.
  public static final long RECORDED_SEEDS = 20;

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
    READ_INDEX,
    /// The disks' reserve, with logs to scale. No seed draws it by itself.
    RESERVE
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

  /// Returns the focus that a seed runs with. If this one names no faults, one seed in five takes
  /// those of [#RETURNS], because they find little unless they coincide.
  public Focus ofSeed(long seed) {
    boolean returns =
        faults.isEmpty()
            && seed >= RECORDED_SEEDS
            && new SeededRandom(seed).split("returns").chance(0.2);
    return returns ? new Focus(RETURNS.faults, limits, slowClients) : this;
  }

  public Focus withSlowClients() {
    return new Focus(faults, limits, true);
  }
}
