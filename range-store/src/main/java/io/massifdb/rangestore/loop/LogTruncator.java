package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.RangeId;
import java.util.HashMap;
import java.util.Map;

/// Truncates the Raft log. Entries may be dropped only when their effects are durable, so the
/// engine is flushed periodically. Entries applied before a flush are then dropped, unless a live
/// follower still needs them. A follower stays one flush behind, so that it can serve others if it
/// becomes leader. A log above its limit is truncated regardless, and lagging followers get a
/// snapshot.
///
/// Durable indexes are tracked per group and not per range, because a replica that is removed and
/// added again starts anew.
final class LogTruncator {
  private static final long MILLI = 1_000_000;

  /// While a snapshot is in transit, a log may reach this many times its limit. If it were
  /// truncated earlier, the receiver of a busy range would need another snapshot right away.
  private static final int SNAPSHOT_ALLOWANCE = 16;

  /// On a scarce disk, a log above this part of its limit keeps only one flush for followers.
  private static final int SCARCE_PART = 16;

  private final RaftLoop loop;
  private final Map<Group, Long> durable = new HashMap<>();
  private final Map<Group, Long> durableBefore = new HashMap<>();
  private long bytesSinceFlush;
  private long lastFlushNanos;
  private boolean flushing;

  LogTruncator(RaftLoop loop) {
    this.loop = loop;
    this.lastFlushNanos = loop.nowNanos();
  }

  void appended(long bytes) {
    bytesSinceFlush += bytes;
  }

  void tick() {
    if (flushing) {
      return;
    }
    long sinceNanos = loop.nowNanos() - lastFlushNanos;
    boolean due = sinceNanos > loop.settings().flushInterval().toMillis() * MILLI;
    if ((due && bytesSinceFlush > 0)
        || bytesSinceFlush > loop.settings().flushLogBytes()
        || loop.intake().takeWishForFlush()) {
      flush();
    }
  }

  private void flush() {
    flushing = true;
    bytesSinceFlush = 0;
    Map<Group, Long> applied = new HashMap<>();
    loop.eachGroup(group -> applied.put(group, group.handle().appliedIndex()));
    loop.onFlusher(() -> {
      loop.engine().flush();
      loop.post(() -> flushed(applied));
    });
  }

  private void flushed(Map<Group, Long> applied) {
    flushing = false;
    lastFlushNanos = loop.nowNanos();
    durableBefore.clear();
    durableBefore.putAll(durable);
    durable.clear();
    durable.putAll(applied);
    loop.intake().flushed(applied);
    loop.eachGroup(this::truncate);
  }

  private void truncate(Group group) {
    long most = durable.getOrDefault(group, 0L);
    long until;
    if (group.handle().logBytes() > loop.settings().groupLogBytes()) {
      until = most;
    } else if (group.handle().isLeader()) {
      until = Math.min(most, group.neededByFollowers());
      if (loop.room().isScarce()
          && group.handle().logBytes() > loop.settings().groupLogBytes() / SCARCE_PART) {
        until = Math.max(until, durableBefore.getOrDefault(group, 0L));
      }
    } else {
      until = durableBefore.getOrDefault(group, 0L);
    }
    if (group.handle().logBytes() / SNAPSHOT_ALLOWANCE <= loop.settings().groupLogBytes()) {
      until = Math.min(until, loop.snapshots().indexInTransit(group).orElse(until));
    }
    if (until >= group.groupLog().firstIndex()) {
      RangeId range = group.range();
      loop.log()
          .truncate(
              range,
              until,
              group.termAt(until),
              () -> loop.post(() -> loop.log().finishTruncation(range)));
    }
  }
}
