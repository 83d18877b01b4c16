package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.SequenceRestart;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.MetaCounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Stores the position of each sequence as a [SequenceEntry] in the system range. A gateway caches
/// no values, so `setval` and the limits apply to all nodes at once. Sessions that wait for the
/// same sequence share one request, which the leaseholder mostly serves from memory (ADR 0048). Not
/// transactional, as in PostgreSQL. Thread-safe.
public final class SequenceStore {
  /// Values that a caller may not need are limited to this fraction of those that are left.
  private static final long SPECULATION_DIVISOR = 16;

  /// The leaseholder replicates a position so many values ahead, which a crash may skip.
  private static final long WINDOW_MAX = 256;

  /// A window is at most this fraction of the values that are left, so the last ones have none.
  private static final long WINDOW_DIVISOR = 1024;

  private static final long BLOCK_MAX = 1L << 40;
  private static final int QUEUES_MAX = 10_000;

  private final MetaEntries entries;
  private final Predicate<FormatFeature> isActive;
  private final Map<Long, Waiters> queues = new ConcurrentHashMap<>();

  /// The sessions of this node that wait for one sequence.
  private static final class Waiters {
    /// Fair, so that sessions that were already served leave before the next write begins.
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Queue<Demand> demands = new ConcurrentLinkedQueue<>();

    /// The entry as last seen: a guess that saves a read.
    private volatile byte @Nullable [] entry;
  }

  private static final class Demand {
    private final SequenceDescriptor sequence;
    private final long needed;
    private final long wanted;
    private @Nullable SequenceBlock granted;

    Demand(SequenceDescriptor sequence, long needed, long wanted) {
      this.sequence = sequence;
      this.needed = needed;
      this.wanted = wanted;
    }

    long count(long room) {
      return Math.clamp(
          Math.max(needed, Math.min(wanted, room / SPECULATION_DIVISOR)), 1, BLOCK_MAX);
    }
  }

  public SequenceStore(MetaEntries entries, Predicate<FormatFeature> isActive) {
    this.entries = entries;
    this.isActive = isActive;
  }

  /// Reserves at least one value: `needed` unless the limit comes first, and up to `wanted` while
  /// many are left.
  public SequenceBlock reserve(SequenceDescriptor sequence, long needed, long wanted) {
    Waiters waiters = waiters(sequence);
    Demand own = new Demand(sequence, needed, wanted);
    waiters.demands.add(own);
    waiters.lock.lock();
    try {
      while (own.granted == null) {
        serve(waiters, sequence);
      }
      return own.granted;
    } finally {
      waiters.demands.remove(own);
      waiters.lock.unlock();
    }
  }

  private Waiters waiters(SequenceDescriptor sequence) {
    if (queues.size() > QUEUES_MAX) {
      queues.clear(); // nothing else removes the queues of dropped sequences
    }
    return queues.computeIfAbsent(sequence.id(), _ -> new Waiters());
  }

  /// Makes one attempt to serve all waiters that have this definition of the sequence.
  private void serve(Waiters waiters, SequenceDescriptor sequence) {
    Key key = CatalogKeys.sequence(sequence.id());
    byte[] expected = waiters.entry;
    if (expected == null
        || !SequenceEntry.followsRestart(sequence, expected)
        || SequenceEntry.position(sequence, expected).room(sequence) == 0) {
      expected = settled(sequence); // a guess must not report that the sequence is exhausted
    }
    SequencePosition position = SequenceEntry.position(sequence, expected);
    long first = position.next(sequence);
    long room = new SequencePosition(first, true).room(sequence);
    List<Demand> demands = new ArrayList<>();
    long count = 0;
    for (Demand demand : waiters.demands) {
      if (demand.granted == null && demand.sequence.equals(sequence)) {
        demands.add(demand);
        count += demand.count(room);
      }
    }
    count = Math.min(count - 1, room) + 1;
    long last = first + (count - 1) * sequence.increment();
    boolean adds =
        expected != null
            && expected.length == SequenceEntry.CALLED_BYTES
            && position.room(sequence) > 0;
    MetaEntries.Outcome outcome =
        entries.update(
            key,
            expected,
            called(sequence, last, SequenceEntry.epoch(expected)),
            adds ? addition(sequence, last - position.value(), room - count) : null);
    if (!outcome.applied()) {
      waiters.entry = outcome.found();
      return;
    }
    SequenceBlock block =
        new SequenceBlock(
            sequence,
            SequenceEntry.epoch(outcome.found()),
            adds ? SequenceEntry.position(sequence, outcome.found()).next(sequence) : first,
            count);
    waiters.entry = called(sequence, block.lastReserved(), block.epoch());
    for (Demand demand : demands) {
      if (block.remaining() > 0) {
        demand.granted = block.split(demand.count(room));
      }
    }
  }

