package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends requests to the leaseholder of their range. It finds the range, follows splits and lease
/// transfers, and retries what was definitely not executed. The caller must divide requests at
/// range boundaries. Blocks the calling thread. Implemented in `txn-layer`; used by gateways, and
/// by leaseholders that push, recover and resolve other transactions.
public interface KvSender {
  /// Sends a batch for one range and returns its answers. If `budget` runs out, each answer is
  /// [Answer.Unknown], or [Answer.Refused] with DEADLINE if nothing was executed.
  List<Answer> send(
      @Nullable TransactionHeader transaction, List<Request> requests, Duration budget);

  default Answer send(Request request, Duration budget) {
    return send(null, List.of(request), budget).getFirst();
  }

  /// Returns the shortest of the last round trips to the node. It is negative while unknown.
  default long distanceNanos(NodeId node) {
    return -1;
  }
}
