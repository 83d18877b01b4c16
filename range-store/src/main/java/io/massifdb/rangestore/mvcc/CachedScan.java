package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.rangestore.versions.ForwardCursor;
import io.massifdb.rangestore.versions.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A forward scan of spans that hold only versions. It reads from the [RowCache] where it can, and
/// otherwise from the engine. A scan of a single span caches what it reads.
///
/// A request with many spans is usually a join's lookups. Keys between two cached blocks are read
/// with one engine iterator. A request with very many keys also caches blocks at its misses, in
/// proportion to its keys, so that a table which is only ever looked up gets cached too. So does
/// one whose spans are long, such as the cells of a vector index, in proportion to their rows.
public final class CachedScan {
  /// A key this short holds little more than a table id and an index id.
  private static final int INDEX_PREFIX_BYTES = 5;

  /// A request fills the cache if it has at least a block's row count divided by this in keys.
  private static final int BLOCK_ROWS_PER_KEY = 4;

  /// The rows that a request may read ahead per key. They take half as long as the key's seek.
  private static final int ROWS_AHEAD_PER_KEY = 16;

  /// Spans with this many rows on average cost more to read than to find.
  private static final int LONG_SPAN_ROWS = 32;

  /// A wider row counts as several.
  private static final int ROW_BYTES = 256;

  private final MvccReader versions;
  private final RowCache cache;
  private final RowCache.Filling filling;
  private final KeySpans spans;
  private final Timestamp at;

  /// How many more rows may be read just to fill the cache.
  private long rowsAhead;

  /// Whether new blocks may still give up their values. After one failure the request stops trying,
  /// since each try decodes the columns.
  private boolean narrows = true;

  public interface Rows extends MvccScan.Rows {
    /// Takes the rows in [from, to). Returns true when the scan has enough.
    boolean accept(RowBlock rows, int from, int to);

    /// Whether [#accept(RowBlock, int, int)] can take the block, which may lack its values.
    default boolean canRead(RowBlock rows) {
      return rows.hasValues();
    }

    /// Returns columns with which [#canRead] would hold without the block's values, or null.
    default RowBlock.@Nullable Columns columnsOf(RowBlock rows) {
      return null;
    }
  }

  /// @param versions a snapshot of the engine, taken after the filling began
  public CachedScan(
      MvccReader versions, RowCache cache, RowCache.Filling filling, KeySpans spans, Timestamp at) {
    this.versions = versions;
    this.cache = cache;
    this.filling = filling;
    this.spans = spans;
    this.at = at;
    long keys = spans.all().size();
    rowsAhead =
        keys > 1 && keys * BLOCK_ROWS_PER_KEY >= cache.blockRows() ? keys * ROWS_AHEAD_PER_KEY : 0;
  }

  /// Reads from blocks alone, up to the first gap or until the receiver has enough. Returns the key
  /// below which all rows were delivered.
  static Key serve(RowCache cache, KeySpans spans, Timestamp at, Rows rows) {
    BlockWalk walk = new BlockWalk(cache, at, rows);
    for (KeySpan span : spans.all()) {
      for (Key position = span.start(); position.compareTo(span.end()) < 0; ) {
        CachedBlock block = walk.blockAt(position, span.end());
        if (block == null) {
          return position;
        }
        Key end = min(block.to(), span.end());
        Key stop = walk.take(block, position, end);
        if (stop != null) {
          return stop;
        }
        position = end;
      }
    }
    return spans.hull().end();
  }

  /// Caches the rows of a span, however few they are. The caller needs no latches.
  static void load(
      MvccReader snapshot, RowCache cache, RowCache.Filling filling, KeySpan span, Timestamp at) {
    new CachedScan(snapshot, cache, filling, KeySpans.of(span), at).new Gap(span, null, true)
        .read((_, _) -> false);
  }

  public MvccScan.Outcome run(Rows rows) {
    cache.scans(at);
    BlockWalk walk = new BlockWalk(cache, at, rows);
    Key last = spans.hull().end();
    Key position = spans.hull().start();
    for (int i = 0; i < spans.all().size(); i++) {
      KeySpan span = spans.all().get(i);
      position = span.start().compareTo(position) > 0 ? span.start() : position;
      while (position.compareTo(span.end()) < 0) {
        CachedBlock block = walk.blockAt(position, span.end());
        if (block == null && readAhead(position, last) != null) {
          block = walk.blockAt(position, span.end());
        }
        Key stop;
        if (block != null) {
          Key end = min(block.to(), span.end());
          stop = walk.take(block, position, end);
          position = end;
        } else {
          KeySpan gap = new KeySpan(position, cache.nextBlock(position, last));
          stop = spans.isSingle() ? new Gap(gap, walk, false).read(rows) : lookUp(i, gap, rows);
          position = gap.end();
        }
        if (stop != null) {
          return new MvccScan.Outcome(stop.compareTo(last) < 0 ? stop : null, Map.of());
        }
      }
    }
    return new MvccScan.Outcome(null, Map.of());
  }

