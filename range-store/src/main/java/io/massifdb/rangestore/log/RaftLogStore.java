package io.massifdb.rangestore.log;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.raft.Entry;
import io.massifdb.raft.HardState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The log of all Raft groups of a store.
///
/// Any thread may queue writes. One writer thread takes all that are queued, writes them as one
/// batch, syncs once, updates the groups' indexes, and runs the callbacks in order. The next batch
/// gathers during the sync, so a slower disk gets larger batches.
///
/// Segments are preallocated. Each starts with the state of all groups, so old segments can be
/// deleted in order once none of their entries is live. The few live entries of a lagging group are
/// copied forward. The location of every entry, and the latest entries, are kept in memory.
///
/// A failed write or sync is fatal: its callbacks and all later ones never run, and the failure
/// callback runs once. [LogRecovery] explains how a torn write is told from corruption.
public final class RaftLogStore implements AutoCloseable {
  /// Receives a fatal error of the log.
  @FunctionalInterface
  public interface Failure {
    void failed(String message, Throwable cause);
  }

  private static final Runnable NO_CALLBACK = new NoCallback();

  private final ReentrantLock lock = new ReentrantLock();
  private final WriteQueue queue = new WriteQueue();
  private final Steps steps = new Steps();
  private final Disk disk;
  private final LogSettings settings;
  private final Failure failure;
  private final LogWriter writer;
  private final Map<Long, GroupLog> groups = new TreeMap<>();
  private final Map<Long, Long> destroyed = new TreeMap<>();

  /// Ranges whose replica is being destroyed. Its remaining writes are dropped, because they would
  /// follow its Destroy record and could end up in its successor's log.
  private final Set<Long> ending = new HashSet<>();

  /// Guards `ending` and the order of queued writes. It is never held while the disk is read.
  private final ReentrantLock order = new ReentrantLock();

  private final Deque<Slot> cache = new ArrayDeque<>();
  private final Scheduler.Task task;
  private volatile Runnable afterEachSync = NO_CALLBACK;
  private long cachedBytes;

  private RaftLogStore(
      Disk disk,
      String directory,
      LogSettings settings,
      Scheduler scheduler,
      Failure failure,
      LogRecovery found)
      throws IOException {
    this.disk = disk;
    this.settings = settings;
    this.failure = failure;
    this.writer = new LogWriter(disk, directory, settings, found.segments, found.lastBatch);
    destroyed.putAll(found.destroyed);
    found.groups.forEach((range, group) -> groups.put(range, restore(range, group)));
    writer.sealRecoveredSegment(found.sealed);
    writer.roll(checkpoint());
    this.task = scheduler.spawnLoop("raft-log", scheduler.vital(this::run));
  }

  /// Recovers the log and starts the writer. Throws [LogCorruption] if the log is damaged.
  public static RaftLogStore open(
      Disk disk, String directory, LogSettings settings, Scheduler scheduler, Failure failure)
      throws IOException {
    disk.createDirectories(directory);
    LogRecovery found = new LogRecovery(disk, directory, settings.cacheBytes());
    found.run();
    for (String name : found.unsynced) {
      disk.delete(name);
    }
    return new RaftLogStore(disk, directory, settings, scheduler, failure, found);
  }

  /// Runs on the writer's thread, after the callbacks of each sync.
  public void afterEachSync(Runnable action) {
    afterEachSync = action;
  }

  private GroupLog restore(long range, LogRecovery.FoundGroup found) {
    GroupLog group =
        new GroupLog(
            this,
            new LogRecord.Group(
                range,
                found.replicaId,
                found.baseIndex,
                found.baseTerm,
                found.state,
                found.installIndex,
                found.installTerm));
    for (FoundEntry entry : found.entries.all()) {
      Slot slot = new Slot(group, entry);
      group.append(slot);
      if (slot.cached != null) {
        cache(slot);
      }
    }
    return group;
  }

  public Optional<GroupLog> group(RangeId range) {
    return locked(() -> Optional.ofNullable(groups.get(range.value())));
  }

  public List<GroupLog> groups() {
    return locked(() -> List.copyOf(groups.values()));
  }

  /// The highest replica id that was destroyed in this store, 0 if none.
  public long destroyedReplica(RangeId range) {
    return locked(() -> destroyed.getOrDefault(range.value(), 0L));
  }

  /// Creates the log of a new replica whose state machine is at the given index. It becomes durable
  /// with the group's next write.
  public GroupLog create(RangeId range, long replicaId, long baseIndex, long baseTerm) {
    HardState state = new HardState(baseTerm, 0, baseIndex);
    LogRecord.Group record =
        new LogRecord.Group(range.value(), replicaId, baseIndex, baseTerm, state, 0, 0);
    GroupLog group = new GroupLog(this, record);
    lock.lock();
    try {
      if (replicaId <= destroyed.getOrDefault(range.value(), 0L)) {
        throw new AssertionError(range + " replica " + replicaId + " was destroyed here");
      }
      if (groups.putIfAbsent(range.value(), group) != null) {
        throw new AssertionError(range + " has a log already");
      }
    } finally {
      lock.unlock();
    }
    order.lock();
    try {
      ending.remove(range.value());
      queue.add(new LogWrite(List.of(record), false, NO_CALLBACK));
    } finally {
      order.unlock();
    }
    return group;
  }

