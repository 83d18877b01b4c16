package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Starts a thread for each call from another node. Calls sent as a [Bundle] arrive consecutively
/// and start together when the last arrives. If the last is lost, they start with the sender's next
/// call or with [#startAll]. Thread-safe.
final class IncomingCalls {
  private final Scheduler scheduler;
  private final Map<Integer, List<Runnable>> heldBySender = new ConcurrentHashMap<>();

  IncomingCalls(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /// See [CallCodec#bundleLeft].
  void arrived(NodeId from, int bundleLeft, Runnable call) {
    if (bundleLeft == 0) {
      scheduler.spawnShort("batch", call);
    } else {
      heldBySender.compute(
          from.value(),
          (_, before) -> {
            List<Runnable> held = before == null ? new ArrayList<>() : before;
            held.add(call);
            return held;
          });
    }
    if (bundleLeft <= 1) {
      start(from.value());
    }
  }

  void startAll() {
    heldBySender.keySet().forEach(this::start);
  }

  private void start(int sender) {
    List<Runnable> calls = heldBySender.remove(sender);
    if (calls == null) {
      return;
    }
    Bundle bundle = new Bundle(calls.size());
    for (Runnable call : calls) {
      scheduler.spawnShort(
          "batch",
          () -> {
            try (var _ = bundle.enter()) {
              call.run();
            }
          });
    }
  }
}
