package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Handler;
import io.massifdb.kvapi.seam.Transport.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection that a peer opened: greeting first, then calls and sends. Confined to its event
/// loop.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports in exceptionCaught and in closing
final class IncomingConnection extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);
  private static final int GREETING_BYTES_MAX = 1024;

  /// Time for a refused caller to read the reason; it also paces its attempts.
  static final long REFUSED_LINGER_MILLIS = 1000;

  private final NettyTransport transport;
  private final FrameOutput output;
  private @Nullable Caller peer;
  private @Nullable String refusal;
  private boolean isPolicyAsked;

  /// The frames that have arrived while the policy prepares its decision; otherwise null.
  private @Nullable List<ByteBuf> held;

  /// The number that this node had when it last judged the caller's greeting.
  private int judgedAs;

  private record Caller(NodeId node, CallerPolicy.Granted access, Frame.Greeting greeting) {}

  IncomingConnection(NettyTransport transport, FrameOutput output) {
    this.transport = transport;
    this.output = output;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf body) {
    if (!isPolicyAsked) {
      isPolicyAsked = true;
      holdUntil(context, transport.configuration().callers().prepare(certificates(context)));
    }
    if (held != null) {
      held.add(body.retain());
      return;
    }
    if (refusal != null) {
      // A caller of version 1 shows the errors of its calls, but not that of its greeting.
      if (FrameCodec.decode(body) instanceof Frame.Call call) {
        new ConnectionReply(call.id()).error(refusal);
      }
      return;
    }
    Caller from = peer;
    if (from == null) {
      greet(context, body);
      return;
    }
    if (isNoLongerWelcome(from.greeting())) {
      context.close(); // The caller is told the reason when it reconnects.
      return;
    }
    switch (FrameCodec.decode(body)) {
      case Frame.Call call -> dispatch(from, call, new ConnectionReply(call.id()));
      case Frame.Send(var channel, var payload) -> {
        Handler handler = transport.handler(channel);
        if (handler != null) {
          from.access().dispatch(channel, handler, from.node(), payload, NoReply.INSTANCE);
        }
      }
      case Frame.Greeting again when transport.handshake().refusal(again) == null ->
          transport.handshake().accepted(again);
      case Frame.Greeting _, Frame.Reply _, Frame.Failure _ -> context.close();
    }
  }

  private void holdUntil(ChannelHandlerContext context, CompletableFuture<?> prepared) {
    if (!prepared.isDone()) {
      List<ByteBuf> frames = new ArrayList<>();
      held = frames;
      context.channel().config().setAutoRead(false);
      prepared.whenCompleteAsync((_, _) -> resume(context, frames), context.executor());
    }
  }

  private void resume(ChannelHandlerContext context, List<ByteBuf> frames) {
    held = null;
    for (ByteBuf frame : frames) {
      try {
        if (context.channel().isActive()) {
          channelRead0(context, frame);
        }
      } catch (RuntimeException e) {
        exceptionCaught(context, e);
      } finally {
        frame.release();
      }
    }
    context.channel().config().setAutoRead(true);
  }

  /// A node accepts every caller until it is a member, so it judges them again then.
  private boolean isNoLongerWelcome(Frame.Greeting greeting) {
    Handshake handshake = transport.handshake();
    int self = handshake.node();
    if (self != judgedAs) {
      if (handshake.refusal(greeting) != null) {
        return true;
      }
      judgedAs = self;
    }
    return greeting.versions().newest() < handshake.activeVersion();
  }

  private void greet(ChannelHandlerContext context, ByteBuf body) {
    if (body.readableBytes() > GREETING_BYTES_MAX
        || !(FrameCodec.decode(body) instanceof Frame.Greeting greeting)) {
      LOG.warn("turned away {}: no greeting of this cluster", context.channel().remoteAddress());
      context.close();
      return;
    }
    Reply reply = new ConnectionReply(Handshake.GREETING_ID);
    InetSocketAddress address = (InetSocketAddress) context.channel().remoteAddress();
    List<X509Certificate> chain = certificates(context);
    switch (transport.configuration().callers().decide(chain, address)) {
      case CallerPolicy.Refused(String reason) -> refuse(context, reply, reason);
      case CallerPolicy.Granted access -> {
        judgedAs = transport.handshake().node();
        String reason = transport.handshake().refusal(greeting);
        if (reason == null) {
          transport.handshake().accepted(greeting);
          peer = new Caller(new NodeId(greeting.node()), access, greeting);
          PendingSockets.loggedIn(context.channel());
          reply.ok(new byte[0]);
          if (access.isNode() && greeting.node() != 0 && greeting.called() != 0) {
            transport
                .members()
                .add(context.channel(), output, new Introduction(greeting, address, chain));
          }
        } else {
          refuse(context, reply, reason);
        }
      }
    }
  }

  private static List<X509Certificate> certificates(ChannelHandlerContext context) {
    SslHandler tls = context.pipeline().get(SslHandler.class);
    try {
      return tls == null
          ? List.of()
          : Stream.of(tls.engine().getSession().getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toList();
    } catch (SSLPeerUnverifiedException _) {
      return List.of();
    }
  }

  private void refuse(ChannelHandlerContext context, Reply reply, String reason) {
    refusal = reason;
    reply.error(reason);
    String host = ((InetSocketAddress) context.channel().remoteAddress()).getHostString();
    transport.handshake().warnOnce("refused a connection from " + host + ": " + reason);
    context
        .executor()
        .schedule(() -> context.close(), REFUSED_LINGER_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void dispatch(Caller from, Frame.Call call, Reply reply) {
    Handler handler = transport.handler(call.channel());
    if (handler == null) {
      reply.error("the node is starting and does not serve " + call.channel() + " yet");
    } else {
      from.access().dispatch(call.channel(), handler, from.node(), call.payload(), reply);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("connection from {} ends", context.channel().remoteAddress(), cause);
    context.close();
  }

  private final class ConnectionReply implements Reply {
    private final long id;

    ConnectionReply(long id) {
      this.id = id;
    }

    @Override
    public void ok(byte[] payload) {
      output.write(
          payload.length > Transport.PAYLOAD_BYTES_MAX
              ? new Frame.Failure(id, Transport.tooLarge(payload))
              : new Frame.Reply(id, payload));
    }

    @Override
    public void error(String message) {
      output.write(new Frame.Failure(id, message));
    }
  }

  /// Discards replies to a one-way message.
  private enum NoReply implements Reply {
    INSTANCE;

    @Override
    public void ok(byte[] payload) {}

    @Override
    public void error(String message) {}
  }
}
