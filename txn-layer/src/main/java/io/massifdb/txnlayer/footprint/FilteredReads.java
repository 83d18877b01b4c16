package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The spans that a transaction has scanned with a program, in the order of the scans. A change in
/// such a span is a conflict only if it alters what the program takes from the row (R5). Confined
/// to the transaction's thread.
public final class FilteredReads {
  /// Each span is refreshed with its own copy of the program, so this bounds both the memory and
  /// the messages of a refresh.
  static final long BYTES_MAX = 1 << 20;

  private static final int ENTRY_BYTES = 128;

  /// How many of the latest entries are searched for a scan that is repeated or continued.
  private static final int RECENT = 8;

  private record Entry(KeySpan span, Timestamp validAt, ScanFilter filter, long step) {
    long bytes() {
      return ENTRY_BYTES + (long) filter.program().length;
    }
  }

  private final int spansMax;
  private final List<Entry> entries = new ArrayList<>();
  private long bytes;

  public FilteredReads(int spansMax) {
    this.spansMax = spansMax;
  }

  /// Returns false if there is no room. The caller must then record a read of the whole span.
  ///
  /// @param step at least that of every earlier call; see [#forgetSince]
  public boolean add(KeySpan span, Timestamp validAt, ScanFilter filter, long step) {
    for (int i = entries.size() - 1; i >= Math.max(0, entries.size() - RECENT); i--) {
      Entry old = entries.get(i);
      if (old.validAt.equals(validAt) && touch(old.span, span) && old.filter.equals(filter)) {
        entries.set(i, new Entry(old.span.hull(span), validAt, filter, old.step));
        return true;
      }
    }
    // The many lookups of a join must leave room for the scans of whole tables, which gain most.
    int share = span.isPoint() ? 2 : 1;
    Entry entry = new Entry(span, validAt, filter, step);
    if (entries.size() >= spansMax / share || bytes + entry.bytes() > BYTES_MAX / share) {
      return false;
    }
    bytes += entry.bytes();
    return entries.add(entry);
  }

  private static boolean touch(KeySpan one, KeySpan other) {
    return one.start().compareTo(other.end()) <= 0 && other.start().compareTo(one.end()) <= 0;
  }

  public int size() {
    return entries.size();
  }

  public void addTo(List<ReadSpan> reads) {
    entries.forEach(it -> reads.add(new ReadSpan(it.span, it.validAt, it.filter)));
  }

  public void allValidAt(Timestamp at) {
    entries.replaceAll(it -> new Entry(it.span, Timestamp.max(it.validAt, at), it.filter, it.step));
  }

  /// Drops the reads within the span that were valid at `since` or later.
  public void forget(KeySpan span, Timestamp since) {
    Predicate<Entry> isDropped = it -> span.contains(it.span) && !it.validAt.isBefore(since);
    entries.removeIf(isDropped);
    bytes = entries.stream().mapToLong(Entry::bytes).sum();
  }

  /// Drops all but the oldest reads.
  public void keepFirst(int count) {
    while (entries.size() > count) {
      bytes -= entries.removeLast().bytes();
    }
  }

  public void clear() {
    entries.clear();
    bytes = 0;
  }

  /// Drops the reads that were first made after the step.
  public void forgetSince(long step) {
    while (!entries.isEmpty() && entries.getLast().step > step) {
      bytes -= entries.removeLast().bytes();
    }
  }
}
