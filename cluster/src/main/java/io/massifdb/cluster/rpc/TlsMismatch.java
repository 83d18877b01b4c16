package io.massifdb.cluster.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/// Tells a caller in plain text that it uses TLS where this node does not, or the reverse. Without
/// this, both sides would only see bytes that they cannot read.
@SuppressWarnings("FutureReturnValueIgnored") // the connection is closed in any case
final class TlsMismatch extends ChannelInboundHandlerAdapter {
  /// The first byte of a TLS record or of a frame below 16 MiB.
  static final int TLS_HANDSHAKE = 0x16;

  static final int TLS_ALERT = 0x15;
  static final int SHORT_FRAME = 0;

  static final String NEEDS_TLS = "the node runs with --certs, and the caller has no --certs";
  static final String HAS_NO_TLS = "the node runs without TLS, and the caller has --certs";

  private final boolean tls;
  private final Handshake handshake;
  private boolean refused;

  TlsMismatch(boolean tls, Handshake handshake) {
    this.tls = tls;
    this.handshake = handshake;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!refused
        && message instanceof ByteBuf bytes
        && bytes.isReadable()
        && bytes.getByte(bytes.readerIndex()) == (tls ? SHORT_FRAME : TLS_HANDSHAKE)) {
      refuse(context, tls ? NEEDS_TLS : HAS_NO_TLS);
    }
    if (refused) {
      ReferenceCountUtil.release(message);
      return;
    }
    context.fireChannelRead(message);
    if (!context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  private void refuse(ChannelHandlerContext context, String reason) {
    refused = true;
    String host = ((InetSocketAddress) context.channel().remoteAddress()).getHostString();
    handshake.warnOnce("refused a connection from " + host + ": " + reason);
    context.writeAndFlush(
        Unpooled.wrappedBuffer(
            FrameCodec.encode(new Frame.Failure(Handshake.GREETING_ID, reason))));
    context
        .executor()
        .schedule(
            () -> context.close(), IncomingConnection.REFUSED_LINGER_MILLIS, TimeUnit.MILLISECONDS);
  }
}
