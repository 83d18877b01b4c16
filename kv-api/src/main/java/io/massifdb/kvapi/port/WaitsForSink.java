package io.massifdb.kvapi.port;

import io.massifdb.kvapi.TransactionId;
import java.util.List;
import java.util.Set;

/// The deadlock detector as lock tables see it. Its state is kept in memory beside the oracle, and
/// losing it only delays detection.
public interface WaitsForSink {
  /// `waiter` waits for `holder`. Reported again while the wait lasts.
  ///
  /// @param spared whether another member of a cycle should be the victim rather than the waiter
  record Edge(TransactionId waiter, TransactionId holder, boolean spared) {
    public Edge(TransactionId waiter, TransactionId holder) {
      this(waiter, holder, false);
    }
  }

  /// Reports edges and returns their waiters that were chosen as deadlock victims. Blocks briefly.
  Set<TransactionId> report(List<Edge> edges);
}
