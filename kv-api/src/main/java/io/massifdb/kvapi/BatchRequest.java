package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests to one range.
///
/// @param transaction null for meta, push, resolve and administrative requests
/// @param budgetMillis how long the batch may wait before the range refuses it with DEADLINE
public record BatchRequest(
    RangeId range,
    RangeEpoch epoch,
    @Nullable TransactionHeader transaction,
    List<Request> requests,
    long budgetMillis) {
  public BatchRequest {
    requests = List.copyOf(requests);
  }

  public boolean isReadOnly() {
    for (Request request : requests) {
      if (!request.isReadOnly()) {
        return false;
      }
    }
    return true;
  }
}
