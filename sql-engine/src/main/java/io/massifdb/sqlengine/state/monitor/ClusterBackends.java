package io.massifdb.sqlengine.state.monitor;

import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.sqlengine.state.contention.ContentionLog;
import io.massifdb.sqlengine.state.peers.ActivityCodec;
import io.massifdb.sqlengine.state.peers.BackendCodec;
import io.massifdb.sqlengine.state.peers.BackendRequest;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.Version15Sessions;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lists and signals the sessions of all nodes. An unreachable node is treated as having no
/// sessions. The caller checks permissions. Thread-safe.
public final class ClusterBackends {
  private static final String TOPIC = "sessions";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final LocalBackends local;
  private final Transport transport;
  private final Clock clock;
  private final Scheduler scheduler;
  private final NodeAddresses members;
  private final NodeQuestions questions;
  private final LockCensus census;
  private final ContentionLog contention;
  private final TableWaitWatch tableWaits;

  /// @param storeLocks returns the lock waiters at this node, and up to the given number of held
  ///   locks
  public ClusterBackends(
      Transport transport,
      Clock clock,
      Scheduler scheduler,
      NodeAddresses members,
      Supplier<Map<NodeId, NodeStanding>> standings,
      IntFunction<List<KeyLock>> storeLocks) {
    this.local = new LocalBackends(transport.self());
    this.transport = transport;
    this.clock = clock;
    this.scheduler = scheduler;
    this.members = members;
    this.questions =
        new NodeQuestions(
            transport,
            clock,
            scheduler,
            () ->
                members.all().stream()
                    .map(NodeDescriptor::id)
                    .filter(node -> standings.get().get(node) != NodeStanding.RETIRED)
                    .toList(),
            node -> standings.get().get(node) == NodeStanding.DECOMMISSIONING);
    questions.answer(TOPIC, _ -> ActivityCodec.encode(local.activities()));
    this.census = new LockCensus(questions, local::reports, storeLocks);
    this.tableWaits = new TableWaitWatch(census, clock, scheduler);
    this.contention = new ContentionLog(questions, clock, scheduler);
  }

  public NodeQuestions questions() {
    return questions;
  }

  public LockCensus census() {
    return census;
  }

  public TableWaitWatch tableWaits() {
    return tableWaits;
  }

  public ContentionLog contention() {
    return contention;
  }

  public LocalBackends local() {
    return local;
  }

  /// Asks all members.
  public List<SessionActivity> activities() {
    return activities(questions.ask(TOPIC, new byte[0]));
  }

  public Optional<SessionActivity> find(int processId) {
    NodeId node = nodeOf(processId);
    List<NodeId> asked = node == null ? List.of() : List.of(node);
    return activities(questions.ask(asked, TOPIC, new byte[0])).stream()
        .filter(session -> session.processId() == processId)
        .findFirst();
  }

  private List<SessionActivity> activities(NodeQuestions.Answers answers) {
    List<SessionActivity> all = new ArrayList<>();
    answers.byNode().values().forEach(answer -> all.addAll(ActivityCodec.decode(answer)));
    for (NodeId node : answers.older()) {
      byte[] answer = ask(node, new BackendRequest.Activities(), TIMEOUT);
      all.addAll(answer == null ? List.of() : Version15Sessions.decode(answer));
    }
    return all;
  }

  private @Nullable NodeId nodeOf(int processId) {
    if (LocalBackends.belongsToNode(transport.self(), processId)) {
      return transport.self();
    }
    return members.all().stream()
        .map(NodeDescriptor::id)
        .filter(node -> LocalBackends.belongsToNode(node, processId))
        .findFirst()
        .orElse(null);
  }

  /// Handles a client's cancel request, which may arrive at any node. The result is not reported.
  public void cancel(int processId, int secretKey) {
    NodeId node = nodeOf(processId);
    if (transport.self().equals(node)) {
      var _ = local.cancel(processId, secretKey);
    } else if (node != null) {
      byte[] message = BackendCodec.encode(new BackendRequest.Cancel(processId, secretKey));
      transport.send(node, Channel.BACKENDS, message);
    }
  }

  /// Ends the running statement of a session; false when there is no such session.
  public boolean cancel(int processId) {
    NodeId node = nodeOf(processId);
    return transport.self().equals(node)
        ? local.cancel(processId, null)
        : isDone(node, new BackendRequest.Cancel(processId, null), TIMEOUT);
  }

  /// Terminates a session.
  ///
  /// @param wait how long to wait for it to end; zero for no wait
  /// @return false if there is no such session, or it did not end in time
  public boolean terminate(int processId, Duration wait) {
    NodeId node = nodeOf(processId);
    return transport.self().equals(node)
        ? terminateHere(processId, wait)
        : isDone(
            node, new BackendRequest.Terminate(processId, wait.toMillis()), TIMEOUT.plus(wait));
  }

  private boolean terminateHere(int processId, Duration wait) {
    CompletableFuture<Void> ended = local.terminate(processId);
    if (ended == null || wait.isZero()) {
      return ended != null;
    }
    try {
      return clock.await(ended, wait);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean isDone(@Nullable NodeId node, BackendRequest request, Duration timeout) {
    byte[] answer = node == null ? null : ask(node, request, timeout);
    return answer != null && BackendCodec.decodeDone(answer);
  }

  private byte @Nullable [] ask(NodeId node, BackendRequest request, Duration timeout) {
    var call = transport.call(node, Channel.BACKENDS, BackendCodec.encode(request), timeout);
    try {
      if (clock.await(call, timeout.plusMillis(200)) && !call.isCompletedExceptionally()) {
        return call.resultNow();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return null;
  }

  /// Serves channel BACKENDS.
  public Transport.Handler handler() {
    return (_, payload, reply) -> {
      switch (BackendCodec.decodeRequest(payload)) {
        case BackendRequest.Activities _ -> reply.ok(Version15Sessions.encode(local.activities()));
        case BackendRequest.Question question -> questions.serve(question, reply);
        case BackendRequest.Cancel(int processId, Integer secretKey) ->
            reply.ok(BackendCodec.encode(local.cancel(processId, secretKey)));
        case BackendRequest.Terminate(int processId, long waitMillis) ->
            scheduler.spawn(
                "terminate",
                () ->
                    reply.ok(
                        BackendCodec.encode(
                            terminateHere(processId, Duration.ofMillis(waitMillis)))));
      }
    };
  }
}
