package io.massifdb.kvapi;

/// A member of the cluster and the addresses (`host:port`) at which it can be reached.
///
/// @param generation orders the descriptors of one node. Only that node raises it, when it starts
///   with a descriptor that differs from its last one. It is 0 if the node has not numbered the
///   descriptor, as releases before format version 14 do not.
public record NodeDescriptor(
    NodeId id,
    String rpcAddress,
    String sqlAddress,
    String httpAddress,
    String version,
    Locality locality,
    RuleVersions rules,
    long generation) {
  public NodeDescriptor(
      NodeId id,
      String rpcAddress,
      String sqlAddress,
      String httpAddress,
      String version,
      Locality locality) {
    this(id, rpcAddress, sqlAddress, httpAddress, version, locality, RuleVersions.UNKNOWN, 0);
  }

  /// Describes a node that has no locality, or has not reported it yet.
  public NodeDescriptor(
      NodeId id, String rpcAddress, String sqlAddress, String httpAddress, String version) {
    this(id, rpcAddress, sqlAddress, httpAddress, version, Locality.NONE);
  }

  public NodeDescriptor in(Locality place) {
    return new NodeDescriptor(
        id, rpcAddress, sqlAddress, httpAddress, version, place, rules, generation);
  }

  public NodeDescriptor with(RuleVersions versions) {
    return new NodeDescriptor(
        id, rpcAddress, sqlAddress, httpAddress, version, locality, versions, generation);
  }

  public NodeDescriptor inGeneration(long number) {
    return new NodeDescriptor(
        id, rpcAddress, sqlAddress, httpAddress, version, locality, rules, number);
  }

  /// The same addresses and version under another number, without anything else.
  public NodeDescriptor numbered(NodeId number) {
    return new NodeDescriptor(number, rpcAddress, sqlAddress, httpAddress, version);
  }

  /// Returns the node's descriptor with the later generation, or the second if they are equal.
  public static NodeDescriptor newer(NodeDescriptor first, NodeDescriptor second) {
    return first.generation > second.generation ? first : second;
  }
}
