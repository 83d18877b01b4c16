package io.massifdb.rangestore.caches;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.List;

/// Something in memory that answers questions about committed versions in place of the engine.
///
/// **The rule: a reader that holds the latches of a key gets the same answer from a cache as from
/// the engine**, if it reads at or above the garbage collection threshold. Two duties keep the
/// rule.
///
/// 1. The applier reports every change of versions before the writer's latches are released. It
///    reports to a cache after the engine holds the change.
/// 2. A reader that adds to a cache registers with it before it looks at the engine. So each change
///    is in the reader's view of the engine, or is reported after the reader has registered, or
///    both. The cache applies these reports to what the reader adds, or refuses it.
///
/// A cache of the lease only holds upper bounds, and no reader adds to it. Since a bound may be too
/// high but never too low, the applier reports to it before the engine holds the change. Then it is
/// also right for readers without latches.
///
/// A move of versions to the family HISTORY and a split change no version, so the applier reports
/// neither. The appliers of several ranges may call a cache of the store at once.
public interface VersionCache {
  /// Whether the cache holds nothing and has no registered reader. Then it needs no report, and a
  /// follower need not decode its commands.
  boolean isUnused();

  /// Reports single versions, in the order of their command.
  void changed(List<VersionChange> changes);

  /// Reports that a command stores records of transactions that began at or before `begin`. Only a
  /// cache that answers questions about records needs to know.
  default void recorded(Timestamp begin) {}

  /// Reports that anything in the span may have changed: by a cleared span, an erasure, an ingested
  /// file, a snapshot, or the removal of the replica. A cache of one range gets the same report for
  /// the span that it gains in a merge.
  ///
  /// @param newest an upper bound for the versions that the span has gained
  void replaced(KeySpan span, Timestamp newest);
}
