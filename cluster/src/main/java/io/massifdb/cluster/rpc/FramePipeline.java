package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.seam.Transport;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/// The handlers below the connections: TLS, then frames.
final class FramePipeline {
  /// No frame is larger; a greater announced length closes the connection before a byte is kept.
  static final int FRAME_BYTES_MAX = Transport.PAYLOAD_BYTES_MAX + 64;

  private FramePipeline() {}

  /// `peer` is given by the connecting side, for host name verification.
  static void install(SocketChannel channel, @Nullable TlsSource tls, @Nullable HostAndPort peer) {
    ChannelPipeline pipeline = channel.pipeline();
    if (tls != null) {
      SslContext context = tls.contextFor(channel);
      pipeline.addLast(
          peer == null
              ? context.newHandler(channel.alloc())
              : context.newHandler(channel.alloc(), peer.host(), peer.port()));
    }
    pipeline.addLast(new LengthFieldBasedFrameDecoder(FRAME_BYTES_MAX, 0, 4, 0, 4));
  }
}
