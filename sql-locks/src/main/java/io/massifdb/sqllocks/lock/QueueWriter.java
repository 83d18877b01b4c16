package io.massifdb.sqllocks.lock;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqllocks.lease.Waits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the lock queues in the system range by compare-and-set. Thread-safe.
///
/// All changes that arrive while one Raft command is in flight share the next. The changes of one
/// queue apply in order, and each is retried until it is known to have applied.
final class QueueWriter {
  private static final Logger LOG = LoggerFactory.getLogger(QueueWriter.class);
  private static final int QUEUES_PER_COMMAND = 1_000;
  private static final int GUESSES_MAX = 10_000;

  /// One conflict fails a whole command, so after this many attempts the conflicting queues are
  /// written one by one.
  private static final int SHARED_ATTEMPTS = 3;

  private final KvSender sender;
  private final Scheduler scheduler;
  private final Waits waits;
  private final Supplier<Claim.Id> ids;
  private final Observer observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<LockName, List<Change>> pending = new LinkedHashMap<>();

  /// The last known value of each queue. A stale one costs a round trip.
  private final Map<LockName, byte[]> guesses = new ConcurrentHashMap<>();

  private boolean running;
  private volatile boolean closed;

  /// @param done completes with the queue as it is stored after the change
  record Change(
      LockName name, UnaryOperator<LockQueue> function, CompletableFuture<LockQueue> done) {
    Change(LockName name, UnaryOperator<LockQueue> function) {
      this(name, function, new CompletableFuture<>());
    }
  }

  record Step(
      LockName name,
      LockQueue before,
      LockQueue after,
      byte @Nullable [] expected,
      byte @Nullable [] stored) {
    boolean writes() {
      return !after.equals(before);
    }
  }

  interface Observer {
    /// Is called before the changes' futures complete, and must not block.
    void applied(Step step);
  }

  QueueWriter(
      KvSender sender,
      Scheduler scheduler,
      Waits waits,
      Supplier<Claim.Id> ids,
      Observer observer) {
    this.sender = sender;
    this.scheduler = scheduler;
    this.waits = waits;
    this.ids = ids;
    this.observer = observer;
  }

  CompletableFuture<Void> submit(List<Change> changes) {
    boolean starts;
    lock.lock();
    try {
      changes.forEach(it -> pending.computeIfAbsent(it.name(), _ -> new ArrayList<>()).add(it));
      starts = !running && !closed && !changes.isEmpty();
      running |= starts;
    } finally {
      lock.unlock();
    }
    if (starts) {
      scheduler.spawnShort("lock-queues", scheduler.vital(this::run));
    }
    return CompletableFuture.allOf(
        changes.stream().map(Change::done).toArray(CompletableFuture<?>[]::new));
  }

  void guess(LockName name, byte @Nullable [] stored) {
    if (guesses.size() > GUESSES_MAX) {
      guesses.clear();
    }
    if (stored == null) {
      guesses.remove(name);
    } else {
      guesses.put(name, stored);
    }
  }

  /// Whether nobody holds or awaits any of the locks. False if the queues cannot be read. Blocks.
  boolean areEmpty(List<LockName> names) {
    List<Request> reads = Each.map(names, it -> new Request.MetaGet(it.key()));
    return Each.all(
        sender.send(null, reads, Waits.CALL),
        it -> it instanceof Answer.Value read && LockCodec.queue(read.value()).claims().isEmpty());
  }

  LockQueue guessed(LockName name) {
    return LockCodec.queue(guesses.get(name));
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }

  private void run() {
    try {
      for (Map<LockName, List<Change>> batch = take(); !batch.isEmpty(); batch = take()) {
        apply(batch);
      }
    } catch (SqlException e) {
      LOG.debug("the node stops before its lock queues are written", e);
      close();
    }
  }

  private Map<LockName, List<Change>> take() {
    Map<LockName, List<Change>> batch = new LinkedHashMap<>();
    lock.lock();
    try {
      while (!closed && !pending.isEmpty() && batch.size() < QUEUES_PER_COMMAND) {
        Map.Entry<LockName, List<Change>> next = pending.pollFirstEntry();
        batch.put(next.getKey(), next.getValue());
      }
      running = !batch.isEmpty();
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private void apply(Map<LockName, List<Change>> batch) {
    for (int attempt = 1; !batch.isEmpty() && !closed; attempt++) {
      List<LockName> conflicts = send(batch);
      if (attempt >= SHARED_ATTEMPTS && batch.size() > 1) {
        conflicts.forEach(
            name -> apply(new LinkedHashMap<>(Map.of(name, requireNonNull(batch.remove(name))))));
      }
    }
  }

  /// Sends the batch and removes the changes that have applied. Returns the queues whose guessed
  /// value was stale.
  private List<LockName> send(Map<LockName, List<Change>> batch) {
    List<Step> steps =
        batch.entrySet().stream().map(it -> step(it.getKey(), it.getValue())).toList();
    List<Answer> answers = sender.send(null, Each.map(steps, QueueWriter::request), Waits.CALL);
    if (Each.any(answers, it -> it instanceof Answer.Unknown || it instanceof Answer.Refused)) {
      waits.pause();
      return List.of();
    }
    boolean written = !Each.any(answers, Answer.MetaConflict.class::isInstance);
    List<LockName> conflicts = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      Answer answer = answers.get(i);
      if (answer instanceof Answer.MetaConflict conflict) {
        guess(step.name(), conflict.present());
        conflicts.add(step.name());
      } else if (answer instanceof Answer.Value read) {
        // A change that is a no-op on the guessed queue is usually a no-op on the actual one.
        guess(step.name(), read.value());
        Step actual = step(step.name(), read.value(), requireNonNull(batch.get(step.name())));
        if (!actual.writes()) {
          finish(actual, batch);
        }
      } else if (written) {
        finish(step, batch);
      }
    }
    return Collections.unmodifiableList(conflicts);
  }

  private void finish(Step step, Map<LockName, List<Change>> batch) {
    guess(step.name(), step.stored());
    observer.applied(step);
    requireNonNull(batch.remove(step.name())).forEach(it -> it.done().complete(step.after()));
  }

  private Step step(LockName name, List<Change> changes) {
    return step(name, guesses.get(name), changes);
  }

  private Step step(LockName name, byte @Nullable [] expected, List<Change> changes) {
    LockQueue before = LockCodec.queue(expected);
    LockQueue after = before;
    for (Change change : changes) {
      after = change.function().apply(after);
    }
    return new Step(
        name,
        before,
        after,
        expected,
        after.equals(before) ? expected : LockCodec.encode(after, ids.get()));
  }

  private static Request request(Step step) {
    return step.writes()
        ? new Request.MetaPut(step.name().key(), step.stored(), step.expected())
        : new Request.MetaGet(step.name().key());
  }
}
