package io.massifdb.execution.flow;

/// A flow whose rows are needed has failed or cannot be reached.
public final class FlowFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public FlowFailedException(FlowRequest.Address flow) {
    super("a flow on node " + flow.node().value() + " has failed");
  }
}