  /// Caches the block that starts at a key, if the request's read-ahead budget allows it. Returns
  /// where it stopped, or null if it read nothing.
  private @Nullable Key readAhead(Key from, Key last) {
    if (rowsAhead < cache.blockRows() || !cache.hasRoomForBlock()) {
      return null;
    }
    long left = rowsAhead - cache.blockRows();
    KeySpan gap = new KeySpan(from, cache.nextBlock(from, last));
    Key stop =
        new Gap(gap, null, false)
            .read((_, value) -> {
              Work.checkpoint();
              rowsAhead -= weightOf(value);
              return rowsAhead <= left;
            });
    return stop == null ? gap.end() : stop;
  }

  /// Reads the parts inside the gap of the spans from index `first` on. Returns the key to resume
  /// at if it stopped early.
  private @Nullable Key lookUp(int first, KeySpan gap, Rows rows) {
    List<KeySpan> parts = new ArrayList<>();
    for (KeySpan span : spans.all().subList(first, spans.all().size())) {
      KeySpan part = span.intersect(gap);
      if (part == null) {
        break;
      }
      parts.add(part);
    }
    long found = 0;
    long weight = 0;
    try (VersionCursor cursor = versions.cursor(new KeySpans(parts), at)) {
      for (; cursor.advance(); found++) {
        byte[] value = cursor.value();
        weight += weightOf(value);
        if (rows.accept(cursor.key(), value)) {
          return cursor.key().next();
        }
      }
    }
    if (found >= (long) LONG_SPAN_ROWS * parts.size()) {
      rowsAhead += 2 * weight;
      cacheLongSpans(parts, gap.end());
    }
    return null;
  }

  /// Caches a block at the start of each span that has none yet, while the budget lasts.
  private void cacheLongSpans(List<KeySpan> parts, Key last) {
    Key covered = Key.MIN;
    for (KeySpan part : parts) {
      if (part.start().compareTo(covered) >= 0) {
        covered = readAhead(part.start(), last);
        if (covered == null) {
          return;
        }
      }
    }
  }

  private static int weightOf(byte[] value) {
    return 1 + value.length / ROW_BYTES;
  }

  private static Key min(Key left, Key right) {
    return left.compareTo(right) <= 0 ? left : right;
  }

  /// A span that is read from the engine, and cached block by block.
  private final class Gap {
    private final KeySpan span;
    private final @Nullable BlockWalk walk;
    private final boolean keepsAll;
    private final BlockDraft draft = new BlockDraft(cache.limits());
    private Key from;

    /// @param walk the scan that wants the rows; null if they are read ahead for lookups
    Gap(KeySpan span, @Nullable BlockWalk walk, boolean keepsAll) {
      this.span = span;
      this.walk = walk;
      this.keepsAll = keepsAll;
      from = span.start();
    }

    /// Returns the key to resume at if the receiver has enough.
    @Nullable Key read(MvccScan.Rows rows) {
      try (ForwardCursor cursor = versions.cursor(KeySpans.of(span), at)) {
        cursor.reportNewerTo(draft);
        while (cursor.advance()) {
          draft.add(cursor.key(), cursor.value(), cursor.written());
          boolean enough = rows.accept(cursor.key(), cursor.value());
          if (enough || draft.isFull()) {
            Key next = min(cursor.key().next(), span.end());
            endBlock(next, cursor.takeNewest());
            if (enough) {
              return next;
            }
          }
        }
        endBlock(span.end(), cursor.takeNewest());
      }
      return null;
    }

    private void endBlock(Key to, Timestamp since) {
      if (!from.equals(to) && (keepsAll || !draft.isSmall() || closesGap(to) || isWholeIndex(to))) {
        // The columns of a block that lacked its values stay, for the scans that they served.
        RowBlock.Columns before = walk == null ? null : walk.columnsPassedOver();
        CachedBlock block = draft.build(cache.memory(), from, to, since, before);
        if (block != null && !filling.keep(narrowed(block), !draft.isSmall())) {
          narrows = false;
        }
      }
      draft.clear();
      from = to;
    }

    private CachedBlock narrowed(CachedBlock block) {
      if (!narrows || !cache.memory().wantsNarrower(block)) {
        return block;
      }
      RowBlock.Columns columns = walk == null ? null : walk.columnsInsteadOfValues(block);
      if (columns != null) {
        return block.narrowedTo(columns);
      }
      cache.memory().keepValues(block);
      return block;
    }

    /// A small index is worth caching, because opening the engine iterator dominates its scan.
    private boolean isWholeIndex(Key to) {
      return from.length() <= INDEX_PREFIX_BYTES && to.length() <= INDEX_PREFIX_BYTES;
    }

    /// A block that closes a gap saves the next scan an engine read, however few rows it has.
    private boolean closesGap(Key to) {
      return to.equals(span.end()) && (!from.equals(span.start()) || cache.isBlockEnd(from));
    }
  }
}
