package io.massifdb.sqlengine.state.plancache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.txnlayer.speculation.ReadProfile;
import io.massifdb.txnlayer.speculation.Speculation;
import io.massifdb.txnlayer.speculation.TableProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The profiles from which a node's sessions decide whether a read takes speculative locks. Each
/// user has separate profiles, so a user who never writes does not start locking because others
/// write. Thread-safe.
public final class ReadProfiles {
  private static final int PROFILES_MAX = 10_000;
  private static final String FRAGILE = "fragile-table";

  private final Cache<OfRead, Speculation.Target> targets =
      Caffeine.newBuilder().maximumSize(PROFILES_MAX).executor(Runnable::run).build();

  private final Cache<OfTable, TableProfile> tables =
      Caffeine.newBuilder().maximumSize(PROFILES_MAX).executor(Runnable::run).build();

  private volatile Consumer<byte[]> tellPeers = _ -> {};

  private record OfTable(long tableId, String user) {}

  private record OfRead(long form, long formBefore, long tableId, int indexId, String user) {}

  /// @param now the time of the monotonic clock
  /// @param formBefore the form of the transaction's previous read. An ORM loads a row by one
  ///   statement everywhere, and changes it only in some of these places.
  public List<Speculation.Target> of(PlainReads reads, long formBefore, String user, long now) {
    List<Speculation.Target> found = new ArrayList<>(reads.indexes().size());
    for (PlainReads.Index index : reads.indexes()) {
      found.add(
          targets.get(
              new OfRead(reads.form(), formBefore, index.tableId(), index.indexId(), user),
              _ ->
                  new Speculation.Target(
                      index.span(),
                      AdvisoryKeys.gate(index.tableId()),
                      !reads.locksOthers(),
                      new ReadProfile(ofTable(index.tableId(), user, now), now))));
    }
    return found;
  }

  /// Lets all nodes learn from a failure on one, since a pool's next connection may lead anywhere.
  public void shareFailures(NodeQuestions peers, Clock clock) {
    tellPeers = hint -> peers.tellOthers(FRAGILE, hint);
    peers.answer(
        FRAGILE,
        hint -> {
          Map.Entry<Long, String> failed = QuestionCodec.tableAndUser(hint);
          long now = clock.monotonicNanos();
          var _ = ofTable(failed.getKey(), failed.getValue(), now).failedClient(now);
          return new byte[0];
        });
  }

  /// Records that a change of the table has failed a transaction of the user.
  public void failedClient(long tableId, String user, long now) {
    if (ofTable(tableId, user, now).failedClient(now)) {
      tellPeers.accept(QuestionCodec.tableAndUser(tableId, user));
    }
  }

  private TableProfile ofTable(long tableId, String user, long now) {
    return tables.get(new OfTable(tableId, user), _ -> new TableProfile(now));
  }
}
