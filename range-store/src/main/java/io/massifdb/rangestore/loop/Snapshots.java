package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.SnapshotThrottle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Sends the state of ranges to replicas whose log is too far behind.
///
/// The core's requests are queued and run one at a time. A transfer takes an engine snapshot
/// between two applied batches, and sends a begin call, throttled chunks (at most two unanswered)
/// and an end call. Then it reports to the core. [SnapshotReceiver] is the other side.
///
/// The snapshot has the state at the time of sending, at or above the index that the core asked
/// for. All fields belong to the loop's thread; the sending runs on its own thread.
final class Snapshots {
  private record Job(Group group, NodeId node, long peer, long term) {
    @SuppressWarnings("ReferenceEquality") // groups are compared by identity
    boolean isFor(Group other, long member) {
      return group == other && peer == member;
    }
  }

  private final RaftLoop loop;
  private final Transport transport;
  private final SnapshotThrottle throttle;
  private final Deque<Job> waiting = new ArrayDeque<>();
  private final SnapshotFailures failures = new SnapshotFailures();
  private @Nullable Job current;
  private long currentIndex;
  private long lastTransfer;
  private volatile Scheduler.@Nullable Task running;
  private volatile boolean closed;

  Snapshots(RaftLoop loop, Transport transport, long firstTransfer) {
    this.loop = loop;
    this.transport = transport;
    this.lastTransfer = firstTransfer;
    this.throttle =
        new SnapshotThrottle(loop.seams().clock(), loop.settings().snapshotBytesPerSecond());
  }

  void send(Group group, NodeId to, long peer, long term) {
    waiting.addLast(new Job(group, to, peer, term));
    next();
  }

  /// Whether a snapshot for the member is being sent or is queued.
  boolean isUnderWay(Group group, long peer) {
    Job present = current;
    return (present != null && present.isFor(group, peer))
        || waiting.stream().anyMatch(job -> job.isFor(group, peer));
  }

  /// The receiver of the group's snapshot in transit needs the log after this index.
  @SuppressWarnings("ReferenceEquality") // groups are compared by identity
  OptionalLong indexInTransit(Group group) {
    Job present = current;
    return present != null && present.group == group
        ? OptionalLong.of(currentIndex)
        : OptionalLong.empty();
  }

  private void publishPending() {
    loop.activity().snapshotsPending(waiting.size() + (current == null ? 0 : 1));
  }

  private void next() {
    publishPending();
    Job job = waiting.peekFirst();
    if (current != null || job == null) {
      return;
    }
    waiting.removeFirst();
    current = job;
    currentIndex = job.group.handle().appliedIndex();
    long transfer = ++lastTransfer;
    job.group.onWorker(() -> open(job, transfer));
  }

  /// Runs on the group's apply worker, where the state machine and the engine are consistent.
  private void open(Job job, long transfer) {
    RangeStateMachine machine = job.group.machine();
    Optional<RangeDescriptor> descriptor = machine.descriptor();
    Engine.Snapshot snapshot = loop.engine().snapshot();
    Optional<AppliedState> state = AppliedState.read(snapshot, job.group.range());
    if (descriptor.isEmpty() || state.isEmpty() || closed) {
      snapshot.close();
      loop.post(() -> finished(job, false));
      return;
    }
    SnapshotPart.Begin begin =
        new SnapshotPart.Begin(
            job.group.range(),
            job.group.replicaId(),
            job.peer,
            job.term,
            state.get().index(),
            state.get().term(),
            state.get().configuration(),
            descriptor.get(),
            machine.spans(),
            machine.absorbed(),
            machine.bytesMin());
    SnapshotTransfer sending =
        new SnapshotTransfer(
            loop, transport, throttle, job.node, transfer, begin, () -> isWanted(job));
    running =
        loop.scheduler()
            .spawnLoop("snapshot-" + transfer, () -> transfer(job, begin, sending, snapshot));
  }

  private boolean isWanted(Job job) {
    GroupHandle.View view = job.group.handle().view();
    return !closed && view.leading() && view.term() == job.term;
  }

  private void transfer(
      Job job, SnapshotPart.Begin begin, SnapshotTransfer sending, Engine.Snapshot snapshot) {
    boolean succeeded = false;
    try (snapshot) {
      sending.run(snapshot);
      succeeded = true;
    } catch (SnapshotTransfer.GivenUp e) {
      if (isWanted(job)) {
        String cause = String.valueOf(e.getMessage());
        loop.post(() -> failures.failed(begin.range(), job.node, cause, loop.nowNanos()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      loop.fail("sending a snapshot failed: " + e.getMessage(), e);
    } finally {
      boolean success = succeeded;
      loop.post(() -> finished(job, success));
    }
  }

  private void finished(Job job, boolean succeeded) {
    current = null;
    loop.activity()
        .add(succeeded ? RaftActivity.Event.SNAPSHOT_SENT : RaftActivity.Event.SNAPSHOT_FAILED);
    if (succeeded) {
      failures.succeeded(job.group.range(), job.node);
    }
    job.group.snapshotSent(job.peer, succeeded);
    next();
  }

  /// Drops the queued snapshots of a removed group.
  void forget(Group group) {
    List<Job> gone = waiting.stream().filter(job -> job.group == group).toList();
    waiting.removeAll(gone);
    publishPending();
    failures.forget(group.range());
  }

  /// Waits for the running transfer, so that nothing reads the engine afterwards. Call it after the
  /// loop and its workers have ended.
  void close() throws InterruptedException {
    closed = true;
    Scheduler.Task task = running;
    if (task != null) {
      task.join();
    }
  }
}
