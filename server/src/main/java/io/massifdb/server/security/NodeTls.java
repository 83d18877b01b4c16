package io.massifdb.server.security;

import io.massifdb.cluster.rpc.TlsSource;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificates that are in force on all ports of a node, and the connections that use them.
/// Thread-safe, but only one thread at a time may call [#replace].
@SuppressWarnings("FutureReturnValueIgnored") // Netty's futures end in listeners or in closing
public final class NodeTls {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  private final Map<Channel, Opened> connections = new ConcurrentHashMap<>();

  /// What the node has presented since its start, and is not revoked.
  private final Set<Credentials> presented = new HashSet<>();

  private volatile Contexts contexts;
  private volatile Runnable endLogins = () -> {};

  /// A context keeps its own TLS sessions and ticket keys, so none is resumed after a change.
  private record Contexts(
      Certificates certificates,
      CertificateRoles roles,
      SslContext rpcServer,
      SslContext rpcClient,
      SslContext sqlServer) {
    Contexts(Certificates of) {
      this(of, of.roles(), of.rpcServer(), of.rpcClient(), of.sqlServer());
    }
  }

  private record Opened(Certificates with, Instant at) {}

  public NodeTls(Certificates first) {
    contexts = new Contexts(first);
    presented.add(first.node());
  }

  public TlsSource rpcServer() {
    return channel -> admit(channel).rpcServer();
  }

  public TlsSource rpcClient() {
    return channel -> admit(channel).rpcClient();
  }

  /// For SQL and HTTP clients.
  public TlsSource sqlServer() {
    return channel -> admit(channel).sqlServer();
  }

  /// `action` runs when a certificate that this node has presented is revoked. Whoever has its key
  /// may have learned a cookie.
  public void whenOwnIsRevoked(Runnable action) {
    endLogins = action;
  }

  public Certificates inForce() {
    return contexts.certificates();
  }

  /// Whether the node's own certificate is revoked, so that it serves no TLS.
  public boolean isRevoked() {
    return inForce().isRevoked();
  }

  CertificateRoles roles() {
    return contexts.roles();
  }

  private Contexts admit(Channel channel) {
    while (true) {
      Contexts now = contexts;
      var opened = new Opened(now.certificates(), Instant.now());
      if (connections.put(channel, opened) == null) {
        channel.closeFuture().addListener(_ -> connections.remove(channel));
      }
      // A replacement in between may have missed this connection.
      if (now.equals(contexts)) {
        return now;
      }
    }
  }

  /// New connections use `next`. Open ones go on, unless the certificate of either side is revoked
  /// or the other side's authority is no longer trusted.
  ///
  /// @throws IllegalArgumentException if TLS cannot use the certificates; nothing has changed then
  void replace(Certificates next) {
    contexts = new Contexts(next);
    Set<Credentials> revoked = new HashSet<>(presented);
    revoked.removeIf(own -> own.revokedAt(next.revocations()).isEmpty());
    presented.removeAll(revoked);
    if (!next.isRevoked()) {
      presented.add(next.node());
    }
    if (!revoked.isEmpty()) {
      LOG.warn("a certificate of this node is revoked: its connections and console sessions end");
      endLogins.run();
    }
    connections.forEach((channel, opened) -> {
      // A connection that began a moment ago is judged like any later one, and so is told the
      // reason.
      if (opened.with().equals(next)) {
        return;
      }
      if (revoked.contains(opened.with().node())) {
        channel.close();
      } else {
        channel.eventLoop().execute(() -> reviewPeer(channel, opened.at()));
      }
    });
  }

  /// A handshake that is under way uses the earlier context, so the review waits for its end.
  private void reviewPeer(Channel channel, Instant opened) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      return;
    }
    tls.handshakeFuture()
        .addListener(_ -> {
          List<X509Certificate> chain = peerCertificates(tls);
          Optional<String> fault =
              chain.isEmpty() ? Optional.empty() : inForce().trust().fault(chain, opened);
          if (fault.isPresent()) {
            LOG.warn(
                "the connection with {} ends: its certificate {}",
                channel.remoteAddress(),
                fault.get());
            // Below TLS, which would wait for the other side to read what is pending.
            channel.pipeline().firstContext().close();
          }
        });
  }

  private static List<X509Certificate> peerCertificates(SslHandler tls) {
    try {
      return Stream.of(tls.engine().getSession().getPeerCertificates())
          .map(X509Certificate.class::cast)
          .toList();
    } catch (SSLPeerUnverifiedException _) {
      return List.of();
    }
  }
}
