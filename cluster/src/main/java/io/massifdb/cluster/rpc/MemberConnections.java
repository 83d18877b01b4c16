package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport.Lane;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The connections that other members have opened to this node, and what they presented on them. A
/// third node passes that on, so that the two ends of a detour judge each other by the rules of a
/// direct connection. Thread-safe.
final class MemberConnections {
  /// Checking a certificate is costly and a refusal is audited, but probes come ten times a second.
  private static final long VERDICT_NANOS = Duration.ofSeconds(1).toNanos();

  private record Accepted(FrameOutput output, Introduction introduction) {}

  private record Case(NodeId member, ByteBuffer credentials) {}

  private record Verdict(long nanos, @Nullable String refusal) {}

  private final Handshake handshake;
  private final CallerPolicy policy;
  private final Clock clock;

  /// Immutable lists, the newest connection last.
  private final Map<Integer, List<Accepted>> byMember = new ConcurrentHashMap<>();

  private final Map<Case, Verdict> verdicts = new ConcurrentHashMap<>();

  MemberConnections(Handshake handshake, CallerPolicy policy, Clock clock) {
    this.handshake = handshake;
    this.policy = policy;
    this.clock = clock;
  }

  void add(Channel channel, FrameOutput output, Introduction introduction) {
    int member = introduction.greeting().node();
    Accepted added = new Accepted(output, introduction);
    List<Accepted> all =
        byMember.merge(
            member,
            List.of(added),
            (before, _) -> {
              List<Accepted> more = new ArrayList<>(before);
              more.add(added);
              return List.copyOf(more);
            });
    var _ = channel.closeFuture().addListener(_ -> remove(member, output));
    if (all.size() > Lane.values().length) {
      // The member has given some up while its link was cut. It ignores this frame on a connection
      // that it still has, and its kernel resets the others, which would stay open for hours.
      for (Accepted older : all.subList(0, all.size() - 1)) {
        older.output.write(new Frame.Reply(Handshake.GREETING_ID, new byte[0]));
      }
    }
  }

  private void remove(int member, FrameOutput output) {
    byMember.computeIfPresent(
        member,
        (_, before) -> {
          List<Accepted> rest = before.stream().filter(it -> !it.output.equals(output)).toList();
          return rest.isEmpty() ? null : rest;
        });
  }

  byte @Nullable [] credentials(NodeId member) {
    List<Accepted> open = byMember.get(member.value());
    return open == null ? null : open.getLast().introduction.encode();
  }

  @Nullable String refusal(NodeId member, byte[] credentials) {
    long now = clock.monotonicNanos();
    verdicts.values().removeIf(it -> now - it.nanos > VERDICT_NANOS);
    return verdicts.computeIfAbsent(
            new Case(member, ByteBuffer.wrap(credentials)),
            _ -> new Verdict(now, judge(member, credentials)))
        .refusal;
  }

  private @Nullable String judge(NodeId member, byte[] credentials) {
    Introduction shown = Introduction.decode(credentials);
    if (shown == null || shown.greeting().node() != member.value()) {
      return "the credentials are not those of node " + member.value();
    }
    String reason =
        switch (policy.decide(shown.chain(), shown.address())) {
          case CallerPolicy.Refused refused -> refused.reason();
          case CallerPolicy.Granted granted ->
              granted.isNode()
                  ? handshake.refusal(shown.greeting())
                  : "its certificate is not a node's";
        };
    if (reason != null) {
      handshake.warnOnce("refused a detour with node " + member.value() + ": " + reason);
    }
    return reason;
  }
}
