package io.massifdb.sqlengine.state.peers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Encodes the frames of channel BACKENDS. Every release has the same ones, so that nodes can
/// signal each other's sessions during an upgrade, and tell which topics they do not know.
public final class BackendCodec {
  private static final byte QUESTION = 1;
  private static final byte CANCEL = 2;
  private static final byte TERMINATE = 3;
  private static final int ANSWERED = -1;
  private static final int UNKNOWN_TOPIC = -2;

  private BackendCodec() {}

  public static byte[] encode(BackendRequest request) {
    return switch (request) {
      case BackendRequest.Activities _ -> new byte[] {QUESTION};
      case BackendRequest.Question(String topic, byte[] content) ->
          ByteBuffer.allocate(3 + topic.length() + content.length)
              .put(QUESTION)
              .putShort((short) topic.length())
              .put(topic.getBytes(US_ASCII))
              .put(content)
              .array();
      case BackendRequest.Cancel(int processId, Integer key) ->
          ByteBuffer.allocate(10)
              .put(CANCEL)
              .putInt(processId)
              .put(encode(key != null))
              .putInt(key == null ? 0 : key)
              .array();
      case BackendRequest.Terminate(int processId, long waitMillis) ->
          ByteBuffer.allocate(13).put(TERMINATE).putInt(processId).putLong(waitMillis).array();
    };
  }

  public static BackendRequest decodeRequest(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return switch (in.get()) {
      case QUESTION -> in.hasRemaining() ? question(in) : new BackendRequest.Activities();
      case CANCEL -> new BackendRequest.Cancel(in.getInt(), in.get() == 0 ? null : in.getInt());
      case TERMINATE -> new BackendRequest.Terminate(in.getInt(), in.getLong());
      default -> throw new MalformedMessageException("no request of kind " + bytes[0]);
    };
  }

  private static BackendRequest question(ByteBuffer in) {
    byte[] topic = new byte[in.getChar()];
    byte[] content = new byte[in.get(topic).remaining()];
    in.get(content);
    return new BackendRequest.Question(new String(topic, US_ASCII), content);
  }

  /// `content` is null when the topic is unknown.
  static byte[] encodeAnswer(byte @Nullable [] content) {
    return content == null
        ? ByteBuffer.allocate(Integer.BYTES).putInt(UNKNOWN_TOPIC).array()
        : ByteBuffer.allocate(Integer.BYTES + content.length).putInt(ANSWERED).put(content).array();
  }

  /// Returns null if the node does not know the topic.
  static byte @Nullable [] decodeAnswer(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getInt() == ANSWERED
        ? Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)
        : null;
  }

  public static byte[] encode(boolean done) {
    return new byte[] {(byte) (done ? 1 : 0)};
  }

  public static boolean decodeDone(byte[] bytes) {
    return bytes[0] != 0;
  }
}
