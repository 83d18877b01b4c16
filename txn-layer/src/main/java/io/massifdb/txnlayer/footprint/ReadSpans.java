package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What was read and must still be true at the commit timestamp: disjoint spans, each with the
 * timestamp at which it was valid last. Overlapping spans melt (the older timestamp counts), and
 * beyond a limit neighbours do: coarser, never missing. Confined to the transaction's thread.
 */
public final class ReadSpans {

  private final int spansMax;
  private final TreeMap<Key, ReadSpan> byStart = new TreeMap<>();

  public ReadSpans(int spansMax) {
    this.spansMax = spansMax;
  }

  /** Valid at {@code validAt}. */
  public record ReadSpan(KeySpan span, Timestamp validAt) {}

  public void add(KeySpan span, Timestamp validAt) {
    Key start = span.start();
    Key end = span.end();
    Timestamp oldest = validAt;
    Map.Entry<Key, ReadSpan> near = byStart.lowerEntry(end);
    // Neighbours that touch melt too when equally old: the pages of a scan become one span.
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

  /**
   * Closes half of the gaps, first those whose ends have most in common: rows of one table melt
   * before a span reaches over to another one, or to the catalog, where any change would end the
   * transaction.
   */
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

  /** Leading bytes that both sides of a gap share. */
  private static int common(ReadSpan left, ReadSpan right) {
    byte[] end = left.span().end().bytes();
    int mismatch = Arrays.mismatch(end, right.span().start().bytes());
    return mismatch < 0 ? end.length : mismatch;
  }

  /** Whether one of the spans holds the key. */
  boolean cover(Key key) {
    Map.Entry<Key, ReadSpan> before = byStart.floorEntry(key);
    return before != null && before.getValue().span().contains(key);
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

  /** Everything was found valid at {@code at}. */
  public void allValidAt(Timestamp at) {
    byStart.replaceAll(
        (start, span) -> span.validAt().isBefore(at) ? new ReadSpan(span.span(), at) : span);
  }
}
