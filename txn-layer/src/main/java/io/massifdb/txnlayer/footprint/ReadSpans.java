package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The read set that must still be valid at the commit timestamp: disjoint spans, each with the
/// last timestamp at which it was known to be valid.
///
/// Overlapping spans are merged and keep the older timestamp. Beyond a limit, neighbours are merged
/// too, so the set may cover more than was read but never less. Confined to the transaction's
/// thread.
public final class ReadSpans {

  private final int spansMax;
  private final TreeMap<Key, ReadSpan> byStart = new TreeMap<>();

  public ReadSpans(int spansMax) {
    this.spansMax = spansMax;
  }

  /// @param filter null if any change in the span invalidates the read, as for all that this class
  ///   holds
  public record ReadSpan(KeySpan span, Timestamp validAt, @Nullable ScanFilter filter) {
    public ReadSpan(KeySpan span, Timestamp validAt) {
      this(span, validAt, null);
    }
  }

  public void add(KeySpan span, Timestamp validAt) {
    Key start = span.start();
    Key end = span.end();
    Timestamp oldest = validAt;
    Map.Entry<Key, ReadSpan> near = byStart.lowerEntry(end);
    // Adjacent spans with the same timestamp are merged too, so the pages of a scan become one
    // span.
    Map.Entry<Key, ReadSpan> touching = byStart.floorEntry(end);
    if (touching != null && touching.getValue().validAt().equals(validAt)) {
      near = touching;
    }
    while (near != null && reaches(near.getValue(), start, validAt)) {
      ReadSpan other = near.getValue();
      start = start.compareTo(other.span().start()) <= 0 ? start : other.span().start();
      end = end.compareTo(other.span().end()) >= 0 ? end : other.span().end();
      oldest = Timestamp.min(oldest, other.validAt());
      byStart.remove(near.getKey());
      near = byStart.lowerEntry(near.getKey());
    }
    byStart.put(start, new ReadSpan(new KeySpan(start, end), oldest));
    if (byStart.size() > spansMax) {
      coarsen();
    }
  }

  private static boolean reaches(ReadSpan other, Key start, Timestamp validAt) {
    int order = other.span().end().compareTo(start);
    return order > 0 || (order == 0 && other.validAt().equals(validAt));
  }

  /// Closes half of the gaps, starting with those whose ends share the longest prefix. So rows of
  /// one table are merged before a span reaches into another table or into the catalog, where any
  /// change would fail the transaction.
  private void coarsen() {
    List<ReadSpan> all = List.copyOf(byStart.values());
    int[] shared = new int[all.size() - 1];
    Arrays.setAll(shared, gap -> common(all.get(gap), all.get(gap + 1)));
    BitSet closed = new BitSet();
    IntStream.range(0, all.size() - 1)
        .boxed()
        .sorted(
            Comparator.comparingInt((Integer gap) -> -shared[gap]).thenComparingInt(gap -> gap % 2))
        .limit(all.size() / 2)
        .forEach(closed::set);
    byStart.clear();
    for (int i = 0; i < all.size(); i++) {
      ReadSpan first = all.get(i);
      Timestamp oldest = first.validAt();
      while (closed.get(i)) {
        i++;
        oldest = Timestamp.min(oldest, all.get(i).validAt());
      }
      KeySpan span = new KeySpan(first.span().start(), all.get(i).span().end());
      byStart.put(span.start(), new ReadSpan(span, oldest));
    }
  }

  /// Returns the number of leading bytes that both sides of a gap share.
  private static int common(ReadSpan left, ReadSpan right) {
    byte[] end = left.span().end().bytes();
    int mismatch = Arrays.mismatch(end, right.span().start().bytes());
    return mismatch < 0 ? end.length : mismatch;
  }

  /// Whether adding the span with that timestamp would change nothing.
  public boolean cover(KeySpan span, Timestamp validAt) {
    Map.Entry<Key, ReadSpan> before = byStart.floorEntry(span.start());
    return before != null
        && before.getValue().span().contains(span)
        && !before.getValue().validAt().isAfter(validAt);
  }

  boolean cover(Key key) {
    Map.Entry<Key, ReadSpan> before = byStart.floorEntry(key);
    return before != null && before.getValue().span().contains(key);
  }

  /// Drops the reads within the span that were valid at `since` or later.
  public void forget(KeySpan span, Timestamp since) {
    byStart
        .subMap(span.start(), span.end())
        .values()
        .removeIf(read -> span.contains(read.span()) && !read.validAt().isBefore(since));
  }

  public void clear() {

    byStart.clear();
  }

  public int size() {
    return byStart.size();
  }

  public boolean isEmpty() {
    return byStart.isEmpty();
  }

  public List<ReadSpan> all() {

    return new ArrayList<>(byStart.values());
  }

  public void addTo(List<ReadSpan> reads) {
    byStart.forEach((_, read) -> reads.add(read));
  }

  /// Adds all spans to the other set, and empties this one.
  public void moveTo(ReadSpans other) {
    byStart.forEach((_, read) -> other.add(read.span(), read.validAt()));
    byStart.clear();
  }

  /// Records that all spans were validated at `at`.
  public void allValidAt(Timestamp at) {
    byStart.replaceAll(
        (start, span) -> span.validAt().isBefore(at) ? new ReadSpan(span.span(), at) : span);
  }
}
