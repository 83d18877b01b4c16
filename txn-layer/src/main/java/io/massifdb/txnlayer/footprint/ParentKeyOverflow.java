package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// At READ COMMITTED, holds the keys of foreign key parents that must exist at the commit and are
/// too many to keep as objects. The commit refreshes their spans, and rereads the packed keys only
/// if something has changed there. Confined to the transaction's thread.
public final class ParentKeyOverflow {
  private static final int PAGE_BYTES = 32 << 10;
  private static final int PAGES_MAX = 1_024;

  public final ReadSpans spans;
  private final List<ByteBuffer> pages = new ArrayList<>();

  public ParentKeyOverflow(int spansMax) {
    spans = new ReadSpans(spansMax);
  }

  /// Returns false if there is no room.
  public boolean add(Key key, Timestamp seenAt) {
    int bytes = Short.BYTES + key.length();
    if (pages.isEmpty() || pages.getLast().remaining() < bytes) {
      if (bytes > PAGE_BYTES || pages.size() == PAGES_MAX) {
        return false;
      }
      pages.add(ByteBuffer.allocate(PAGE_BYTES));
    }
    pages.getLast().putShort((short) key.length()).put(key.bytes());
    spans.add(KeySpan.of(key), seenAt);
    return true;
  }

  public boolean allPages(Predicate<List<Key>> test) {
    return pages.stream().map(ParentKeyOverflow::keys).allMatch(test);
  }

  private static List<Key> keys(ByteBuffer page) {
    Set<Key> keys = new TreeSet<>();
    ByteBuffer rest = page.duplicate().flip();
    while (rest.hasRemaining()) {
      byte[] key = new byte[rest.getShort()];
      rest.get(key);
      keys.add(new Key(key));
    }
    return List.copyOf(keys);
  }
}