  /// Returns a counter update that applies at any position from which the distance still fits
  /// within the limit.
  private MetaCounter addition(SequenceDescriptor sequence, long distance, long valuesLeft) {
    long ahead =
        isActive.test(FormatFeature.SEQUENCE_WINDOWS)
            ? Math.clamp(valuesLeft / WINDOW_DIVISOR, 0, WINDOW_MAX) * sequence.increment()
            : 0;
    return sequence.increment() > 0
        ? new MetaCounter(Long.MIN_VALUE, sequence.maximum() - distance, true, ahead)
        : new MetaCounter(sequence.minimum() - distance, Long.MAX_VALUE, true, ahead);
  }

  /// Gives back the unused values of a block, unless the sequence has moved since.
  public void release(SequenceBlock block) {
    // The position before a block's first value may lie outside of the sequence's bounds.
    if (block.remaining() == 0 || block.used() == 0) {
      return;
    }
    SequenceDescriptor sequence = block.sequence();
    byte[] shortened = called(sequence, block.lastUsed(), SequenceEntry.afterReturn(block.epoch()));
    if (entries.compareAndSetOnce(
        CatalogKeys.sequence(sequence.id()),
        called(sequence, block.lastReserved(), block.epoch()),
        shortened)) {
      waiters(sequence).entry = shortened;
    }
  }

  /// Sets the position exactly once, even if a reply is lost. A second time would reissue the
  /// values that other sessions took in between.
  public void set(SequenceDescriptor sequence, SequencePosition position) {
    Key key = CatalogKeys.sequence(sequence.id());
    byte[] present = settled(sequence);
    long began = SequenceEntry.epoch(present);
    // If another session set it in the meantime, this call counts as having come just before.
    while (!SequenceEntry.wasSetBetween(began, SequenceEntry.epoch(present))) {
      long epoch = SequenceEntry.afterSet(sequence, SequenceEntry.epoch(present));
      byte[] entry = SequenceEntry.encode(sequence, position, epoch);
      if (entries.update(key, present, entry, MetaCounter.ANYWHERE).applied()) {
        waiters(sequence).entry = entry;
        return;
      }
      present = entries.get(key);
    }
  }

  /// Makes the sequence give only values beyond this one. It never moves the sequence back.
  public void advance(SequenceDescriptor sequence, long value) {
    Key key = CatalogKeys.sequence(sequence.id());
    while (true) {
      byte[] present = settled(sequence);
      SequencePosition position = SequenceEntry.position(sequence, present);
      boolean beyond =
          position.value() == value
              ? position.called()
              : (position.value() > value) == (sequence.increment() > 0);
      if (beyond
          || entries.compareAndSet(
              key, present, called(sequence, value, SequenceEntry.epoch(present)))) {
        return;
      }
    }
  }

  /// Stores the exact position before the definition changes. A sequence without an entry stands at
  /// its start value, and the end of a window may not fit the new increment or limits.
  public void pin(SequenceDescriptor sequence) {
    byte[] present = settled(sequence);
    byte[] entry =
        present == null
            ? SequenceEntry.encode(sequence, SequenceEntry.position(sequence, null), 0)
            : present;
    // If this fails, another session has stored an entry meanwhile.
    var _ = entries.compareAndSet(CatalogKeys.sequence(sequence.id()), present, entry);
  }

  public SequencePosition position(SequenceDescriptor sequence) {
    byte[] stored = entries.get(CatalogKeys.sequence(sequence.id()));
    return SequenceEntry.position(sequence, SequenceEntry.current(sequence, stored));
  }

  /// Returns the descriptor that restarts the sequence when it commits. The caller keeps all others
  /// from using the sequence until then.
  public SequenceDescriptor restarted(SequenceDescriptor sequence, SequencePosition position) {
    int sets = SequenceEntry.sets(SequenceEntry.epoch(settled(sequence)));
    return sequence.withRestart(new SequenceRestart(sets, position));
  }

  /// Reads the entry, and first stores a committed restart that has not reached it. Of several
  /// nodes that try, one succeeds.
  private byte @Nullable [] settled(SequenceDescriptor sequence) {
    Key key = CatalogKeys.sequence(sequence.id());
    while (true) {
      byte[] stored = entries.get(key);
      byte[] current = SequenceEntry.current(sequence, stored);
      if (current == null
          || Arrays.equals(stored, current)
          || entries.compareAndSet(key, stored, current)) {
        return current;
      }
    }
  }

  /// The last value that any node took; null if none since the start or restart.
  public @Nullable Long last(long sequenceId) {
    return SequenceEntry.lastValue(entries.get(CatalogKeys.sequence(sequenceId)));
  }

  private static byte[] called(SequenceDescriptor sequence, long last, long epoch) {
    return SequenceEntry.encode(sequence, new SequencePosition(last, true), epoch);
  }
}
