package io.massifdb.sqlengine.state.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Remembers the locking and writing statements of this node's running and recently ended
/// transactions. Thread-safe.
public final class RecentTransactions {
  private static final long ENDED_BYTES_MAX = 4 << 20;
  private static final int DDL_MAX = 256;

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<TransactionId, Footprint> running = new HashMap<>();
  private final LinkedHashMap<TransactionId, Footprint> ended = new LinkedHashMap<>();
  private final Deque<BlockerHint.Found> ddl = new ArrayDeque<>();
  private long endedBytes;

  public RecentTransactions(Clock clock) {
    this.clock = clock;
  }

  void running(TransactionId id, Footprint footprint) {
    lock.lock();
    try {
      running.put(id, footprint);
    } finally {
      lock.unlock();
    }
  }

  void ended(TransactionId id, Footprint footprint) {
    lock.lock();
    try {
      running.remove(id);
      ended.put(id, footprint);
      endedBytes += footprint.bytes();
      while (endedBytes > ENDED_BYTES_MAX) {
        endedBytes -= ended.pollFirstEntry().getValue().bytes();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Records that a statement is about to commit a change to the object.
  public void changes(long objectId, Party party) {
    lock.lock();
    try {
      ddl.addFirst(new BlockerHint.Found(party, objectId, clock.wallMillis()));
      if (ddl.size() > DDL_MAX) {
        ddl.removeLast();
      }
    } finally {
      lock.unlock();
    }
  }

  public BlockerHint.@Nullable Found find(BlockerHint hint) {
    lock.lock();
    try {
      return switch (hint) {
        case BlockerHint.Row(TransactionId id, Key key, BlockerHint.Act act) -> {
          Footprint footprint = running.containsKey(id) ? running.get(id) : ended.get(id);
          Party party = footprint == null ? null : footprint.at(key, act);
          yield party == null ? null : new BlockerHint.Found(party, 0, 0);
        }
        case BlockerHint.Ddl(List<Long> objects, long sinceMillis) ->
            ddl.stream()
                .filter(it -> it.atMillis() >= sinceMillis && objects.contains(it.objectId()))
                .findFirst()
                .orElse(null);
      };
    } finally {
      lock.unlock();
    }
  }
}
