package io.massifdb.cluster.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Detects from the first reply bytes that the other side is not a MassifDB RPC port, or differs in
/// its use of TLS. It then leaves the pipeline.
final class PortMismatchDetector extends ChannelInboundHandlerAdapter {
  private static final int BYTES = 5;

  private final boolean expectsTls;
  private final Consumer<String> mistake;

  PortMismatchDetector(boolean expectsTls, Consumer<String> mistake) {
    this.expectsTls = expectsTls;
    this.mistake = mistake;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes && bytes.isReadable()) {
      int length = Math.min(BYTES, bytes.readableBytes());
      String reason = judge(bytes.toString(bytes.readerIndex(), length, ISO_8859_1));
      if (reason != null) {
        mistake.accept(reason);
      }
      context.fireChannelRead(message);
      if (!context.isRemoved()) {
        context.pipeline().remove(this);
      }
    } else {
      context.fireChannelRead(message);
    }
  }

  private @Nullable String judge(String first) {
    if (first.startsWith("HTTP")) {
      return "it is an HTTP port, not the RPC port of a node (its --rpc)";
    }
    // PostgreSQL's ErrorResponse, with the high byte of its length.
    if (first.startsWith("E\0")) {
      return "it is an SQL port, not the RPC port of a node (its --rpc)";
    }
    char kind = first.charAt(0);
    if (kind == TlsMismatch.TLS_HANDSHAKE || kind == TlsMismatch.TLS_ALERT) {
      return expectsTls ? null : TlsMismatch.NEEDS_TLS;
    }
    if (kind == TlsMismatch.SHORT_FRAME) {
      return expectsTls ? TlsMismatch.HAS_NO_TLS : null;
    }
    return "it is not the RPC port of a MassifDB node";
  }
}
