package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.deadspans.DeadSpanCache;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.encoding.LocalKeys;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Tracks a range's history threshold, and how much its dead versions cost readers.
///
/// A reader at or above the threshold needs nothing from the family HISTORY, and no version there
/// is newer than the threshold. The threshold is replicated: each command that moves versions
/// stores it at [LocalKeys#historyThreshold]. In memory it rises before the engine holds the
/// command, so a reader must read it after opening its iterator on DATA.
///
/// Written by the applier, read by all threads.
public final class RangeHistory {
  /// The iterator steps over a deletion and the version beneath it.
  private static final int STEPS_PER_DELETION = 2;

  private final RangeId range;
  private final ByteBuffer key;
  private final @Nullable DeadSpanCache deadSpans;
  private final AtomicLong deadSteps = new AtomicLong();
  private final AtomicLong tombstones = new AtomicLong();
  private final TombstoneStretches stretches = new TombstoneStretches();
  private volatile Timestamp threshold = Timestamp.ZERO;
  private volatile boolean mayHaveUnflushedMove;

  public RangeHistory(RangeId range, @Nullable DeadSpanCache deadSpans) {
    this.range = range;
    this.key = ByteBuffer.wrap(LocalKeys.historyThreshold(range).bytes());
    this.deadSpans = deadSpans;
  }

  /// For a reader without latches. It must not use dead spans, which lag behind the engine.
  public static RangeHistory storedIn(EngineReader snapshot, RangeId range) {
    RangeHistory history = new RangeHistory(range, null);
    history.load(snapshot);
    return history;
  }

  /// For a reader that does not know its range: it always looks at both families.
  public static RangeHistory unknown() {
    RangeHistory history = new RangeHistory(RangeId.SYSTEM, null);
    history.threshold = Timestamp.MAX;
    return history;
  }

  /// For a reader that needs nothing from the family HISTORY.
  public static RangeHistory none() {
    return new RangeHistory(RangeId.SYSTEM, null);
  }

  /// ZERO when nothing was ever moved.
  public Timestamp threshold() {
    return threshold;
  }

  /// Reads the threshold at start and after a snapshot.
  public void load(EngineReader engine) {
    threshold = read(engine, range);
    // The range may come from a split of one that has just moved versions.
    mayHaveUnflushedMove = threshold.isAfter(Timestamp.ZERO);
  }

  /// Updates this object for a command's writes, before the engine holds them.
  public void follow(WriteBatch writes) {
    stretches.follow(writes);
    writes.forEachEntry((family, entry, value) -> {
      if (family == Family.DATA && value == null) {
        tombstones.incrementAndGet();
      } else if (family == Family.DATA && value != null && Version.isDeletion(value)) {
        deadSteps.addAndGet(STEPS_PER_DELETION);
      } else if (family == Family.META && value != null && entry.equals(key)) {
        threshold = new Timestamp(value.getLong());
        mayHaveUnflushedMove = true;
      }
    });
  }

  /// Notes a range deletion among rows that are still in use, whose files cannot simply be dropped.
  public void followRangeDeletion(Family family, byte[] from, byte[] to) {
    stretches.followRangeDeletion(family, from, to);
  }

  /// Adds to the batch the threshold that allows moving the versions at or below `horizon`.
  public void raise(Timestamp horizon, WriteBatch into) {
    write(range, Timestamp.max(threshold, horizon), into);
  }

  /// The right side of a split inherits the threshold.
  public void split(RangeId right, WriteBatch into) {
    write(right, threshold, into);
  }

  /// After a merge the higher threshold holds for both sides.
  public void absorb(RangeId right, EngineReader engine, WriteBatch into) {
    threshold = Timestamp.max(threshold, read(engine, right));
    mayHaveUnflushedMove = threshold.isAfter(Timestamp.ZERO);
    write(range, threshold, into);
    into.delete(Family.META, LocalKeys.historyThreshold(right).bytes());
  }

  /// The steps that scans took over dead versions in DATA, or will take over new deletions.
  public long deadSteps() {
    return deadSteps.get();
  }

  /// `steps` is negative after dead versions were moved.
  public void addDeadSteps(long steps) {
    deadSteps.addAndGet(steps);
  }

  /// How many versions were removed from DATA since the last call.
  public long takeTombstones() {
    return tombstones.getAndSet(0);
  }

  public TombstoneStretches stretches() {
    return stretches;
  }

  /// Makes earlier moves durable. Call it before a file is ingested: the file survives a crash that
  /// loses them, and a `VersionMove` that is applied again must not find its versions.
  public void flushMoves(Engine engine) {
    if (mayHaveUnflushedMove) {
      engine.flush();
      mayHaveUnflushedMove = false;
    }
  }

  @Nullable DeadSpanCache deadSpans() {
    return deadSpans;
  }

  private static Timestamp read(EngineReader engine, RangeId range) {
    byte[] stored = engine.get(Family.META, LocalKeys.historyThreshold(range).bytes());
    return stored == null ? Timestamp.ZERO : new ByteSource(stored).timestamp();
  }

  private static void write(RangeId range, Timestamp threshold, WriteBatch into) {
    if (threshold.isAfter(Timestamp.ZERO)) {
      byte[] value = new ByteSink(Long.BYTES).i64(threshold.value()).toBytes();
      into.put(Family.META, LocalKeys.historyThreshold(range).bytes(), value);
    }
  }
}
