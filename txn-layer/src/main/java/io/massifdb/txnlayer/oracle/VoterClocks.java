package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// The wall clock that the oracle follows (R2, F17): the latest time that a majority of the system
/// range's voters have reached, which is the median if all answer. So a single clock that is far
/// ahead cannot push timestamps into the future, from where they could never return. The clocks are
/// compared whenever the oracle's window advances, and nothing is issued beyond a window.
/// Thread-safe.
public final class VoterClocks {
  /// Clocks that differ by at most this much count as equal, since the reply may have taken that
  /// long.
  private static final long AGREEMENT_MILLIS = 250;

  private static final Duration TIMEOUT = Duration.ofMillis(750);

  private final Transport transport;
  private final Clock clock;
  private final Supplier<List<NodeId>> voters;
  private volatile long offsetMillis;

  public VoterClocks(Transport transport, Clock clock, Supplier<List<NodeId>> voters) {
    this.transport = transport;
    this.clock = clock;
    this.voters = voters;
  }

  /// Serves channel WALL_CLOCK: milliseconds since 1970 in eight bytes.
  public Transport.Handler handler() {
    return (_, _, reply) ->
        reply.ok(ByteBuffer.allocate(Long.BYTES).putLong(clock.wallMillis()).array());
  }

  long wallMillis() {
    return clock.wallMillis() + offsetMillis;
  }

  /// Asks the voters for their time, and waits for all of them only if they disagree.
  ///
  /// @return an upper bound of the current time, even if this node's clock has jumped meanwhile;
  ///   empty if no majority answered
  OptionalLong compare() {
    long begunMillis = clock.wallMillis();
    List<CompletableFuture<Long>> asked = voters.get().stream().map(this::offsetOf).toList();
    int majority = asked.size() / 2 + 1;
    CompletableFuture<Boolean> enough = new CompletableFuture<>();
    for (CompletableFuture<Long> answer : asked) {
      var _ =
          answer.whenComplete((_, _) -> {
            if (Collections.frequency(offsets(asked), 0L) >= majority
                || asked.stream().allMatch(Future::isDone)) {
              enough.complete(true);
            }
          });
    }
    try {
      var _ = clock.await(enough, TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    List<Long> offsets = offsets(asked);
    if (offsets.size() < majority) {
      return OptionalLong.empty();
    }
    offsetMillis = offsets.get(offsets.size() - majority);
    return OptionalLong.of(begunMillis + offsetMillis + TIMEOUT.toMillis());
  }

  private CompletableFuture<Long> offsetOf(NodeId voter) {
    if (voter.equals(transport.self())) {
      return CompletableFuture.completedFuture(0L);
    }
    return transport
        .call(voter, Transport.Channel.WALL_CLOCK, new byte[0], TIMEOUT)
        .thenApply(answer -> ByteBuffer.wrap(answer).getLong() - clock.wallMillis())
        .thenApply(offset -> Math.abs(offset) <= AGREEMENT_MILLIS ? 0L : offset);
  }

  /// Returns the offsets of the voters that have answered, in ascending order.
  private static List<Long> offsets(List<CompletableFuture<Long>> asked) {
    return asked.stream()
        .filter(answer -> answer.state() == Future.State.SUCCESS)
        .map(Future::resultNow)
        .sorted()
        .toList();
  }
}
