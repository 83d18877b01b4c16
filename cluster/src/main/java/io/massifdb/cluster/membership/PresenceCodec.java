package io.massifdb.cluster.membership;

import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.cluster.proto.PresenceReply;
import io.massifdb.kvapi.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// [Presence] to bytes and back.
final class PresenceCodec {
  private PresenceCodec() {}

  static byte[] encode(Presence presence) {
    PresenceReply.State state =
        switch (presence.state()) {
          case UNKNOWN -> PresenceReply.State.STATE_UNSPECIFIED;
          case UNAVAILABLE -> PresenceReply.State.STATE_UNAVAILABLE;
          case SERVING -> PresenceReply.State.STATE_SERVING;
          case DRAINING -> PresenceReply.State.STATE_DRAINING;
        };
    PresenceReply.Builder reply = PresenceReply.newBuilder();
    presence.homes().forEach((database, node) -> reply.putHomes(database, node.value()));
    return reply
        .setState(state)
        .setZone(presence.zone())
        .setCold(presence.isCold())
        .build()
        .toByteArray();
  }

  static Presence decode(byte[] bytes) {
    try {
      PresenceReply reply = PresenceReply.parseFrom(bytes);
      Presence.State state =
          switch (reply.getState()) {
            case STATE_UNSPECIFIED, UNRECOGNIZED -> Presence.State.UNKNOWN;
            case STATE_UNAVAILABLE -> Presence.State.UNAVAILABLE;
            case STATE_SERVING -> Presence.State.SERVING;
            case STATE_DRAINING -> Presence.State.DRAINING;
          };
      Map<String, NodeId> homes = new TreeMap<>();
      reply.getHomesMap().forEach((database, node) -> homes.put(database, new NodeId(node)));
      return new Presence(state, reply.getZone(), homes, reply.getCold());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not the presence of a node", e);
    }
  }
}
