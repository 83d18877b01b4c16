package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.RowBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A forward scan over nothing but versions: from the {@link RowCache} what it has, the rest from
 * the engine. The rest of a single span is left in the cache. Many spans are mostly keys that a
 * join looks up, which the engine's one iterator finds cheaper than one for each gap: from the
 * first key that the cache lacks on, it serves all.
 */
public final class CachedScan {
  /** A block has at least this part of the usual rows, unless it closes a gap. */
  private static final int SMALLEST_PART = 16;

  /** Keys so short hardly hold more than the ids of a table and an index. */
  private static final int INDEX_PREFIX_BYTES = 5;

  /** A block is handed over whole, so it must fit into an answer however wide its rows are. */
  private static final int BLOCK_BYTES_MAX = 4 << 20;

  private final MvccReader versions;
  private final RowCache cache;
  private final RowCache.Filling filling;
  private final KeySpans spans;
  private final Timestamp at;
  private RowCache.@Nullable Block present;

  /** All rows of the present block before it were looked at. */
  private int reached;

  /** Receives the rows. */
  public interface Rows extends MvccScan.Rows {
    /** Takes the rows {@code from} to {@code to}, exclusively; true when enough was taken. */
    boolean accept(RowBlock rows, int from, int to);
  }

  /**
   * @param versions a snapshot of the engine, taken after the filling began
   */
  public CachedScan(
      MvccReader versions, RowCache cache, RowCache.Filling filling, KeySpans spans, Timestamp at) {
    this.versions = versions;
    this.cache = cache;
    this.filling = filling;
    this.spans = spans;
    this.at = at;
  }

  public MvccScan.Outcome run(Rows rows) {
    for (int i = 0; i < spans.all().size(); i++) {
      KeySpan span = spans.all().get(i);
      Key position = span.start();
      while (position.compareTo(span.end()) < 0) {
        RowCache.Block block = blockAt(position);
        if (block != null) {
          boolean enough = take(block, position, span.end(), rows);
          position = min(block.to(), span.end());
          if (enough) {
            return stoppedAt(position, i);
          }
        } else if (spans.isSingle()) {
          Key end = cache.nextBlock(position, span.end());
          Key stop = readGap(new KeySpan(position, end), rows);
          if (stop != null) {
            return stoppedAt(stop, i);
          }
          position = end;
        } else {
          return readRest(i, position, rows);
        }
      }
    }
    return new MvccScan.Outcome(null, Map.of());
  }

  private RowCache.@Nullable Block blockAt(Key position) {
    RowCache.Block block = present;
    if (block == null || !block.covers(position)) {
      block = cache.find(position, at);
      present = block;
      reached = 0;
    }
    return block;
  }

  private boolean take(RowCache.Block block, Key position, Key end, Rows rows) {
    RowBlock stored = block.rows();
    int from = stored.ceiling(position.bytes(), reached);
    int to = block.to().compareTo(end) <= 0 ? stored.size() : stored.ceiling(end.bytes(), from);
    reached = to;
    return from < to && rows.accept(stored, from, to);
  }

  /** Returns where it stopped before the end, if it did. */
  private @Nullable Key readGap(KeySpan gap, Rows rows) {
    Draft draft = new Draft(gap);
    try (ForwardCursor cursor = versions.cursor(KeySpans.of(gap), at)) {
      while (cursor.advance()) {
        draft.add(cursor.key(), cursor.value());
        boolean enough = rows.accept(cursor.key(), cursor.value());
        if (enough || draft.isFull()) {
          Key next = min(cursor.key().next(), gap.end());
          draft.finish(next, cursor.takeNewest());
          if (enough) {
            return next;
          }
        }
      }
      draft.finish(gap.end(), cursor.takeNewest());
    }
    return null;
  }

  private MvccScan.Outcome readRest(int first, Key position, Rows rows) {
    List<KeySpan> rest = new ArrayList<>(spans.all().subList(first, spans.all().size()));
    rest.set(0, new KeySpan(position, rest.getFirst().end()));
    try (VersionCursor cursor = versions.cursor(new KeySpans(rest), at, false)) {
      while (cursor.advance()) {
        if (rows.accept(cursor.key(), cursor.value())) {
          return stoppedAt(cursor.key().next(), spans.all().size() - 1);
        }
      }
    }
    return new MvccScan.Outcome(null, Map.of());
  }

  /** What lies behind {@code position} is still to be read, if anything does. */
  private MvccScan.Outcome stoppedAt(Key position, int span) {
    boolean isOver =
        span == spans.all().size() - 1 && position.compareTo(spans.all().get(span).end()) >= 0;
    return new MvccScan.Outcome(isOver ? null : position, Map.of());
  }

  private static Key min(Key left, Key right) {
    return left.compareTo(right) <= 0 ? left : right;
  }

  /** The block that is being read. */
  private final class Draft {
    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();
    private final KeySpan gap;
    private Key from;
    private long bytes;

    Draft(KeySpan gap) {
      this.gap = gap;
      this.from = gap.start();
    }

    void add(Key key, byte[] value) {
      keys.add(key.bytes());
      values.add(value);
      bytes += key.length() + value.length;
    }

    boolean isFull() {
      return keys.size() == cache.blockRows() || bytes >= BLOCK_BYTES_MAX;
    }

    /** All rows up to there were added. */
    void finish(Key to, Timestamp newest) {
      if (from.equals(to)) {
        return;
      }
      boolean isWorthIt =
          isFull()
              || keys.size() * SMALLEST_PART >= cache.blockRows()
              || closesGap(to)
              || isWholeIndex(to);
      if (isWorthIt && !newest.isAfter(at)) {
        filling.keep(from, to, keys, values, newest);
      }
      keys.clear();
      values.clear();
      bytes = 0;
      from = to;
    }

    /** Of a small table, opening the engine's iterator is most of a scan. */
    private boolean isWholeIndex(Key to) {
      return from.length() <= INDEX_PREFIX_BYTES && to.length() <= INDEX_PREFIX_BYTES;
    }

    /** Then it spares the next scan a visit to the engine, however few the rows. */
    private boolean closesGap(Key to) {
      return to.equals(gap.end()) && (!from.equals(gap.start()) || cache.isBorder(from));
    }
  }
}
