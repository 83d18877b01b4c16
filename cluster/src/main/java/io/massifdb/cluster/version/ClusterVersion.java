package io.massifdb.cluster.version;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster's active format version: the newest that nodes may use with each other. It is stored
/// in the system range and never falls. Each node publishes the versions that it speaks, and the
/// active version can rise once all members speak a newer one.
///
/// It rises only when the operator [finalizes][#finalizeUpgrade] the upgrade, since the previous
/// release can take over until then. A node marks its directory before it counts a version as
/// active, and the transport tells that version ahead of every later message. So the previous
/// release refuses each directory that may hold something new.
///
/// The oldest version that a node speaks is active from its start, because it opens an older
/// directory only when its cluster migrates. It then raises the stored version to that one.
///
/// A node may learn of a raise some seconds late. So it must understand every version that it
/// speaks at any time, and ask [#isActive] only before it sends or proposes something new.
/// Thread-safe.
public final class ClusterVersion {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /// The members that constrain the active version. Both methods may block.
  public interface Members {
    /// All nodes that ever got a number, running or not.
    List<NodeId> all();

    /// Whether the node is retired, or decommissioned and without replicas.
    boolean hasLeft(NodeId node);
  }

  private final NodeId self;
  private final VersionRange spoken;
  private final MetaEntries entries;
  private final Members members;
  private final Consumer<String> unfit;
  private final AtomicInteger active;
  private volatile Map<NodeId, VersionRange> published;
  private volatile boolean closed;
  private volatile @Nullable PeriodicTask refreshes;
  private final ReentrantLock marking = new ReentrantLock();
  private final AtomicBoolean toldOfPending = new AtomicBoolean();
  private volatile Supplier<byte @Nullable []> reader;
  private volatile @Nullable StoreFormat directory;
  private volatile boolean finalizesItself;
  private volatile boolean pending;

  /// The stored version that this node has raised without an operator; 0 if it has not.
  private volatile int raisedFrom;

  private volatile IntFunction<List<String>> leftovers = _ -> List.of();
  private volatile Runnable afterFinalizing = () -> {};

  /// @param unfit receives the reason if this node does not support the active version
  public ClusterVersion(
      NodeId self,
      VersionRange spoken,
      MetaEntries entries,
      Members members,
      Consumer<String> unfit) {
    this.self = self;
    this.spoken = spoken;
    this.entries = entries;
    this.members = members;
    this.unfit = unfit;
    this.active = new AtomicInteger(spoken.oldest());
    this.published = Map.of(self, spoken);
    this.reader = () -> entries.get(Keys.ACTIVE_VERSION);
  }

  /// Sets the request that reads the active version, so that it can fetch other entries too.
  public void readThrough(Supplier<byte @Nullable []> request) {
    reader = request;
  }

  /// Marks the node's directory as the active version rises. Before [#start].
  public void keepIn(StoreFormat format) throws IOException {
    active.accumulateAndGet(format.check(), Math::max);
    directory = format;
  }

  /// @param finder names the stored objects that an upgrade from the given version concerns
  public void findLeftoversWith(IntFunction<List<String>> finder) {
    leftovers = finder;
  }

  /// Names the stored objects that the operator must look at, each with its repair. It is empty
  /// unless an upgrade awaits finalizing, or this run of the node finalizes one by itself.
  public List<String> leftovers() {
    int from = raisedFrom > 0 ? raisedFrom : active();
    return from < spoken.newest() ? leftovers.apply(from) : List.of();
  }

  /// @param work runs on this node each time that an operator has finalized through it
  public void afterFinalizing(Runnable work) {
    afterFinalizing = work;
  }

  /// For a cluster that has no operator.
  public void finalizeByItself() {
    finalizesItself = true;
  }

  /// Whether the node speaks a newer version than the active one, and the operator must act.
  public boolean awaitsFinalizing() {
    return pending && !isActive(spoken.newest());
  }

  /// Permanently activates this build's newest version. Blocks.
  ///
  /// @throws SqlException 55000 while a member, running or not, was last started with an older
  ///   build
  public void finalizeUpgrade() {
    finalizeUpgrade(spoken.newest());
  }

