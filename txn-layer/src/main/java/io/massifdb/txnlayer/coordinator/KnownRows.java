package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rows that the gateway knows for a transaction, so that reading them takes no request.
///
/// **The rule of validity:** a row is known only at the read timestamp of its read, where no other
/// transaction can change it any more (R3), and only until the transaction flushes writes that the
/// read has not seen. When the transaction validates its reads at a later timestamp, the rows whose
/// reads were recorded move along. Buffered writes take precedence, and the caller looks for them
/// first.
///
/// | rows | spare the request of | read recorded | flushes seen |
/// |---|---|---|---|
/// | locked | an UPDATE or INSERT after SELECT FOR UPDATE | yes | none |
/// | found | a foreign key check | at SERIALIZABLE | all that missed the key |
/// | behind an index | the lookup by primary key after an index scan | on use | none |
/// | read ahead | the point reads of a batch | on use | all before the read |
///
/// A lost lock goes unnoticed here, but the caller records a guard, which the commit validates
/// (R12). Confined to the transaction's thread.
final class KnownRows {
  private static final long LOCKED_BYTES_MAX = 1 << 20;
  private static final int LOCKED_ROW_BYTES = 128;
  private static final int FOUND_MAX = 1_000;
  private static final long AHEAD_BYTES_MAX = 8 << 20;

  /// `value` is null if the key has no row.
  record Locked(byte @Nullable [] value, LockStrength lock) {}

  /// @param used whether a read has taken the answer
  record Fetched(LockStrength lock, Answer answer, boolean used) {}

  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final Rows<Locked> locked = new Rows<>();
  private final Rows<Boolean> found = new Rows<>();
  private final Rows<byte[]> behindIndex = new Rows<>();
  private final Rows<Fetched> ahead = new Rows<>();

  /// Rows that were read at one timestamp.
  private final class Rows<V> {
    private Map<Key, V> byKey = new LinkedHashMap<>();
    private Timestamp readAt = Timestamp.ZERO;
    private int flushesSeen;
    private long bytes;

    /// The supplier is asked last, since it may draw a timestamp.
    boolean holdAt(Supplier<Timestamp> read) {
      return flushesSeen == writes.flushes() && readAt.equals(read.get());
    }

    /// Returns the rows, and goes on without any.
    Map<Key, V> take() {
      Map<Key, V> taken = byKey;
      byKey = new LinkedHashMap<>();
      bytes = 0;
      return taken;
    }

    void restartAt(Timestamp at) {
      var _ = take();
      readAt = at;
    }
  }

