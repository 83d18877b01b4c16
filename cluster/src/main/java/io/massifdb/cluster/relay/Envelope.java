package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Lane;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// The header of every message on the relay's channels. A third node reads it and passes the same
/// bytes on.
///
/// @param channel the channel of the content
/// @param life a random number of the origin's process, within which routes are numbered
/// @param route the number of the origin's route; in a probe it is 0 unless that route is a detour
/// @param timeout how long the third node waits for the answer
record Envelope(
    Kind kind,
    Channel channel,
    NodeId origin,
    NodeId target,
    long life,
    int route,
    Duration timeout) {
  /// The lanes whose messages may take a detour.
  static final List<Lane> LANES = List.of(Lane.RAFT, Lane.KV, Lane.BULK);

  private static final int BYTES = 26;
  private static final List<Kind> KINDS = List.of(Kind.values());
  private static final List<Channel> CHANNELS = List.of(Channel.values());

  /// The order is part of the format.
  enum Kind {
    CALL,
    SEND,
    /// Measures a route.
    PROBE,
    /// A probe that also asks the target to probe its own link to the origin.
    DOUBT,
    /// Precedes the origin's direct messages in each lane when a detour ends.
    RETURN
  }

  /// Returns the channel that keeps an envelope in the lane of its content.
  static Channel carrier(Lane lane) {
    return switch (lane) {
      case RAFT -> Channel.RELAY_RAFT;
      case KV -> Channel.RELAY_KV;
      case BULK -> Channel.RELAY_BULK;
      case PROBE -> Channel.LINK_PROBE;
    };
  }

  /// Administrators' commands are authorized and audited by the connection that brings them, so
  /// their channel takes no detour.
  static boolean mayHold(Channel channel) {
    return channel != Channel.CLUSTER && !channel.isOfRelay();
  }

  /// Reads the header of a message that has arrived on `carrier`.
  ///
  /// @throws IllegalArgumentException if it is malformed, or its content may not travel that way
  static Envelope read(Channel carrier, byte[] message) {
    if (message.length < BYTES) {
      throw new IllegalArgumentException("the envelope is too short");
    }
    ByteBuffer in = ByteBuffer.wrap(message);
    Envelope envelope =
        new Envelope(
            numbered(KINDS, in.get()),
            numbered(CHANNELS, in.get()),
            new NodeId(in.getInt()),
            new NodeId(in.getInt()),
            in.getLong(),
            in.getInt(),
            Duration.ofMillis(Integer.toUnsignedLong(in.getInt())));
    if (!envelope.fits(carrier)) {
      throw new IllegalArgumentException(envelope.channel + " is not relayed on " + carrier);
    }
    return envelope;
  }

  private static <T> T numbered(List<T> values, int number) {
    if (number < 1 || number > values.size()) {
      throw new IllegalArgumentException("the envelope has an unknown kind or channel");
    }
    return values.get(number - 1);
  }

  private boolean fits(Channel carrier) {
    return carrier == carrier(channel.lane())
        && switch (kind) {
          case CALL, SEND -> mayHold(channel);
          case PROBE, DOUBT -> channel == Channel.LINK_PROBE;
          case RETURN -> channel != Channel.LINK_PROBE;
        };
  }

  /// Returns what follows the header.
  static byte[] content(byte[] message) {
    return Arrays.copyOfRange(message, BYTES, message.length);
  }

  byte[] around(byte[] content) {
    return ByteBuffer.allocate(BYTES + content.length)
        .put((byte) (KINDS.indexOf(kind) + 1))
        .put((byte) (CHANNELS.indexOf(channel) + 1))
        .putInt(origin.value())
        .putInt(target.value())
        .putLong(life)
        .putInt(route)
        .putInt(Math.clamp(timeout.toMillis() + 1, 0, Integer.MAX_VALUE))
        .put(content)
        .array();
  }
}
