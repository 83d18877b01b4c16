package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks ranges one at a time in key order, spread evenly over the interval, on the system range's
/// leaseholder. The system range stores the position, so that a pass survives restarts. It also
/// stores the ranges that have diverged, about which every node warns.
final class CheckRounds {
  /// The wall time of the last check (8), and the key from which the next range is taken.
  private static final Key POSITION = Key.of(0x01, 0x98);

  /// Followed by a range id (8), marks a range whose replicas differ.
  private static final Key DIVERGED = Key.of(0x01, 0x99);

  private static final Duration STEP_MAX = Duration.ofSeconds(1);
  private static final Duration READ_FINDINGS = Duration.ofSeconds(5);
  private static final Duration RECHECK = Duration.ofMinutes(10);

  private final RepairParts node;
  private final MetaEntries entries;
  private final RangeCheck check;
  private final Map<String, Long> outcomes = new ConcurrentSkipListMap<>();
  private volatile List<Long> diverged = List.of();

  // Confined to the thread that calls step.
  private int ranges;
  private long readNanos;
  private long recheckedNanos;

  CheckRounds(RepairParts node) {
    this.node = node;
    this.entries = new MetaEntries(node.sender());
    this.check = new RangeCheck(node);
    this.readNanos = node.clock().monotonicNanos();
    this.recheckedNanos = readNanos;
    Stream.of(CheckOutcome.values()).forEach(outcome -> outcomes.put(outcome.label(), 0L));
  }

  /// Counts the outcomes of the checks that this node ran.
  Map<String, Long> outcomes() {
    return outcomes;
  }

  long differences() {
    return check.differences();
  }

  List<Long> diverged() {
    return diverged;
  }

  Duration pause() {
    Duration part = node.settings().get(RepairSettings.CHECK_INTERVAL).dividedBy(10);
    return part.isZero() || part.compareTo(STEP_MAX) > 0 ? STEP_MAX : part;
  }

  void step() throws InterruptedException {
    long now = node.clock().monotonicNanos();
    if (now - readNanos >= READ_FINDINGS.toNanos()) {
      readNanos = now;
      readFindings();
    }
    Duration interval = node.settings().get(RepairSettings.CHECK_INTERVAL);
    if (interval.isZero() || !node.leadsSystemRange()) {
      ranges = 0;
      return;
    }
    if (!diverged.isEmpty() && now - recheckedNanos >= RECHECK.toNanos()) {
      recheckedNanos = now;
      recheck();
    }
    checkNextIfDue(interval);
  }

  private void checkNextIfDue(Duration interval) throws InterruptedException {
    byte[] position = entries.get(POSITION);
    long nowMillis = node.clock().wallMillis();
    if (position == null) {
      var _ = entries.compareAndSet(POSITION, null, position(nowMillis, Key.MIN));
      return;
    }
    if (ranges == 0) {
      ranges = Math.max(1, node.status().get().ranges().size());
    }
    long sinceMillis = nowMillis - ByteBuffer.wrap(position).getLong();
    if (Math.abs(sinceMillis) < interval.toMillis() / ranges) {
      return;
    }
    List<RangeReport> all = node.status().get().ranges();
    ranges = all.size();
    Key from = new Key(Arrays.copyOfRange(position, Long.BYTES, position.length));
    RangeReport next =
        all.stream()
            .filter(range -> range.start().compareTo(from) >= 0)
            .findFirst()
            .or(() -> all.stream().findFirst())
            .orElse(null);
    if (next != null
        && entries.compareAndSetOnce(
            POSITION, position, position(nowMillis, next.start().next()))) {
      var _ = check(next, null);
    }
  }

  private static byte[] position(long millis, Key from) {
    return ByteBuffer.allocate(Long.BYTES + from.length())
        .putLong(millis)
        .put(from.bytes())
        .array();
  }

  private void recheck() throws InterruptedException {
    StatusReport status = node.status().get();
    for (long id : diverged) {
      RangeReport range = find(status, id);
      if (range != null) {
        var _ = check(range, null);
      } else if (status.unreachable().isEmpty()) {
        note(id, false); // it was merged; the pass will check the merged range
      }
    }
  }

  static @Nullable RangeReport find(StatusReport status, long id) {
    return status.ranges().stream().filter(range -> range.id() == id).findFirst().orElse(null);
  }

  /// From any thread; blocks.
  RangeCheck.Result check(RangeReport range, @Nullable NodeId trusted) throws InterruptedException {
    RangeCheck.Result result = check.run(range, trusted);
    outcomes.merge(result.outcome().label(), 1L, Long::sum);
    if (result.outcome() != CheckOutcome.INCOMPLETE) {
      note(range.id(), result.outcome() == CheckOutcome.DIVERGED);
    }
    return result;
  }

  private void note(long range, boolean differs) {
    Key key = Keys.append(DIVERGED, ByteBuffer.allocate(Long.BYTES).putLong(range).array());
    byte[] noted = entries.get(key);
    if (differs && noted == null) {
      entries.put(key, new byte[] {1});
      readFindings();
    } else if (!differs && noted != null) {
      var _ = entries.compareAndRemove(key, noted);
      readFindings();
    }
  }

  private void readFindings() {
    diverged =
        entries.scan(DIVERGED).stream()
            .map(entry -> ByteBuffer.wrap(entry.key().bytes()).getLong(DIVERGED.length()))
            .toList();
  }
}
