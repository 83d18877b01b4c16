package io.massifdb.kvapi;

/// A member of the cluster and the addresses (`host:port`) at which it can be reached.
public record NodeDescriptor(
    NodeId id,
    String rpcAddress,
    String sqlAddress,
    String httpAddress,
    String version,
    Locality locality) {
  /// Describes a node that has no locality, or has not reported it yet.
  public NodeDescriptor(
      NodeId id, String rpcAddress, String sqlAddress, String httpAddress, String version) {
    this(id, rpcAddress, sqlAddress, httpAddress, version, Locality.NONE);
  }

  public NodeDescriptor in(Locality place) {
    return new NodeDescriptor(id, rpcAddress, sqlAddress, httpAddress, version, place);
  }

  /// The same addresses and version under another number, without a locality.
  public NodeDescriptor numbered(NodeId number) {
    return new NodeDescriptor(number, rpcAddress, sqlAddress, httpAddress, version);
  }
}
