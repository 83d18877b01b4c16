package io.massifdb.txnlayer;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.codec.BatchCodec;

/** What a transaction spent on one message, for EXPLAIN ANALYZE. */
public sealed interface RequestCost {
  Waits waits();

  /**
   * One try of a batch.
   *
   * @param key the first one that it names
   * @param bytes of the answer, as it is sent between nodes
   * @param answered false when the batch has to be sent again
   */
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

  /** A timestamp that the gateway drew. */
  record OfOracle(Waits waits) implements RequestCost {}
}