  /// One group's hard state and entries. The entries replace everything from the first one's index
  /// on.
  ///
  /// @param urgent false if no caller waits; the append then becomes durable with a later write
  public record Append(
      RangeId range,
      @Nullable HardState state,
      List<Entry> entries,
      boolean urgent,
      Runnable onDurable) {}

  /// Stores the appends of several groups, in one batch if they fit. An append of a replica that is
  /// being destroyed is dropped without its callback, because its acknowledgement could count
  /// towards a quorum.
  public void append(List<Append> appends) {
    List<LogWrite> writes = new ArrayList<>(appends.size());
    for (Append append : appends) {
      long range = append.range().value();
      List<LogRecord> records = new ArrayList<>(append.entries().size() + 1);
      // A crash may keep just the start of an unsynced write, so a commit index must follow the
      // entries that it covers.
      for (Entry entry : append.entries()) {
        records.add(new LogRecord.Append(range, entry));
      }
      if (append.state() != null) {
        records.add(new LogRecord.Hard(range, append.state()));
      }
      writes.add(new LogWrite(records, append.urgent(), append.onDurable()));
    }
    order.lock();
    try {
      for (int i = ending.isEmpty() ? -1 : appends.size() - 1; i >= 0; i--) {
        if (ending.contains(appends.get(i).range().value())) {
          writes.remove(i);
        }
      }
      queue.add(writes);
    } finally {
      order.unlock();
    }
  }

  /// Queues a write. If the replica is being destroyed, only the callback runs.
  private void submit(RangeId range, LogWrite write) {
    order.lock();
    try {
      queue.add(
          ending.contains(range.value())
              ? new LogWrite(List.of(), write.urgent(), write.onDurable())
              : write);
    } finally {
      order.unlock();
    }
  }

  /// Marks the entries up to the index as unneeded. Their effects must be durable in the engine.
  /// The mark is written with the next urgent write. After the callback, the Raft loop drops the
  /// entries with [#finishTruncation].
  public void truncate(RangeId range, long index, long term, Runnable onDurable) {
    LogRecord record = new LogRecord.Truncate(range.value(), index, term);
    submit(range, new LogWrite(List.of(record), false, onDurable));
  }

