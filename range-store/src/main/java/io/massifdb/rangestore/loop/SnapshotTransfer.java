package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.rangestore.snapshot.SnapshotAnswer;
import io.massifdb.rangestore.snapshot.SnapshotChunks;
import io.massifdb.rangestore.snapshot.SnapshotCodec;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.SnapshotThrottle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/// Sends one snapshot, on its own thread. If a call is lost, or the receiver misses or rejects a
/// chunk, the transfer asks for the receiver's position and resumes there. The engine snapshot
/// stays open until the end, so the chunks are reproducible.
final class SnapshotTransfer {
  private static final int UNANSWERED_MAX = 2;
  private static final int FRUITLESS_ATTEMPTS_MAX = 5;
  private static final int BEGIN_TIMEOUT_DIVISOR = 10;
  private static final Backoff RETRY =
      Backoff.constant("snapshot-transfer", Duration.ofMillis(300));
  private static final Duration LOOK = Duration.ofMillis(200);

  /// The current attempt failed, and the transfer must resume.
  private static final class Broken extends RuntimeException {
    Broken(String reason) {
      super(reason);
    }
  }

  /// The transfer is abandoned.
  static final class GivenUp extends RuntimeException {
    GivenUp(String reason) {
      super(reason);
    }
  }

  private final RaftLoop loop;
  private final Transport transport;
  private final SnapshotThrottle throttle;
  private final NodeId to;
  private final long number;
  private final SnapshotPart.Begin begin;
  private final BooleanSupplier wanted;
  private int confirmed;

  /// @param number unique among this store's transfers
  /// @param wanted returns false when the transfer should stop
  SnapshotTransfer(
      RaftLoop loop,
      Transport transport,
      SnapshotThrottle throttle,
      NodeId to,
      long number,
      SnapshotPart.Begin begin,
      BooleanSupplier wanted) {
    this.loop = loop;
    this.transport = transport;
    this.throttle = throttle;
    this.to = to;
    this.number = number;
    this.begin = begin;
    this.wanted = wanted;
  }

  /// Returns when the whole snapshot has arrived, or throws [GivenUp].
  void run(Engine.Snapshot snapshot) throws InterruptedException {
    int fruitless = 0;
    while (true) {
      int before = confirmed;
      try {
        attempt(snapshot, beginTimeout(fruitless));
        return;
      } catch (TransportException | Broken e) {
        fruitless = confirmed > before ? 0 : fruitless + 1;
        if (fruitless >= FRUITLESS_ATTEMPTS_MAX) {
          throw new GivenUp(String.valueOf(e.getMessage()));
        }
      }
      RETRY.pause(loop.seams().clock());
    }
  }

  /// The opening call carries no data and may be repeated, so a lost one is not awaited for long.
  /// The last attempt has the whole timeout, in case the receiver is only slow.
  private Duration beginTimeout(int fruitless) {
    Duration whole = loop.settings().snapshotTimeout();
    return fruitless < FRUITLESS_ATTEMPTS_MAX - 1 ? whole.dividedBy(BEGIN_TIMEOUT_DIVISOR) : whole;
  }

  private void attempt(Engine.Snapshot snapshot, Duration beginTimeout)
      throws InterruptedException {
    switch (answer(call(begin, beginTimeout))) {
      case SnapshotAnswer.Complete _ -> {}
      case SnapshotAnswer.Staged staged -> stream(snapshot, staged.chunks());
      case SnapshotAnswer.Unknown _ -> throw new Broken("the receiver does not know the transfer");
      case SnapshotAnswer.Refused refused -> throw new GivenUp(refused.reason());
    }
  }

  private void stream(Engine.Snapshot snapshot, int from) throws InterruptedException {
    Deque<CompletableFuture<byte[]>> unanswered = new ArrayDeque<>();
    int next = from;
    try (SnapshotChunks chunks =
        new SnapshotChunks(snapshot, begin.spans(), loop.settings().snapshotChunkBytes())) {
      for (byte[] batch = chunks.next(); batch != null; batch = chunks.next()) {
        if (chunks.chunks() <= from) {
          continue;
        }
        throttle.await(batch.length);
        unanswered.addLast(call(new SnapshotPart.Chunk(chunks.chunks() - 1, batch)));
        if (unanswered.size() >= UNANSWERED_MAX) {
          confirm(unanswered.removeFirst(), ++next);
        }
      }
      while (!unanswered.isEmpty()) {
        confirm(unanswered.removeFirst(), ++next);
      }
      switch (answer(call(chunks.end()))) {
        case SnapshotAnswer.Complete _ -> {}
        case SnapshotAnswer.Staged _, SnapshotAnswer.Unknown _ ->
            throw new Broken("not all has arrived");
        case SnapshotAnswer.Refused refused -> throw new GivenUp(refused.reason());
      }
    }
  }

  private void confirm(CompletableFuture<byte[]> call, int chunks) throws InterruptedException {
    confirmed =
        switch (answer(call)) {
          case SnapshotAnswer.Staged staged when staged.chunks() == chunks ->
              Math.max(confirmed, chunks);
          case SnapshotAnswer.Staged _, SnapshotAnswer.Unknown _, SnapshotAnswer.Complete _ ->
              throw new Broken("a chunk was lost");
          case SnapshotAnswer.Refused refused -> throw new GivenUp(refused.reason());
        };
  }

  private CompletableFuture<byte[]> call(SnapshotPart part) {
    return call(part, loop.settings().snapshotTimeout());
  }

  private CompletableFuture<byte[]> call(SnapshotPart part, Duration timeout) {
    if (!wanted.getAsBoolean()) {
      throw new GivenUp("it is not wanted any more");
    }
    byte[] payload = SnapshotCodec.encode(new SnapshotCodec.Call(number, part));
    return transport.call(to, Transport.Channel.SNAPSHOT, payload, timeout);
  }

  /// Waits in small steps, so that a store that closes does not wait for the network.
  private SnapshotAnswer answer(CompletableFuture<byte[]> call) throws InterruptedException {
    Clock clock = loop.seams().clock();
    while (!clock.await(call, LOOK)) {
      if (!wanted.getAsBoolean()) {
        throw new GivenUp("it is not wanted any more");
      }
    }
    try {
      return SnapshotCodec.decodeAnswer(call.join());
    } catch (CompletionException e) {
      throw e.getCause() instanceof TransportException lost ? lost : e;
    } catch (IllegalArgumentException e) {
      throw new GivenUp(String.valueOf(e.getMessage()));
    }
  }
}
