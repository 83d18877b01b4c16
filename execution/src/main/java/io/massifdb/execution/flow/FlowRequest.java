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

/// A request to a flow, from its gateway or from a flow that reads its rows.
public record FlowRequest(Id flow, Action action) {
  /// Unique in the cluster and never reused, like transaction ids.
  public record Id(TransactionId transaction, long number) {}

  public record Address(NodeId node, Id id) {}

  /// How a flow is connected to the shuffles of its query.
  ///
  /// @param partitions the number of partitions that it feeds; 0 if its rows go to the gateway
  /// @param partition the partition that it reads of each input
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

  /// Starts the flow.
  ///
  /// @param spans null when the fragment has no scan
  /// @param creditBytes the flow pauses while this many bytes wait to be pulled
  /// @param operatorBytes defines its [MemoryBudget], together with `limitBytes`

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

  /// Keeps a flow alive whose rows will be pulled later.
  public record Keep() implements Action {}

  /// Stops the flow.
  public record Close() implements Action {}
}
