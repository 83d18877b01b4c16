package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The writes of a transaction that have not been sent yet. Each key has a chain of values, newest
/// first.
///
/// Every write gets a sequence number that is never reused. A *position*, such as a statement's
/// start or a savepoint, is a sequence number and sees the writes up to it. Truncation removes
/// writes in reverse order and uncovers the older values. Confined to the transaction's thread.
public final class WriteBuffer {
  private final TreeMap<Key, Write> newest = new TreeMap<>();
  private final List<Write> log = new ArrayList<>();

  /// No key of the buffer is above it. A large statement writes in key order, and this spares its
  /// writes all lookups.
  private Key highest = Key.MIN;

  private int lastSequence;
  private long bytes;
  private int flushes;

  /// One write; a null `value` deletes. `onlyIfAbsent` and `readAt` come from the key's first
  /// write, since later ones replace only the transaction's own value.
  public record Write(
      Key key,
      byte @Nullable [] value,
      int sequence,
      boolean onlyIfAbsent,
      @Nullable Timestamp readAt,
      @Nullable Write previous) {
    long bytes() {
      return key.length() + (value == null ? 0 : value.length) + 96L;
    }

    KeyValue pair() {
      return new KeyValue(key, value);
    }
  }

  /// Returns the current position. Later writes have higher sequences.
  public int position() {
    return lastSequence;
  }

  public long bytes() {
    return bytes;
  }

  /// Returns how often the buffer was flushed.
  public int flushes() {
    return flushes;
  }

  public boolean isEmpty() {
    return newest.isEmpty();
  }

  /// The first key written and not rolled back.
  public @Nullable Key firstKey() {
    return log.isEmpty() ? null : log.getFirst().key();
  }

  /// The lowest sequence in the buffer, which must not be empty.
  public int firstSequence() {
    return log.getFirst().sequence();
  }

  public void put(Key key, byte @Nullable [] value, @Nullable Timestamp readAt) {
    Write previous = newestOf(key);
    boolean onlyIfAbsent = previous != null && previous.onlyIfAbsent();
    Timestamp firstReadAt = previous == null ? readAt : previous.readAt();
    add(new Write(key, value, ++lastSequence, onlyIfAbsent, firstReadAt, previous));
  }

  /// Buffers a write that the range accepts only if the key is absent.
  public void insert(Key key, byte[] value) {
    Write previous = newestOf(key);
    if (previous != null) {
      throw new AssertionError("insert over a buffered write of " + key);
    }
    add(new Write(key, value, ++lastSequence, true, null, null));
  }

  /// Replaces a conditional insert by a delete, after its condition was checked by a read.
  public void deleteChecked(Key key, Timestamp checkedAt) {
    add(new Write(key, null, ++lastSequence, false, checkedAt, newest.get(key)));
  }

  private @Nullable Write newestOf(Key key) {
    return key.compareTo(highest) > 0 ? null : newest.get(key);
  }

  private void add(Write write) {
    if (write.key().compareTo(highest) > 0) {
      highest = write.key();
    }
    newest.put(write.key(), write);
    log.add(write);
    bytes += write.bytes();
  }

  /// The newest write of the key at or below a position.
  public @Nullable Write visible(Key key, int position) {
    Write write = newestOf(key);
    while (write != null && write.sequence() > position) {
      write = write.previous();
    }
    return write;
  }

  /// Returns the newest visible write of each key in the span, in key order. It keeps the first
  /// `limit` of them, or the last if `fromEnd` is set.
  public List<KeyValue> overlay(KeySpan span, int position, int limit, boolean fromEnd) {
    if (log.isEmpty() || firstSequence() > position) {
      return List.of();
    }
    NavigableMap<Key, Write> part = newest.subMap(span.start(), true, span.end(), false);
    List<KeyValue> overlay = new ArrayList<>();
    for (Write top : (fromEnd ? part.descendingMap() : part).values()) {
      Write write = visible(top.key(), position);
      if (write != null) {
        overlay.add(write.pair());
        if (overlay.size() == limit) {
          break;
        }
      }
    }
    return fromEnd ? overlay.reversed() : overlay;
  }

  /// Does the same for several spans, without visiting the keys between them.
  public List<KeyValue> overlay(KeySpans spans, int position, int limit, boolean fromEnd) {
    KeySpan hull = spans.hull();
    if (spans.isSingle() || newest.subMap(hull.start(), hull.end()).isEmpty()) {
      return overlay(hull, position, limit, fromEnd);
    }
    List<KeyValue> overlay = new ArrayList<>();
    for (KeySpan span : fromEnd ? spans.all().reversed() : spans.all()) {
      List<KeyValue> part = overlay(span, position, limit - overlay.size(), fromEnd);
      overlay.addAll(fromEnd ? part.reversed() : part);
      if (overlay.size() == limit) {
        break;
      }
    }
    return fromEnd ? overlay.reversed() : overlay;
  }

  /// The last write of each key, in key order.
  Collection<Write> writes() {
    return newest.values();
  }

  /// Returns the writes that a flush must keep: each key's newest value, and the older ones that
  /// one of the positions sees. The first layer has every key's oldest such value, the second the
  /// next one, and so on. Each layer is in key order.
  public List<List<Write>> layers(NavigableSet<Integer> positions) {
    List<List<Write>> layers = new ArrayList<>();
    for (Write top : newest.values()) {
      if (top.previous() == null && !layers.isEmpty()) {
        layers.getFirst().add(top);
        continue;
      }
      List<Write> kept = new ArrayList<>();
      kept.add(top);
      for (Write newer = top; newer.previous() != null; newer = newer.previous()) {
        Write older = newer.previous();
        Integer seenFrom = positions.lower(newer.sequence());
        if (seenFrom != null && seenFrom >= older.sequence()) {
          kept.add(older);
        }
      }
      for (int i = 0; i < kept.size(); i++) {
        if (layers.size() == i) {
          layers.add(new ArrayList<>());
        }
        layers.get(i).add(kept.get(kept.size() - 1 - i));
      }
    }
    return layers;
  }

  /// Empties the buffer for a flush. Sequence numbers keep counting.
  public void forgetSent() {
    flushes++;
    highest = Key.MIN;
    newest.clear();
    log.clear();
    bytes = 0;
  }

  /// Returns the sequence for a write that bypasses the buffer, and that counts as a flush.
  public int takeSequence() {
    flushes++;
    return ++lastSequence;
  }

  public void truncate(int position) {
    while (!log.isEmpty() && log.getLast().sequence() > position) {
      Write write = log.removeLast();
      bytes -= write.bytes();
      if (write.previous() == null) {
        newest.remove(write.key());
      } else {
        newest.put(write.key(), write.previous());
      }
    }
  }
}
