package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Handler;
import io.massifdb.kvapi.seam.Transport.Reply;
import io.massifdb.kvapi.seam.TransportException;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Delivers the messages that a node without a listener sends to itself. Thread-safe.
// The answer carries every outcome, and answers are compared by identity.
@SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"})
final class SelfCalls {
  private final Set<CompletableFuture<byte[]>> pending = ConcurrentHashMap.newKeySet();

  CompletableFuture<byte[]> call(
      EventLoop loop, NodeId self, @Nullable Handler handler, byte[] payload, Duration timeout) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    Reply reply = replyTo(answer);
    if (handler == null) {
      reply.error("the channel is not served yet");
      return answer;
    }
    pending.add(answer);
    answer.whenComplete((_, _) -> pending.remove(answer));
    try {
      Future<?> timer =
          loop.schedule(
              () -> reply.error("no answer in time"), timeout.toNanos(), TimeUnit.NANOSECONDS);
      answer.whenComplete((_, _) -> timer.cancel(false));
      loop.execute(() -> handler.handle(self, payload, reply));
    } catch (RejectedExecutionException _) {
      reply.error("transport is closed");
    }
    return answer;
  }

  void send(EventLoop loop, NodeId self, @Nullable Handler handler, byte[] payload) {
    if (handler != null) {
      try {
        loop.execute(() -> handler.handle(self, payload, replyTo(new CompletableFuture<>())));
      } catch (RejectedExecutionException _) {
        // A send may be lost.
      }
    }
  }

  void close() {
    pending.forEach(answer -> replyTo(answer).error("transport is closed"));
  }

  private static Reply replyTo(CompletableFuture<byte[]> answer) {
    return new Reply() {
      @Override
      public void ok(byte[] payload) {
        answer.complete(payload);
      }

      @Override
      public void error(String message) {
        answer.completeExceptionally(new TransportException(message, true));
      }
    };
  }
}
