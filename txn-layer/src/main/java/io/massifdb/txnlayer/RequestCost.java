package io.massifdb.txnlayer;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.codec.BatchCodec;

/// The cost of one message of a transaction, for EXPLAIN ANALYZE.
public sealed interface RequestCost {
  Waits waits();

  /// One attempt to send a batch.
  ///
  /// @param key the batch's first key
  /// @param bytes the encoded size of the answer
  /// @param answered false if the batch has to be sent again
  record OfRange(
      Key key, boolean scans, RangeId range, NodeId node, long bytes, boolean answered, Waits waits)
      implements RequestCost {
    public static OfRange of(NodeId node, BatchRequest batch, BatchResult result) {
      Request first = batch.requests().getFirst();
      return new OfRange(
          first.span().start(),
          first instanceof Request.Scan,
          batch.range(),
          node,
          BatchCodec.encode(result).length,
          result instanceof BatchResult.Answers,
          result instanceof BatchResult.Answers answers ? answers.waits() : Waits.NONE);
    }
  }

  /// The allocation of a timestamp by the gateway.
  record OfOracle(Waits waits) implements RequestCost {}
}