  /// As [#finalizeUpgrade()], but only up to a version that this node speaks.
  public void finalizeUpgrade(int target) {
    while (!confirmActive(target)) {
      if (closed) {
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      }
      byte[] stored = entries.get(Keys.ACTIVE_VERSION);
      List<String> older = olderMembers(readPublished(), target);
      if (!older.isEmpty()) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "the upgrade to format version %d cannot be finalized: %s"
                .formatted(target, String.join(", ", older)),
            null,
            "Start each of these nodes with this build, or decommission it.");
      }
      if (decode(stored) < target) {
        var _ = entries.compareAndSet(Keys.ACTIVE_VERSION, stored, encode(target));
      }
    }
    afterFinalizing.run();
  }

  private List<String> olderMembers(Map<NodeId, VersionRange> ranges, int target) {
    List<String> older = new ArrayList<>();
    for (NodeId member : members.all()) {
      VersionRange range = ranges.get(member);
      if ((range == null || range.newest() < target) && !members.hasLeft(member)) {
        older.add(
            "node "
                + member.value()
                + (range == null ? " has not said what it speaks" : " speaks " + range));
      }
    }
    return older;
  }

  /// Records that the version is active, according to the system range or a member. May block once
  /// on a disk write.
  public void learn(int version) {
    if (isActive(version) || !spoken.contains(version)) {
      return;
    }
    marking.lock();
    try {
      StoreFormat format = directory;
      if (format != null) {
        format.mark(version);
      }
      if (active.getAndAccumulate(version, Math::max) < version) {
        LOG.info("format version {} is active", version);
      }
    } catch (IOException e) {
      LOG.warn("the data directory cannot be marked with format version {}", version, e);
      throw new UncheckedIOException(e);
    } finally {
      marking.unlock();
    }
  }

  /// Whether this node may store or send the feature; one volatile read.
  public boolean isActive(FormatFeature feature) {
    return isActive(feature.version());
  }

  boolean isActive(int version) {
    return active.get() >= version;
  }

  /// Like [#isActive], but re-reads the version, blocking, before it returns false.
  public boolean confirmActive(FormatFeature feature) {
    return confirmActive(feature.version());
  }

  boolean confirmActive(int version) {
    if (!isActive(version)) {
      var _ = refresh();
    }
    return isActive(version);
  }

  /// Refuses a statement unless the feature is active. Re-reads the version first, which blocks.
  ///
  /// @param request the statement's name, such as `BACKUP`
  /// @throws SqlException 55000
  public void require(FormatFeature feature, String request) {
    if (!confirmActive(feature)) {
      throw SqlException.notFinalized(request)
          .withDetail(
              "It needs format version %d, and the cluster's active version is %d."
                  .formatted(feature.version(), active()));
    }
  }

  /// Only for a cluster being initialised, which has no older data or nodes.
  public void activateNewest() {
    if (entries.compareAndSet(Keys.ACTIVE_VERSION, null, encode(spoken.newest()))) {
      learn(spoken.newest());
    }
  }

  /// Returns the version last read, and at least the oldest that this node supports.
  public int active() {
    return active.get();
  }

  /// Returns the versions that each node supports, as last read. Nodes of version 1 publish none.
  public Map<NodeId, VersionRange> published() {
    return published;
  }

  public void start(Scheduler scheduler, Clock clock) {
    AtomicBoolean complete = new AtomicBoolean();
    PeriodicTask task =
        new PeriodicTask(
            "cluster-version",
            clock,
            () -> complete.get() ? INTERVAL : RETRY,
            () -> complete.set(refresh()),
            e -> LOG.debug("the active version was not read", e));
    refreshes = task;
    if (!closed) {
      task.retryAfter(RETRY).wake();
      task.start(scheduler);
    }
  }

  public void close() {
    closed = true;
    PeriodicTask started = refreshes;
    if (started != null) {
      started.close();
    }
  }

  /// Publishes, reads and raises. Returns false while the first raise waits for members.
  public boolean refresh() {
    Map<NodeId, VersionRange> ranges = readPublished();
    if (!spoken.equals(ranges.put(self, spoken))) {
      entries.put(
          Keys.append(Keys.NODE_VERSIONS, encode(self.value())),
          ByteBuffer.allocate(8).putInt(spoken.oldest()).putInt(spoken.newest()).array());
    }
    published = Map.copyOf(ranges);
    byte[] stored = reader.get();
    int version = decode(stored);
    // Without an entry the cluster is new, or of version 1.
    int limit = finalizesItself || stored == null ? spoken.newest() : active();
    if (version < limit) {
      int common = Math.min(limit, newestInCommon(ranges));
      if (stored == null && common < spoken.oldest()) {
        return false;
      }
      // A member that was last started with an earlier release does not hold a migration up.
      int raised = Math.max(common, spoken.oldest());
      if (raised > version) {
        if (finalizesItself && stored != null) {
          raisedFrom = version;
        }
        if (!entries.compareAndSet(Keys.ACTIVE_VERSION, stored, encode(raised))) {
          return false;
        }
        LOG.info("the active format version of the cluster is {}", raised);
        version = raised;
      }
    }
    if (spoken.contains(version)) {
      learn(version);
      notePending(limit < spoken.newest());
    } else {
      close();
      unfit.accept(
          "the active format version of the cluster is %d, and this node speaks %s"
              .formatted(version, spoken));
    }
    return true;
  }

  private void notePending(boolean needsOperator) {
    pending = needsOperator;
    if (awaitsFinalizing() && !toldOfPending.getAndSet(true)) {
      LOG.warn(
          "the upgrade to format version {} is not finalized: its features are off, and the"
              + " previous release can still take over. When all nodes run this build, run: massif"
              + " node finalize",
          spoken.newest());
    }
  }

  private int newestInCommon(Map<NodeId, VersionRange> ranges) {
    int common = spoken.newest();
    for (NodeId member : members.all()) {
      int newest = ranges.getOrDefault(member, VersionRange.FIRST_RELEASE).newest();
      if (newest < common && !members.hasLeft(member)) {
        common = newest;
      }
    }
    return common;
  }

  private Map<NodeId, VersionRange> readPublished() {
    Map<NodeId, VersionRange> ranges = new TreeMap<>();
    for (KeyValue pair : entries.scan(Keys.NODE_VERSIONS)) {
      byte[] value = pair.value();
      if (value != null) {
        Key key = pair.key();
        ByteBuffer range = ByteBuffer.wrap(value);
        ranges.put(
            new NodeId(ByteBuffer.wrap(key.bytes()).getInt(Keys.NODE_VERSIONS.length())),
            new VersionRange(range.getInt(), range.getInt()));
      }
    }
    return ranges;
  }

  private static int decode(byte @Nullable [] stored) {
    return stored == null ? 1 : ByteBuffer.wrap(stored).getInt();
  }

  private static byte[] encode(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }
}
