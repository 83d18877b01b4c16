package io.massifdb.cluster.rpc;

import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How a node listens and connects.
///
/// @param listen `host:port` to listen on; port 0 takes a free one; empty: only connects
/// @param serverTls null for plain text
/// @param callers what those who connect may do
public record TransportConfiguration(
    String listen,
    Duration connectTimeout,
    @Nullable TlsSource serverTls,
    @Nullable TlsSource clientTls,
    CallerPolicy callers) {
  /// With certificates that never change, and open to every caller.
  public TransportConfiguration(
      String listen,
      Duration connectTimeout,
      @Nullable SslContext serverTls,
      @Nullable SslContext clientTls) {
    this(
        listen,
        connectTimeout,
        TlsSource.fixed(serverTls),
        TlsSource.fixed(clientTls),
        CallerPolicy.OPEN);
  }
}
