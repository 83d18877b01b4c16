package io.massifdb.cluster.rpc;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/// Gives each connection its TLS context, so that certificates can change while a port is open.
@FunctionalInterface
public interface TlsSource {
  /// The source may close the channel later, when a certificate of the connection is revoked.
  SslContext contextFor(Channel channel);

  /// Returns a source whose context never changes, or null for null.
  static @Nullable TlsSource fixed(@Nullable SslContext context) {
    return context == null ? null : _ -> context;
  }
}
