package io.massifdb.cluster.rpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.massifdb.cluster.proto.Envelope;
import io.massifdb.cluster.proto.Hello;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Frames on the wire: 4 bytes length, then a protobuf Envelope. The only place that knows its
/// classes.
final class FrameCodec {
  static final String PROTOCOL = "massif-rpc/2";
  private static final String PROTOCOL_WITHOUT_VERSIONS = "massif-rpc/1";
  private static final Channel[] CHANNELS = Channel.values();

  private FrameCodec() {}

  static ByteBuffer encode(Frame frame) {
    Envelope.Builder envelope = Envelope.newBuilder();
    switch (frame) {
      case Frame.Greeting(
              String clusterId,
              int node,
              VersionRange versions,
              int active,
              int called,
              long generation,
              long ageAtStart) ->
          envelope
              .setKind(Envelope.Kind.HELLO)
              .setPayload(
                  Hello.newBuilder()
                      .setProtocol(PROTOCOL)
                      .setClusterId(clusterId)
                      .setNode(node)
                      .setOldestVersion(versions.oldest())
                      .setNewestVersion(versions.newest())
                      .setActiveVersion(active)
                      .setCalledNode(called)
                      .setGeneration(generation)
                      .setAgeAtStart(ageAtStart)
                      .build()
                      .toByteString());
      case Frame.Call(long id, Channel channel, byte[] payload) ->
          envelope
              .setKind(Envelope.Kind.CALL)
              .setId(id)
              .setChannel(number(channel))
              .setPayload(UnsafeByteOperations.unsafeWrap(payload));
      case Frame.Send(Channel channel, byte[] payload) ->
          envelope
              .setKind(Envelope.Kind.SEND)
              .setChannel(number(channel))
              .setPayload(UnsafeByteOperations.unsafeWrap(payload));
      case Frame.Reply(long id, byte[] payload) ->
          envelope
              .setKind(Envelope.Kind.REPLY)
              .setId(id)
              .setPayload(UnsafeByteOperations.unsafeWrap(payload));
      case Frame.Failure(long id, String error) ->
          envelope.setKind(Envelope.Kind.ERROR).setId(id).setError(error);
    }
    return withLength(envelope.build());
  }

  private static ByteBuffer withLength(Envelope envelope) {
    int length = envelope.getSerializedSize();
    ByteBuffer buffer = ByteBuffer.allocate(4 + length).putInt(length);
    try {
      envelope.writeTo(CodedOutputStream.newInstance(buffer.array(), 4, length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return buffer.rewind();
  }

  /// Decodes the body of a frame (without its length).
  static Frame decode(ByteBuf body) {
    try {
      // The envelope points into this copy, so the payload is copied only once more.
      CodedInputStream in =
          UnsafeByteOperations.unsafeWrap(ByteBufUtil.getBytes(body)).newCodedInput();
      in.enableAliasing(true);
      Envelope envelope = Envelope.parser().parseFrom(in);
      in.checkLastTagWas(0);
      return switch (envelope.getKind()) {
        case HELLO -> greeting(Hello.parseFrom(envelope.getPayload()));
        case CALL ->
            new Frame.Call(
                envelope.getId(),
                channel(envelope.getChannel()),
                envelope.getPayload().toByteArray());
        case SEND ->
            new Frame.Send(channel(envelope.getChannel()), envelope.getPayload().toByteArray());
        case REPLY -> new Frame.Reply(envelope.getId(), envelope.getPayload().toByteArray());
        case ERROR -> new Frame.Failure(envelope.getId(), envelope.getError());
        case KIND_UNSPECIFIED, UNRECOGNIZED -> throw new CorruptedFrameException("unknown kind");
      };
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptedFrameException("not an envelope", e);
    }
  }

  private static Frame greeting(Hello hello) {
    if (hello.getProtocol().equals(PROTOCOL_WITHOUT_VERSIONS)) {
      return new Frame.Greeting(
          hello.getClusterId(), hello.getNode(), VersionRange.FIRST_RELEASE, 1);
    }
    if (!hello.getProtocol().equals(PROTOCOL)) {
      throw new CorruptedFrameException("not " + PROTOCOL);
    }
    if (hello.getOldestVersion() < 1 || hello.getNewestVersion() < hello.getOldestVersion()) {
      throw new CorruptedFrameException("no range of format versions");
    }
    return new Frame.Greeting(
        hello.getClusterId(),
        hello.getNode(),
        new VersionRange(hello.getOldestVersion(), hello.getNewestVersion()),
        hello.getActiveVersion(),
        hello.getCalledNode(),
        hello.getGeneration(),
        hello.getAgeAtStart());
  }

  private static int number(Channel channel) {
    for (int i = 0; i < CHANNELS.length; i++) {
      if (CHANNELS[i] == channel) {
        return i + 1;
      }
    }
    throw new AssertionError(channel);
  }

  private static Channel channel(int number) {
    if (number < 1 || number > CHANNELS.length) {
      throw new CorruptedFrameException("unknown channel " + number);
    }
    return CHANNELS[number - 1];
  }
}