  KnownRows(TransactionContext context, Timestamps timestamps, WriteSet writes) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    context.lifecycle.add(this::on);
  }

  /// Must be called when all recorded reads were validated at the next read timestamp.
  void validatedAt(Timestamp at) {
    locked.readAt = at;
  }

  private void on(Lifecycle.Event event) {
    if (event == Lifecycle.Event.READS_FORGOTTEN) {
      locked.byKey.clear();
      found.byKey.clear();
    }
  }

  // ---- locked rows

  /// Keeps a row that was read at the timestamp under a lock that stops updates, if there is room.
  void keepLocked(Key key, byte @Nullable [] value, LockStrength lock, Timestamp at) {
    if (!at.equals(locked.readAt)) {
      locked.restartAt(at);
    }
    locked.bytes += LOCKED_ROW_BYTES + key.length() + (value == null ? 0 : value.length);
    if (locked.bytes <= LOCKED_BYTES_MAX) {
      locked.byKey.merge(
          key, new Locked(value, lock), (old, now) -> old.lock.compareTo(lock) > 0 ? old : now);
    }
  }

  /// Returns the row if it is known, and locked at least that strongly.
  @Nullable Locked locked(Key key, LockStrength lock) {
    // No row belongs to a snapshot that a range has yet to draw.
    return !locked.byKey.isEmpty()
            && !timestamps.isRangeDrawDue()
            && locked.holdAt(timestamps::read)
        ? lockedAtLeast(key, lock)
        : null;
  }

  private @Nullable Locked lockedAtLeast(Key key, LockStrength lock) {
    Locked row = locked.byKey.get(key);
    return row == null || row.lock.compareTo(lock) < 0 ? null : row;
  }

  /// Returns whether the key was locked for a write and has no row. A flush forgets the keys that
  /// it writes, so this also holds after one.
  boolean isLockedAndAbsent(Key key) {
    Locked row =
        !locked.byKey.isEmpty() && locked.readAt.equals(timestamps.read())
            ? lockedAtLeast(key, LockStrength.NO_KEY_EXCLUSIVE)
            : null;
    return row != null && row.value == null;
  }

  void forgetLocked(Key key) {
    locked.byKey.remove(key);
  }

  // ---- found rows

  /// Notes that a committed row exists. The caller must already have recorded the read.
  void keepFound(Key key) {
    if (context.readOnly || writes.mayHaveFlushed(key)) {
      return;
    }
    if (!areFoundCurrent() || found.byKey.size() == FOUND_MAX) {
      found.restartAt(timestamps.read());
    }
    found.byKey.put(key, true);
  }

  /// Returns whether the row is known to exist.
  boolean exists(Key key) {
    return found.byKey.containsKey(key) && areFoundCurrent() && !writes.mayHaveFlushed(key);
  }

  /// At SERIALIZABLE every move of the timestamp validates these reads.
  private boolean areFoundCurrent() {
    return context.isolation.validatesReads()
        || (!timestamps.isRangeDrawDue() && found.readAt.equals(timestamps.read()));
  }

  // ---- rows behind an index

  /// Keeps the table rows that a range has just sent along with a page of an index scan, in place
  /// of those of the last page.
  void keepBehindIndex(List<KeyValue> rows) {
    behindIndex.restartAt(timestamps.read());
    for (KeyValue row : rows) {
      byte[] value = row.value();
      if (value != null) {
        behindIndex.byKey.put(row.key(), value);
      }
    }
  }

  boolean hasRowsBehindIndex() {
    return !behindIndex.byKey.isEmpty();
  }

  /// Returns those rows if they are still valid. They serve one lookup.
  Map<Key, byte[]> takeBehindIndex() {
    boolean valid = behindIndex.holdAt(timestamps::read);
    Map<Key, byte[]> rows = behindIndex.take();
    return valid ? rows : Map.of();
  }

  // ---- rows read ahead

  boolean areAheadValid() {
    return ahead.holdAt(timestamps::read);
  }

  /// Drops the answers, and returns the keys and locks of those that no read has used.
  Map<Key, LockStrength> dropAhead() {
    Map<Key, LockStrength> unused = new LinkedHashMap<>();
    ahead
        .take()
        .forEach((key, old) -> {
          if (!old.used) {
            unused.put(key, old.lock);
          }
        });
    return unused;
  }

  /// Declares the timestamp of the answers, which have seen all flushes so far.
  void readAheadAt(Timestamp at) {
    ahead.readAt = at;
    ahead.flushesSeen = writes.flushes();
  }

  void keepAhead(Key key, LockStrength lock, Answer answer) {
    if (answer instanceof Answer.Value(byte[] value, var _) && value != null) {
      ahead.bytes += value.length;
    }
    ahead.byKey.put(key, new Fetched(lock, answer, false));
  }

  boolean isAheadOverfull() {
    return ahead.bytes > AHEAD_BYTES_MAX;
  }

  /// Returns the answer that was fetched with at least that lock. The caller must have checked
  /// [#areAheadValid].
  @Nullable Fetched ahead(Key key, LockStrength lock) {
    Fetched known = ahead.byKey.get(key);
    return known == null || known.lock.compareTo(lock) < 0 ? null : known;
  }

  void useAhead(Key key) {
    ahead.byKey.computeIfPresent(key, (_, it) -> new Fetched(it.lock, it.answer, true));
  }

  /// Returns whether a read of the key, at the timestamp of the answers, needs no further one.
  boolean makesReadAheadNeedless(Key key, LockStrength lock) {
    return ahead(key, lock) != null
        || (locked.holdAt(() -> ahead.readAt) && lockedAtLeast(key, lock) != null);
  }
}
