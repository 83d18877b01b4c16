package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.Entry;
import io.massifdb.raft.Message.AppendEntries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Takes only those entries from leaders for which the disk has room. To Raft the others were lost
/// in transit, so the replica falls behind and its leader offers them again. Whatever was taken can
/// be applied without waiting.
///
/// - A long backlog of committed entries leaves half of the reserve.
/// - Entries that are not committed yet, and short backlogs, may take nearly all the space.
///   Gateways and clean-ups limit those, and they carry the deletions that free the disk.
/// - A replica that makes no progress asks for a snapshot. If its range has become small, that fits
///   where the log of the rows and their removal does not.
///
/// Confined to the loop's thread.
final class LogIntake {
  /// A backlog is short if it needs no more than this part of the room.
  private static final int SHORT_PART = 4;

  /// An early flush must settle at least this part of the available space.
  private static final int FLUSH_PART = 32;

  /// For so many election timeouts a replica waits for room before each request for a snapshot.
  private static final int PATIENCE = 3;

  private final RaftLoop loop;
  private final UnflushedEntries unflushed;

  /// For each group that got none of the last entries, the tick since which it waits.
  private final Map<Group, Long> waiting = new HashMap<>();

  private boolean hasRefused;

  LogIntake(RaftLoop loop) {
    this.loop = loop;
    this.unflushed = new UnflushedEntries(loop.settings().bulkApplyBytes());
  }

  /// Returns the append with the entries that fit, or null if the group gets nothing of it.
  @Nullable AppendEntries fit(NodeId leader, Group group, AppendEntries append) {
    long measurement = loop.measurements();
    DiskRoom disk = loop.room();
    List<Entry> entries = append.entries();
    long held = group.lastIndex();
    if (disk.reserveBytes() == 0 || entries.isEmpty() || append.previousIndex() > held) {
      return append;
    }
    long room = disk.availableBytes() - unflushed.bytesAfter(measurement);
    long needed = 0;
    for (Entry entry : entries) {
      needed += bytesOf(entry, group, disk);
    }
    // The entries that have yet to come are taken to be like these.
    long backlog = needed / entries.size() * (append.commit() - held);
    long committedFloor = backlog > room / SHORT_PART ? disk.floorBytes() : disk.lastBytes();
    long taken = 0;
    int count = 0;
    for (Entry entry : entries) {
      long bytes = entry.index() > held ? bytesOf(entry, group, disk) : 0;
      long floor = entry.index() <= append.commit() ? committedFloor : disk.lastBytes();
      if (bytes > 0 && room - taken - bytes < floor) {
        break;
      }
      taken += bytes;
      count++;
    }
    if (taken > 0) {
      unflushed.add(group, entries.get(count - 1).index(), taken);
    }
    if (taken > 0 || count == entries.size()) {
      waiting.remove(group);
    } else {
      waitForRoom(leader, group);
    }
    if (count == entries.size()) {
      return append;
    }
    hasRefused = true;
    return count == 0 ? null : append.withEntries(entries.subList(0, count));
  }

  /// An entry takes space in the log and again in the engine.
  private static long bytesOf(Entry entry, Group group, DiskRoom disk) {
    return 2L * entry.sizeBytes() + (group.isSlowToApply(entry) ? disk.stepBytes() : 0);
  }

  private void waitForRoom(NodeId leader, Group group) {
    long since = waiting.computeIfAbsent(group, _ -> loop.ticks());
    if (loop.ticks() - since >= (long) PATIENCE * loop.settings().electionTicks()) {
      waiting.remove(group);
      loop.frames().addStateRequest(leader, group.range(), group.replicaId());
    }
  }

  /// Whether entries were refused since the last call, and a flush would make room for some.
  boolean takeWishForFlush() {
    boolean wishes =
        hasRefused && unflushed.appliedBytes() > loop.room().availableBytes() / FLUSH_PART;
    hasRefused = false;
    return wishes;
  }

  void flushed(Map<Group, Long> durable) {
    unflushed.flushed(durable, loop.measurements());
  }

  void forget(Group group) {
    unflushed.forget(group);
    waiting.remove(group);
  }
}
