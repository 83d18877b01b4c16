package io.massifdb.sqlengine.state.plancache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.txnlayer.speculation.ReadProfile;
import io.massifdb.txnlayer.speculation.Speculation;
import java.util.ArrayList;
import java.util.List;

/// The profiles from which a node's sessions decide whether a read takes speculative locks. Each
/// user has separate profiles, so a user who never writes does not start locking because others
/// write. Thread-safe.
public final class ReadProfiles {
  private static final int PROFILES_MAX = 10_000;

  private final Cache<Key, Speculation.Target> targets =
      Caffeine.newBuilder().maximumSize(PROFILES_MAX).executor(Runnable::run).build();

  private record Key(long form, long tableId, int indexId, String user) {}

  /// @param now the time of the monotonic clock
  public List<Speculation.Target> of(PlainReads reads, String user, long now) {
    List<Speculation.Target> found = new ArrayList<>(reads.indexes().size());
    for (PlainReads.Index index : reads.indexes()) {
      found.add(
          targets.get(
              new Key(reads.form(), index.tableId(), index.indexId(), user),
              _ ->
                  new Speculation.Target(
                      index.span(), AdvisoryKeys.gate(index.tableId()), new ReadProfile(now))));
    }
    return found;
  }
}
