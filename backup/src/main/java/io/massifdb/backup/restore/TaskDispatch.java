package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.RestoreTask;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Scheduler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Assigns a job's tasks to the nodes as they have capacity. A node that fails or does not reply
/// gets no tasks for a while, and its task goes to another. Only a failure on this node ends the
/// run, so a directory that the other nodes cannot read is restored by this node alone.
final class TaskDispatch {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration ASK_NODES_AFTER = Duration.ofSeconds(30);
  private static final Duration TIMEOUT_MIN = Duration.ofSeconds(30);
  private static final long BYTES_PER_SECOND_MIN = 256 << 10;

  private final BackupServices services;
  private final Scheduler scheduler;
  private final RestoreWorker worker;
  private final NodeId self;
  private final Runnable cancelled;
  private final List<Running> running = new ArrayList<>();
  private final List<NodeId> nodes = new ArrayList<>();
  private long askedNanos;
  private volatile boolean ended;

  /// The result is empty if the task failed on another node.
  private record Running(int number, NodeId node, CompletableFuture<Optional<Loaded>> result) {}

  TaskDispatch(
      BackupServices services,
      Scheduler scheduler,
      RestoreWorker worker,
      NodeId self,
      Runnable cancelled) {
    this.services = services;
    this.scheduler = scheduler;
    this.worker = worker;
    this.self = self;
    this.cancelled = cancelled;
  }

  /// Runs all tasks and returns when they are done. Call it only once.
  ///
  /// @param done called for each finished task, on the caller's thread
  void run(SortedMap<Integer, RestoreTask> tasks, BiConsumer<Integer, Loaded> done) {
    Deque<Integer> open = new ArrayDeque<>(tasks.keySet());
    if (tasks.size() > 1) {
      askNodes();
    } else {
      askedNanos = services.clock().monotonicNanos();
    }
    try {
      while (!open.isEmpty() || !running.isEmpty()) {
        cancelled.run();
        if (services.clock().monotonicNanos() - askedNanos > ASK_NODES_AFTER.toNanos()) {
          askNodes();
        }
        for (NodeId node = idleNode(); node != null && !open.isEmpty(); node = idleNode()) {
          int number = open.removeFirst();
          running.add(new Running(number, node, start(requireNonNull(tasks.get(number)), node)));
        }
        awaitAny();
        for (Running task : Each.filter(List.copyOf(running), it -> it.result().isDone())) {
          running.remove(task);
          Optional<Loaded> loaded = outcome(task);
          if (loaded.isPresent()) {
            done.accept(task.number(), loaded.get());
          } else {
            nodes.remove(task.node());
            open.addFirst(task.number());
          }
        }
      }
    } finally {
      ended = true;
    }
  }

  private void askNodes() {
    nodes.clear();
    services
        .backends()
        .questions()
        .ask(RestoreWorker.READY, new byte[0])
        .byNode()
        .forEach((node, answer) -> {
          if (answer.length > 0) {
            nodes.add(node);
          }
        });
    askedNanos = services.clock().monotonicNanos();
  }

  /// Returns the least busy node, or null if none has capacity.
  private @Nullable NodeId idleNode() {
    NodeId best = null;
    long least = services.settings().get(RestoreSettings.CONCURRENCY);
    for (NodeId node : nodes.isEmpty() ? List.of(self) : nodes) {
      long busy = running.stream().filter(it -> it.node().equals(node)).count();
      if (busy < least) {
        best = node;
        least = busy;
      }
    }
    return best;
  }

  private CompletableFuture<Optional<Loaded>> start(RestoreTask task, NodeId node) {
    CompletableFuture<Optional<Loaded>> result = new CompletableFuture<>();
    scheduler.spawnBackground(
        "restore",
        () -> {
          try {
            result.complete(
                node.equals(self) ? Optional.of(worker.run(task, this::check)) : ask(task, node));
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  private void check() {
    if (ended) {
      throw new CancellationException();
    }
  }

  private Optional<Loaded> ask(RestoreTask task, NodeId node) {
    Duration timeout = TIMEOUT_MIN.plusSeconds(task.weight() / BYTES_PER_SECOND_MIN);
    byte[] answer =
        services
            .backends()
            .questions()
            .ask(node, RestoreWorker.TASK, RestoreCodec.encode(task), timeout)
            .byNode()
            .get(node);
    return answer == null || answer.length < Loaded.ENCODED_BYTES
        ? Optional.empty()
        : Optional.of(Loaded.decode(ByteBuffer.wrap(answer)));
  }

  private void awaitAny() {
    CompletableFuture<?>[] results =
        running.stream().map(Running::result).toArray(CompletableFuture<?>[]::new);
    try {
      var _ = services.clock().await(CompletableFuture.anyOf(results), POLL);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SqlException(SqlState.CANNOT_CONNECT_NOW, "the node is stopping");
    }
  }

  private Optional<Loaded> outcome(Running task) {
    try {
      return task.result().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
