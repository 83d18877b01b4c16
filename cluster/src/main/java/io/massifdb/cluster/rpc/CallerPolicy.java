package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Handler;
import io.massifdb.kvapi.seam.Transport.Reply;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Decides what the other side of an incoming connection may do. It runs on an event loop.
public interface CallerPolicy {
  CallerPolicy OPEN =
      (_, _) ->
          (Granted) (_, handler, from, payload, reply) -> handler.handle(from, payload, reply);

  /// Begins what [#decide] needs and may not wait for. A connection is held until the result is
  /// complete.
  default CompletableFuture<?> prepare(List<X509Certificate> chain) {
    return CompletableFuture.completedFuture(null);
  }

  /// Called once for each connection.
  ///
  /// @param chain the caller's verified certificates, its own first; empty without TLS
  Decision decide(List<X509Certificate> chain, InetSocketAddress address);

  sealed interface Decision {}

  /// The caller is told the reason, and the connection is closed.
  record Refused(String reason) implements Decision {}

  /// Every message of the connection goes through here.
  non-sealed interface Granted extends Decision {
    /// Passes the message on to the handler, or answers with an error.
    void dispatch(Channel channel, Handler handler, NodeId from, byte[] payload, Reply reply);

    /// False for a caller that may only give administrators' commands.
    default boolean isNode() {
      return true;
    }
  }
}