  /// Drops what a durable mark of [#truncate] covers.
  public void finishTruncation(RangeId range) {
    lock.lock();
    try {
      GroupLog group = groups.get(range.value());
      if (group != null) {
        group.truncate();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Records the start of a snapshot installation. It must be durable before the snapshot changes
  /// the engine.
  public void beginInstall(RangeId range, long index, long term, Runnable onDurable) {
    LogRecord record = new LogRecord.BeginInstall(range.value(), index, term);
    submit(range, new LogWrite(List.of(record), true, onDurable));
  }

  /// Replaces the log with a snapshot that is already durable in the engine.
  public void reset(
      RangeId range, @Nullable HardState state, long index, long term, Runnable onDurable) {
    List<LogRecord> records = new ArrayList<>();
    records.add(new LogRecord.Reset(range.value(), index, term));
    if (state != null) {
      records.add(new LogRecord.Hard(range.value(), state));
    }
    submit(range, new LogWrite(records, true, onDurable));
  }

  /// Permanently removes a replica's log.
  public void destroy(RangeId range, long replicaId, Runnable onDurable) {
    LogRecord record = new LogRecord.Destroy(range.value(), replicaId);
    boolean present = group(range).filter(group -> group.replicaId() <= replicaId).isPresent();
    order.lock();
    try {
      if (present) {
        ending.add(range.value());
      }
      queue.add(new LogWrite(List.of(record), true, onDurable));
    } finally {
      order.unlock();
    }
  }

  /// The writer's steps: one for each sync.
  public Steps steps() {
    return steps;
  }

  public long bytes() {
    return locked(writer::bytes);
  }

  private void run() {
    try {
      for (List<LogWrite> writes = queue.take(); !writes.isEmpty(); writes = queue.take()) {
        write(writes);
      }
      writer.close();
    } catch (IOException | RuntimeException | Error e) {
      queue.close();
      failure.failed("writing the Raft log failed: " + e.getMessage(), e);
    }
  }

  private void write(List<LogWrite> writes) throws IOException {
    for (int from = 0; from < writes.size(); ) {
      int to = from;
      int bytes = 0;
      while (to < writes.size() && (to == from || bytes < settings.gatherBytes())) {
        for (LogRecord record : writes.get(to).records()) {
          bytes += LogRecordCodec.sizeBytes(record);
        }
        to++;
      }
      steps.begin();
      gather(writes.subList(from, to), bytes);
      steps.end();
      from = to;
    }
  }

  private void gather(List<LogWrite> writes, int bytes) throws IOException {
    if (writer.isFull(bytes)) {
      writer.seal();
      writer.roll(locked(this::checkpoint));
    }
    List<LogRecord> records = new ArrayList<>();
    List<Slot> moved = stragglers();
    List<Entry> live = new EntryReader(disk, moved).read();
    for (int i = 0; i < live.size(); i++) {
      records.add(new LogRecord.Rewrite(moved.get(i).group.range().value(), live.get(i)));
    }
    for (LogWrite write : writes) {
      records.addAll(write.records());
    }
    int[] offsets = writer.write(records);
    publish(records, offsets, moved);
    for (LogWrite write : writes) {
      write.onDurable().run();
    }
    afterEachSync.run();
    for (Segment dead : locked(writer::takeDead)) {
      writer.discard(dead);
    }
  }

  /// The live entries of the oldest segment when there are too many segments and it holds few.
  private List<Slot> stragglers() {
    return locked(() -> {
      Segment oldest = writer.segmentToCopyForward();
      List<Slot> found = new ArrayList<>();
      if (oldest != null) {
        for (GroupLog group : groups.values()) {
          for (Slot slot : group.slotsIn(oldest)) {
            found.add(slot);
          }
        }
      }
      return found;
    });
  }

  private void publish(List<LogRecord> records, int[] offsets, List<Slot> moved) {
    lock.lock();
    try {
      Segment segment = writer.active();
      for (int i = 0; i < moved.size(); i++) {
        move(moved.get(i), segment, offsets[i]);
      }
      for (int i = moved.size(); i < records.size(); i++) {
        publish(records.get(i), segment, offsets[i]);
      }
      evict();
    } finally {
      lock.unlock();
    }
  }

  private void move(Slot slot, Segment segment, int offset) {
    if (slot.group.isLive(slot)) {
      slot.segment.liveBytes -= slot.sizeBytes;
      segment.liveBytes += slot.sizeBytes;
      slot.segment = segment;
      slot.offset = offset;
    }
  }

  private void publish(LogRecord record, Segment segment, int offset) {
    if (record instanceof LogRecord.Destroy destroy) {
      publish(destroy);
      return;
    }
    GroupLog group = groups.get(record.range());
    if (group == null) {
      return; // destroyed since
    }
    switch (record) {
      case LogRecord.Append append -> {
        Slot slot =
            new Slot(group, append.entry(), segment, offset, LogRecordCodec.sizeBytes(record));
        group.append(slot);
        cache(slot);
      }
      case LogRecord.Hard hard -> group.hardState(hard.state());
      case LogRecord.Truncate truncate -> group.mark(truncate.index(), truncate.term());
      case LogRecord.Reset reset -> group.reset(reset.index(), reset.term());
      case LogRecord.BeginInstall begin -> group.beginInstall(begin.index(), begin.term());
      case LogRecord.Group _ -> {}
      case LogRecord.Destroy _, LogRecord.BatchStart _, LogRecord.Seal _, LogRecord.Rewrite _ ->
          throw new AssertionError("not for submitting: " + record);
    }
  }

  /// Keeps the log of a successor replica, which may already exist.
  private void publish(LogRecord.Destroy destroy) {
    GroupLog group = groups.get(destroy.range());
    if (group != null && group.replicaId() <= destroy.replicaId()) {
      group.clear();
      groups.remove(destroy.range());
    }
    destroyed.merge(destroy.range(), destroy.replicaId(), Math::max);
  }

  private void cache(Slot slot) {
    cache.addLast(slot);
    cachedBytes += slot.sizeBytes;
  }

  private void evict() {
    while (cachedBytes > settings.cacheBytes()) {
      Slot oldest = cache.removeFirst();
      cachedBytes -= oldest.sizeBytes;
      oldest.cached = null;
    }
  }

  private List<LogRecord> checkpoint() {
    List<LogRecord> states = new ArrayList<>();
    destroyed.forEach((range, replica) -> states.add(new LogRecord.Destroy(range, replica)));
    groups.values().forEach(group -> states.add(group.state()));
    return states;
  }

  List<Entry> read(GroupLog group, long low, long high, long bytesMax) {
    lock.lock();
    try {
      // A file may be deleted as soon as the lock is free, so uncached entries are read under it.
      return new EntryReader(disk, group.slots(low, high, bytesMax)).read();
    } catch (IOException e) {
      throw new UncheckedIOException("reading the Raft log failed: " + e.getMessage(), e);
    } finally {
      lock.unlock();
    }
  }

  <T> T locked(Supplier<T> read) {
    lock.lock();
    try {
      return read.get();
    } finally {
      lock.unlock();
    }
  }

  /// Writes everything that is queued, then stops the writer.
  @Override
  public void close() {
    queue.close();
    try {
      task.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private record NoCallback() implements Runnable {
    @Override
    public void run() {}
  }
}
