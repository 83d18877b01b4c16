package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import io.massifdb.txnlayer.footprint.WriteBuffer.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;

/// A bounded set of spans that cover a transaction's flushed writes. It also keeps apart what was
/// flushed after each savepoint, so a rollback to a savepoint does not walk older writes. Confined
/// to the transaction's thread.
public final class WrittenSpans {
  /// Beyond this, neighbouring spans are merged. The transaction's record holds them all.
  private static final int SPANS_MAX = 1_000;

  private static final int KEYS_PER_SPAN = 100;
  private static final int GENERATIONS_MAX = 32;

  private final ReadSpans all = new ReadSpans(SPANS_MAX);

  /// Oldest first.
  private final List<Generation> generations = new ArrayList<>();

  /// Consecutive flushes whose writes have sequences in `(above, upTo]`.
  private record Generation(int above, int upTo, ReadSpans spans) {
    Generation mergedWith(Generation next) {
      addAll(next.spans, spans);
      return new Generation(above, next.upTo, spans);
    }
  }

  /// Adds a flush.
  ///
  /// @param writes in key order, with sequences in `(above, upTo]`
  /// @param positions the positions to which the transaction may still roll back
  public void add(List<Write> writes, int above, int upTo, NavigableSet<Integer> positions) {
    add(covering(writes.stream().map(Write::key).toList()), above, upTo, positions);
  }

  /// Adds an erasure, which may write any key of the span.
  public void add(KeySpan span, int sequence, NavigableSet<Integer> positions) {
    ReadSpans erased = new ReadSpans(SPANS_MAX);
    erased.add(span, Timestamp.ZERO);
    add(erased, sequence - 1, sequence, positions);
  }

  private void add(ReadSpans flushed, int above, int upTo, NavigableSet<Integer> positions) {
    addAll(flushed, all);
    generations.add(new Generation(above, upTo, flushed));
    for (int i = generations.size() - 2; i >= 0; i--) {
      Integer position = positions.ceiling(generations.get(i).upTo);
      if (position == null || position >= generations.get(i + 1).upTo) {
        merge(i);
      }
    }
    if (generations.size() > GENERATIONS_MAX) {
      merge(0);
    }
  }

  /// Adds lock-only intents, which a rollback to a savepoint does not remove.
  public void addLocks(List<Key> ascending) {
    addAll(covering(ascending), all);
  }

  private static ReadSpans covering(List<Key> keys) {
    ReadSpans spans = new ReadSpans(SPANS_MAX);
    for (int from = 0; from < keys.size(); from += KEYS_PER_SPAN) {
      int to = Math.min(from + KEYS_PER_SPAN, keys.size()) - 1;
      spans.add(new KeySpan(keys.get(from), keys.get(to).next()), Timestamp.ZERO);
    }
    return spans;
  }

  private void merge(int older) {
    Generation next = generations.remove(older + 1);
    generations.set(older, generations.get(older).mergedWith(next));
  }

  public boolean cover(Key key) {
    return all.cover(key);
  }

  public List<KeySpan> all() {
    return spansOf(all);
  }

  /// Returns the spans of the writes after the position, and forgets them because the caller undoes
  /// them.
  public List<KeySpan> takeAfter(int position) {
    ReadSpans later = new ReadSpans(SPANS_MAX);
    while (!generations.isEmpty() && generations.getLast().upTo > position) {
      Generation last = generations.removeLast();
      addAll(last.spans, later);
      if (last.above < position) {
        generations.add(new Generation(last.above, position, last.spans));
      }
    }
    return spansOf(later);
  }

  private static void addAll(ReadSpans from, ReadSpans into) {
    from.all().forEach(span -> into.add(span.span(), Timestamp.ZERO));
  }

  private static List<KeySpan> spansOf(ReadSpans spans) {
    return spans.all().stream().map(ReadSpan::span).toList();
  }
}
