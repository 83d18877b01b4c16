package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests to one range.
///
/// @param transaction null for meta, push, resolve and administrative requests
/// @param budgetMillis how long the batch may wait before the range refuses it with DEADLINE
/// @param tentative whether the batch is sent again with a larger budget if this one runs out. It
///   is set only by a sender on the range's own node, and is not encoded
public record BatchRequest(
    RangeId range,
    RangeEpoch epoch,
    @Nullable TransactionHeader transaction,
    List<Request> requests,
    long budgetMillis,
    boolean tentative) {
  public BatchRequest {
    requests = List.copyOf(requests);
  }

  public BatchRequest(
      RangeId range,
      RangeEpoch epoch,
      @Nullable TransactionHeader transaction,
      List<Request> requests,
      long budgetMillis) {
    this(range, epoch, transaction, requests, budgetMillis, false);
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
