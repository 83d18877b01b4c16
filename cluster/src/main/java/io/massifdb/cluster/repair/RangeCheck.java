package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.check.Checksum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the replicas of a range from any node, and replaces a minority that differs. A
/// difference counts only when a second comparison, at a later index, divides the nodes alike.
///
/// The minority leaves the range, which destroys its replicas, and is then added again under new
/// replica ids. So no spare node is needed, and a leaseholder among it hands over first, as in
/// every change of voters. Thread-safe.
final class RangeCheck {
  private static final Logger LOG = LoggerFactory.getLogger(RangeCheck.class);
  private static final Duration CALL = Duration.ofSeconds(3);
  private static final Duration CHANGE = Duration.ofMinutes(2);

  private final RepairParts node;
  private final RandomSource random;
  private final ReentrantLock markerLock = new ReentrantLock();
  private final AtomicLong differences = new AtomicLong();

  record Result(CheckOutcome outcome, String detail) {}

  RangeCheck(RepairParts node) {
    this.node = node;
    this.random = node.random().split("checks");
  }

  /// Counts first comparisons that found a difference, confirmed or not.
  long differences() {
    return differences.get();
  }

  /// Blocks.
  Result run(RangeReport range, @Nullable NodeId trusted) throws InterruptedException {
    Comparison first = compare(range);
    if (!first.differs()) {
      return new Result(
          first.isComplete() ? CheckOutcome.CONSISTENT : CheckOutcome.INCOMPLETE, first.describe());
    }
    RangeId id = new RangeId(range.id());
    differences.incrementAndGet();
    LOG.warn("replicas differ and are compared again: range={} checksums={}", id, first.describe());
    Comparison second = compare(range);
    if (!second.groups().equals(first.groups())) {
      return new Result(CheckOutcome.INCOMPLETE, "not confirmed: " + first.describe());
    }
    List<NodeId> right = second.right(trusted).orElse(null);
    if (right == null) {
      LOG.error(
          "replicas differ without a majority; all stay: range={} checksums={}",
          id,
          second.describe());
      return new Result(CheckOutcome.DIVERGED, "no majority: " + second.describe());
    }
    List<NodeId> wrong =
        second.checksums().keySet().stream().filter(it -> !right.contains(it)).toList();
    List<NodeId> rest = second.voters().stream().filter(it -> !wrong.contains(it)).toList();
    if (!change(range, second.voters(), rest)) {
      LOG.error("replicas that differ could not be removed yet: range={} nodes={}", id, wrong);
      return new Result(CheckOutcome.DIVERGED, wrong + " not removed yet: " + second.describe());
    }
    LOG.error(
        "replicas that differed were removed and are made anew: range={} nodes={}", id, wrong);
    // Should this fail, the allocator adds the missing voters.
    boolean back = change(range, rest, second.voters());
    return new Result(
        CheckOutcome.REPAIRED, wrong + (back ? " replaced: " : " removed: ") + second.describe());
  }

  private boolean change(RangeReport range, List<NodeId> present, List<NodeId> wanted) {
    Request change = new Request.Upkeep.ChangeVoters(range.start(), present, wanted);
    return node.sender().send(change, CHANGE) instanceof Answer.Done;
  }

  private Comparison compare(RangeReport range) throws InterruptedException {
    RangeId id = new RangeId(range.id());
    long marker = newMarker();
    long rate = node.settings().get(RepairSettings.CHECK_RATE);
    List<NodeId> voters = RepairParts.voters(range);
    Map<NodeId, CompletableFuture<byte[]>> calls = new TreeMap<>();
    voters.forEach(it -> calls.put(it, call(it, new RepairMessage.Prepare(id, marker, rate))));
    List<NodeId> prepared = new ArrayList<>();
    for (Map.Entry<NodeId, CompletableFuture<byte[]>> call : calls.entrySet()) {
      if (answer(call.getValue()) instanceof RepairMessage.Yes) {
        prepared.add(call.getKey());
      }
    }
    SortedMap<NodeId, Checksum> checksums = new TreeMap<>();
    if (mark(id, marker, prepared)) {
      for (NodeId voter : prepared) {
        RepairMessage answer;
        do {
          answer = answer(call(voter, new RepairMessage.Collect(marker)));
        } while (answer instanceof RepairMessage.Pending);
        if (answer instanceof RepairMessage.Computed(Checksum checksum)) {
          checksums.put(voter, checksum);
        }
      }
    }
    return new Comparison(voters, checksums);
  }

  /// Tries each voter, because only the leaseholder accepts the marker.
  private boolean mark(RangeId range, long marker, List<NodeId> voters)
      throws InterruptedException {
    for (NodeId voter : voters) {
      if (answer(call(voter, new RepairMessage.Mark(range, marker))) instanceof RepairMessage.Yes) {
        return true;
      }
    }
    return false;
  }

  private long newMarker() {
    markerLock.lock();
    try {
      return random.nextLong();
    } finally {
      markerLock.unlock();
    }
  }

  private CompletableFuture<byte[]> call(NodeId to, RepairMessage message) {
    return node.transport().call(to, Channel.REPAIR, message.encode(), CALL);
  }

  private RepairMessage answer(CompletableFuture<byte[]> call) throws InterruptedException {
    return node.clock().await(call, CALL.multipliedBy(2)) && !call.isCompletedExceptionally()
        ? RepairMessage.decode(call.join())
        : new RepairMessage.No();
  }
}
