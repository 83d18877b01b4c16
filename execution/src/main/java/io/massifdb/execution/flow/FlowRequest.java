package io.massifdb.execution.flow;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.trace.TraceParent;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a gateway, or a flow that reads its rows, says to a flow.
public record FlowRequest(Id flow, Action action) {
  /// Unique in the cluster and for ever, as transactions are.
  public record Id(TransactionId transaction, long number) {}

  /// Where a flow runs.
  public record Address(NodeId node, Id id) {}

  /// The place of a flow in the shuffles of its query.
  ///
  /// @param partitions so many its rows go to; 0 = they go to the gateway
  /// @param partition what it takes of each input
  /// @param inputs for each shuffle that it reads, the flows that feed it
  public record Wiring(int partitions, int partition, List<List<Address>> inputs) {
    public static final int PARTITIONS_MAX = 16;
    public static final Wiring NONE = new Wiring(0, 0, List.of());

    public Wiring {
      if (partitions < 0 || partitions > PARTITIONS_MAX) {
        throw new IllegalArgumentException(partitions + " partitions");
      }
    }
  }

  public sealed interface Action {}

  /// Starts it.
  ///
  /// @param spans null when the fragment has no scan
  /// @param creditBytes it stops when so many wait to be pulled
  /// @param operatorBytes with `limitBytes` its [MemoryBudget]

  public record Open(
      Timestamp snapshot,
      byte[] fragment,
      @Nullable KeySpans spans,
      Wiring wiring,
      int creditBytes,
      long operatorBytes,
      long limitBytes,
      boolean measured,
      Duration lockTimeout,
      Priority priority,
      @Nullable TraceParent trace)
      implements Action {}

  /// Asks for the [FlowFrame] of this number, from 0 on; taking it gives the credit back.
  ///
  /// @param partition of a shuffle, or [#FOR_GATEWAY]
  public record Pull(int partition, int frame) implements Action {
    public static final int FOR_GATEWAY = -1;
  }

  /// Its turn will come.
  public record Keep() implements Action {}

  /// Nobody wants more.
  public record Close() implements Action {}
}
