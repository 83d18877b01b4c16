package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Sends calls to one node. Those of a [Bundle] leave together, and each has its own answer.
record OutgoingCalls(Transport transport, NodeId node)
    implements Bundle.Destination<OutgoingCalls.Call> {
  /// The caller ends a call itself; the transport's timeout is only a backstop.
  private static final Duration CALL_TIMEOUT = Duration.ofDays(1);

  record Call(byte[] payload, CompletableFuture<byte[]> answer) {}

  /// A caller that no longer waits cancels the future.
  CompletableFuture<byte[]> call(byte[] payload) {
    if (!Bundle.isEntered()) {
      return send(payload);
    }
    Call call = new Call(payload, new CompletableFuture<>());
    Bundle.add(this, call);
    return call.answer();
  }

  @Override
  public void deliver(List<Call> calls) {
    for (int i = 0; i < calls.size(); i++) {
      byte[] payload = calls.get(i).payload();
      CompletableFuture<byte[]> answer = calls.get(i).answer();
      link(
          send(calls.size() == 1 ? payload : CallCodec.bundled(payload, calls.size() - i)), answer);
      if (answer.isCancelled()) {
        // The caller's cancellation may have been sent before the call itself.
        transport.send(node, Transport.Channel.KV_CONTROL, CallCodec.cancel(CallCodec.id(payload)));
      }
    }
  }

  private CompletableFuture<byte[]> send(byte[] payload) {
    return transport.call(node, Transport.Channel.KV, payload, CALL_TIMEOUT);
  }

  private static void link(CompletableFuture<byte[]> sent, CompletableFuture<byte[]> answer) {
    var _ =
        sent.handle((bytes, failure) ->
            failure == null ? answer.complete(bytes) : answer.completeExceptionally(failure));
    var _ = answer.handle((_, _) -> answer.isCancelled() && sent.cancel(false));
  }
}
