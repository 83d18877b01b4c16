package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.encoding.LocalKeys;
import org.jspecify.annotations.Nullable;

/// Finds the committed erasure around a row. It remembers its last answer, which usually holds for
/// the row's neighbours too. Confined to one thread; close it.
final class ErasureFinder implements AutoCloseable {
  private final EngineReader snapshot;
  private @Nullable EngineIterator entries;

  /// The keys for which [#found] is the answer.
  private @Nullable KeySpan known;

  private @Nullable Erasure found;

  ErasureFinder(EngineReader snapshot) {
    this.snapshot = snapshot;
  }

  @Nullable Erasure around(Key row) {
    if (known == null || !known.contains(row)) {
      known = lookUp(row);
    }
    return found;
  }

  private KeySpan lookUp(Key row) {
    if (entries == null) {
      entries = Erasure.endingIn(snapshot, KeySpan.ALL);
    }
    EngineIterator stored = entries;
    stored.seek(LocalKeys.erasure(row.next()).bytes());
    Erasure next = stored.isValid() ? Erasure.decode(stored.key(), stored.value()) : null;
    if (next != null && next.span().contains(row)) {
      found = next;
      return next.span();
    }
    found = null;
    Key start = row;
    if (known != null && row.compareTo(known.start()) < 0) {
      // A reader that goes backwards needs the other end of the gap.
      stored.seekForPrevious(LocalKeys.erasure(row).bytes());
      start = stored.isValid() ? LocalKeys.endOfErasure(stored.key()) : Key.MIN;
    }
    return new KeySpan(start, next == null ? Key.MAX : next.span().start());
  }

  @Override
  public void close() {
    if (entries != null) {
      entries.close();
    }
  }
}
