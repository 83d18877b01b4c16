package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.rangestore.versions.VersionCursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Walks the committed rows of spans, in either direction. It takes them from the [RowCache] up to
/// the first gap, and from the engine after it. So a scan that stops early, as under a LIMIT, opens
/// no iterator while its rows are cached. Confined to one thread, which holds the spans' latches if
/// the cursor has a cache.
final class BlockCursor implements AutoCloseable {
  /// The cursor asks the cache again after this many rows, or at the end of their block.
  private static final int ROWS_AHEAD = 32;

  private final MvccReader versions;
  private final @Nullable RowCache cache;
  private final Timestamp at;
  private final boolean reverse;

  /// The spans that come after the taken pieces.
  private @Nullable KeySpans rest;

  private List<CachedRows.Piece> pieces = List.of();
  private int nextPiece;
  private int nextRow;
  private @Nullable VersionCursor stored;
  private @Nullable KeySpan missed;
  private Key key = Key.MIN;
  private byte[] value = {};

  /// @param cache null to read only the engine
  BlockCursor(
      MvccReader versions,
      @Nullable RowCache cache,
      KeySpans spans,
      Timestamp at,
      boolean reverse) {
    this.versions = versions;
    this.cache = cache;
    this.rest = spans;
    this.at = at;
    this.reverse = reverse;
  }

  /// Makes the cursor walk these rows, which are all rows of its spans, and so need no latches.
  BlockCursor over(CachedRows all) {
    take(all, null);
    return this;
  }

  boolean advance() {
    while (stored == null) {
      if (nextPiece < pieces.size()) {
        advanceInPieces();
        return true;
      }
      KeySpans spans = rest;
      if (spans == null) {
        return false;
      }
      if (cache == null || !(reverse ? takeLast(cache, spans.hull()) : takeFirst(cache, spans))) {
        return openEngine(spans);
      }
    }
    return advanceIn(stored);
  }

  private void advanceInPieces() {
    CachedRows.Piece piece = pieces.get(nextPiece);
    int index = reverse ? piece.size() - 1 - nextRow : nextRow;
    key = piece.key(index);
    value = piece.value(index);
    if (++nextRow == piece.size()) {
      nextPiece++;
      nextRow = 0;
    }
  }

  private boolean advanceIn(VersionCursor cursor) {
    if (!cursor.advance()) {
      return false;
    }
    key = cursor.key();
    value = cursor.value();
    return true;
  }

  /// Returns false if the spans begin with a gap.
  private boolean takeFirst(RowCache blocks, KeySpans spans) {
    KeySpan hull = spans.hull();
    CachedRows rows = new CachedRows(blocks, spans, at, ROWS_AHEAD, RowBlock::hasValues);
    if (rows.end().compareTo(hull.start()) <= 0) {
      return false;
    }
    KeySpan after = hull.from(rows.end());
    take(rows, after == null ? null : spans.within(after));
    return true;
  }

  /// Returns false if the span ends with a gap.
  private boolean takeLast(RowCache blocks, KeySpan span) {
    Key start = blocks.blockStartBelow(span.end());
    KeySpan last = start == null ? null : span.from(start);
    if (last == null) {
      return false;
    }
    CachedRows rows =
        new CachedRows(blocks, KeySpans.of(last), at, Integer.MAX_VALUE, RowBlock::hasValues);
    if (rows.end().compareTo(last.end()) < 0) {
      return false;
    }
    KeySpan before = span.before(last.start());
    take(rows, before == null ? null : KeySpans.of(before));
    return true;
  }

  private void take(CachedRows rows, @Nullable KeySpans following) {
    pieces = reverse ? rows.pieces().reversed() : rows.pieces();
    nextPiece = 0;
    rest = following;
  }

  private boolean openEngine(KeySpans spans) {
    VersionCursor cursor = versions.cursor(spans, at, reverse);
    stored = cursor;
    boolean found = advanceIn(cursor);
    if (cache != null) {
      KeySpan span = spans.all().getFirst();
      missed = !found ? span : reverse ? span.from(key) : span.before(key.next());
    }
    return found;
  }

  Key key() {
    return key;
  }

  byte[] value() {
    return value;
  }

  /// Returns the span from the start of the gap to the first row in it, or null without a gap.
  @Nullable KeySpan missed() {
    return missed;
  }

  @Override
  public void close() {
    if (stored != null) {
      stored.close();
    }
  }
}
