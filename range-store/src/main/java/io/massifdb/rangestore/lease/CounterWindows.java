package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The counters that one lease advances in memory (ADR 0048). The replicated entry of such a
/// counter is the end of a window, and every request sees the exact entry in its place. A window
/// that is lost leaves the counter at its end, beyond all that it has given.
///
/// Callers hold the latch of each key, and a write latch until their command is applied or dropped.
public final class CounterWindows {
  /// Bounds the memory and the command that writes all windows back.
  private static final int WINDOWS_MAX = 10_000;

  private final NavigableMap<Key, Window> windows = new ConcurrentSkipListMap<>();

  private static final class Window {
    private final byte[] end;
    private final byte[] exact;

    Window(byte[] end, byte[] exact) {
      this.end = end;
      this.exact = exact;
    }

    /// A window is noted before its command is proposed, and counts only if that was applied.
    boolean endsAt(byte @Nullable [] stored) {
      return Arrays.equals(end, stored);
    }

    boolean covers(byte[] entry, MetaCounter counter) {
      return counter.staysWithin(entry, end);
    }
  }

  /// Returns the entry that holds, given the replicated one.
  public byte @Nullable [] exact(Key key, byte @Nullable [] stored) {
    Window window = windows.get(key);
    return window != null && window.endsAt(stored) ? window.exact : stored;
  }

  /// Moves a counter from `present` to `next`. It writes nothing while the window covers that.
  public void advance(
      Key key,
      byte @Nullable [] stored,
      byte[] present,
      byte[] next,
      MetaCounter counter,
      MvccWriter writer) {
    Window window = windows.get(key);
    if (window != null && window.endsAt(stored) && window.covers(next, counter)) {
      windows.put(key, new Window(window.end, next));
      return;
    }
    byte[] end = counter.windowEnd(present, next);
    if (end == null) {
      replace(key, next, writer);
    } else {
      windows.put(key, new Window(end, next));
      writer.meta(key, end);
    }
  }

  /// Writes the entry as it is, which ends its window.
  public void replace(Key key, byte @Nullable [] entry, MvccWriter writer) {
    close(key);
    writer.meta(key, entry);
  }

  private void close(Key key) {
    windows.remove(key);
  }

  /// Ends the windows in the span, and writes their exact entries.
  public void writeBack(KeySpan span, MvccReader reader, MvccWriter writer) {
    for (Key key : windows.subMap(span.start(), span.end()).keySet()) {
      replace(key, exact(key, reader.meta(key)), writer);
    }
  }

  /// Returns a span that contains all windows, or null if there are none.
  public @Nullable KeySpan span() {
    var first = windows.firstEntry();
    var last = windows.lastEntry();
    return first == null || last == null
        ? null
        : KeySpan.of(first.getKey()).hull(KeySpan.of(last.getKey()));
  }

  public boolean isFull() {
    return windows.size() >= WINDOWS_MAX;
  }
}
