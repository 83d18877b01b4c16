package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.CommitPlan;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.footprint.WriteBuffer.Write;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.WriteRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes the contents of one write buffer as intents. Any thread may run it.
///
/// @param layers see [WriteBuffer#layers]
/// @param locks lock-only intents, for keys that are not in the layers
/// @param confirmed see [HeldLocks#toConfirm]
/// @param outcomes see [VacatedKeys#outcomes]; empty unless the transaction writes no more
/// @param creates the anchor, if this flush creates the transaction's record
record Flush(
    TransactionHeader header,
    List<List<Write>> layers,
    List<Request.Lock> locks,
    Map<Key, ConfirmedLock> confirmed,
    Map<Key, RowOutcome> outcomes,
    @Nullable Key creates) {
  /// Returns the largest timestamp of the intents.
  Timestamp run(TransactionContext context, Cancellation cancellation) {
    Timestamp highest = Timestamp.ZERO;
    for (int i = 0; i < layers.size(); i++) {
      List<Request> requests = requests(layers.get(i), i == 0);
      WriteRoundResult verdict =
          WriteRoundResult.of(context.sendWaitingForLocks(header, requests, cancellation));
      highest = Timestamp.max(highest, placedAt(verdict, cancellation));
    }
    return highest;
  }

  static Timestamp placedAt(WriteRoundResult verdict, Cancellation cancellation) {
    return switch (verdict) {
      case WriteRoundResult.InPlace(Timestamp at, boolean _) -> at;
      case WriteRoundResult.Refused(TransactionException why) -> throw why;
      case WriteRoundResult.Aborted() ->
          throw new TransactionAbortedException("the transaction was aborted by another");
      case WriteRoundResult.Unknown(String message) ->
          throw cancellation.isCancelled()
              ? new TransactionCancelledException("canceling statement due to user request")
              : new TransactionUnavailableException(message);
      case WriteRoundResult.Committed(Timestamp at) ->
          throw new AssertionError("committed at " + at + " without a commit");
    };
  }

  /// Puts the anchor's write last, so that it shares a batch with the request that creates the
  /// record.
  private List<Request> requests(List<Write> writes, boolean oldest) {
    Key anchor = oldest ? creates : null;
    List<Request.Write> others = new ArrayList<>(writes.size());
    Request last = null;
    List<Request.Write> all = new ArrayList<>(oldest ? locks : List.of());
    writes.forEach(write -> all.add(request(write, oldest)));
    for (Request.Write request : all) {
      if (request.key().equals(anchor)) {
        last = request;
      } else {
        others.add(request);
      }
    }
    List<Request> requests = new ArrayList<>(WriteRuns.of(others));
    if (anchor != null) {
      if (last == null) {
        throw new AssertionError("the anchor is not written");
      }
      requests.add(last);
      requests.add(new Request.EndTransaction(anchor, new CommitForm.Pending()));
    }
    return requests;
  }

  /// Only a key's oldest write carries a condition. Later ones replace the transaction's own
  /// intent.
  private Request.Write request(Write write, boolean oldest) {
    byte[] value = write.value();
    if (oldest || value == null) {
      return CommitPlan.request(write, outcomes.get(write.key()), confirmed.get(write.key()));
    }
    return new Request.Put(
        write.key(), value, write.sequence(), write.readAt(), outcomes.get(write.key()), null);
  }
}
