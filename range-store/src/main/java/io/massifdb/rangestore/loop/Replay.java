package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.raft.Entry;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.NoRoomToStart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// At a start, the groups apply the entries whose effects the engine had not flushed. If those may
/// not fit on the disk, the start waits until they are in files, so that it fails at once and not
/// at the first flush. Only trying tells, because the engine compresses.
final class Replay {
  private static final Backoff POLL = Backoff.constant("log-replay", Duration.ofMillis(20));
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /// The engine flushes by itself before clean-ups have written more than this.
  private static final long DERIVED_BYTES_MAX = 256L << 20;

  private final RaftLoop loop;

  /// The commit index of each group that has entries to apply.
  private final Map<Group, Long> targets = new HashMap<>();

  /// Positive while the start is in doubt.
  private volatile long missingBytes;

  private volatile @Nullable Throwable failure;

  Replay(RaftLoop loop) {
    this.loop = loop;
  }

  /// Call it when the groups are open and do not run yet.
  void measure() {
    long available = available();
    if (available - DERIVED_BYTES_MAX > loop.log().bytes()) {
      return;
    }
    loop.eachGroup(group -> targets.put(group, group.groupLog().hardState().commit()));
    long carried = 0;
    long derived = 0;
    for (Group group : targets.keySet()) {
      GroupLog log = group.groupLog();
      long next = group.handle().appliedIndex() + 1;
      for (List<Entry> some = from(log, next); !some.isEmpty(); some = from(log, next)) {
        for (Entry entry : some) {
          carried += entry.sizeBytes();
          derived += group.isSlowToApply(entry) ? DiskRoom.STEP_BYTES_MAX : 0;
        }
        next += some.size();
      }
    }
    // The engine stores each entry with more bytes than the log, unless it can compress it.
    missingBytes = carried + carried / 4 + Math.min(derived, DERIVED_BYTES_MAX) - available;
  }

  private List<Entry> from(GroupLog log, long index) {
    return log.entries(index, log.lastIndex() + 1, loop.settings().applyBytes());
  }

  private long available() {
    try {
      return loop.seams().disk().space().map(Disk.Space::availableBytes).orElse(Long.MAX_VALUE);
    } catch (IOException e) {
      throw new UncheckedIOException("the disk cannot be measured: " + e.getMessage(), e);
    }
  }

  /// Call it when the groups run.
  ///
  /// @throws NoRoomToStart if the entries do not fit
  void finish() {
    try {
      if (missingBytes > 0) {
        var _ = POLL.await(Deadline.in(loop.seams().clock(), PATIENCE), this::hasEnded);
        if (loop.hasFailed()) {
          throw new NoRoomToStart(missingBytes, failure);
        }
        flush();
      }
      missingBytes = 0;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      targets.clear();
    }
  }

  private boolean hasEnded() {
    targets.entrySet().removeIf(it -> isDone(it.getKey(), it.getValue()));
    return loop.hasFailed() || targets.isEmpty();
  }

  private boolean isDone(Group group, long target) {
    return !group.equals(loop.present(group.range())) || group.handle().appliedIndex() >= target;
  }

  private void flush() {
    try {
      loop.engine().flush();
    } catch (EngineFailure e) {
      throw e.isCorruption() ? e : new NoRoomToStart(missingBytes, e);
    }
  }

  /// Names the lack of space as the reason for a failure during the replay. Any thread.
  String explain(String message, Throwable cause) {
    long missing = missingBytes;
    if (missing <= 0) {
      return message;
    }
    failure = cause;
    return new NoRoomToStart(missing, cause).getMessage() + " (" + message + ")";
  }
}
