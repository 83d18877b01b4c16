package io.massifdb.kvapi.port;

import io.massifdb.kvapi.TransactionId;
import java.util.List;
import java.util.Set;

/// The deadlock detector as lock tables see it. Its state is kept in memory beside the oracle, and
/// losing it only delays detection.
public interface WaitsForSink {
  /// `waiter` waits for `holder`. Reported again while the wait lasts.
  record Edge(TransactionId waiter, TransactionId holder) {}

  /// Reports edges and returns their waiters that were chosen as deadlock victims. Blocks briefly.
  Set<TransactionId> report(List<Edge> edges);
}
