package io.massifdb.cluster.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Finds out what keeps the nodes of a join list from founding a cluster, and changes nothing.
final class FounderCheck {
  private static final Duration CALL = Duration.ofSeconds(5);

  private final ClusterCaller caller;
  private final String self;

  FounderCheck(ClusterCaller caller, String self) {
    this.caller = caller;
    this.self = self;
  }

  /// `join` includes this node.
  ClusterReply check(List<String> join) throws InterruptedException {
    List<String> missing = new ArrayList<>();
    for (String address : join.size() == 1 ? List.<String>of() : join) {
      ClusterReply reply = identify(address);
      if (reply instanceof ClusterReply.Refused(String reason)) {
        missing.add(address.equals(self) ? badlyAdvertised("this node", reason) : reason);
      } else if (reply instanceof ClusterReply.Identified(var cluster, var node, _, var awaited)) {
        if (!cluster.isEmpty()) {
          return awaited || address.equals(self)
              ? new ClusterReply.InitState(false, List.of())
              : new ClusterReply.Refused(address + " belongs to cluster " + cluster + " already");
        }
        // The founders call each other at the addresses that they advertise.
        if (!join.contains(node.rpcAddress())
            && identify(node.rpcAddress()) instanceof ClusterReply.Refused(String reason)) {
          missing.add(badlyAdvertised(address, reason));
        }
      }
    }
    return new ClusterReply.InitState(false, missing);
  }

  static String badlyAdvertised(String node, String reason) {
    return node + " is not reached at the address that it advertises (--advertise-rpc): " + reason;
  }

  private ClusterReply identify(String address) throws InterruptedException {
    return caller.call(address, new ClusterRequest.Identify(self), CALL);
  }
}
