package io.massifdb.execution.flow;

import io.massifdb.txnlayer.Transaction;
import java.util.concurrent.CompletableFuture;

/// A part of a plan that this node runs for a gateway. [#run] has a thread of its own, and the
/// other methods are thread-safe. The subclass stands above the operators, since those start flows
/// too.
public abstract class Flow {
  /// Creates the flow for a request. The flow reads through the given transaction.
  public interface Factory {
    Flow create(FlowRequest.Open task, Transaction reader);
  }

  /// When the last request arrived from the gateway or from a flow that reads this one.
  volatile long heardNanos;

  protected abstract void run(Flows flows);

  protected abstract CompletableFuture<FlowFrame> pull(FlowRequest.Pull pull);

  /// Answers the waiting pulls, to show that the flow is alive.
  protected abstract void flush();

  protected abstract void stop();
}
