package io.massifdb.ddl.store;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The log of recent DDL commits, which lets a node read only the descriptors that changed. It is a
/// ring buffer: an entry overwrites the one from [#LENGTH] versions earlier. A version has no entry
/// if it is too old, if it named too many objects, or if format 2 wrote it.
final class CatalogLog {
  static final int LENGTH = 1024;

  /// Keeps an entry far below the size limit of a row.
  private static final int OBJECTS_MAX = 10_000;

  /// One commit.
  ///
  /// @param written the keys of the descriptors that it wrote
  /// @param read the ids of the other objects that its DDL read
  record Entry(long version, List<Key> written, List<Long> read) {}

  private CatalogLog() {}

  /// The key and value to write; empty if the entry is too large.
  static Optional<KeyValue> stored(Entry entry) {
    return entry.written().size() + entry.read().size() > OBJECTS_MAX
        ? Optional.empty()
        : Optional.of(new KeyValue(key(entry.version()), CatalogLogCodec.encode(entry)));
  }

  /// Returns the entries of the versions in `(after, upTo]`, or empty if any is missing.
  static Optional<List<Entry>> read(Transaction reader, long after, long upTo) {
    if (upTo - after > LENGTH) {
      return Optional.empty();
    }
    List<Entry> entries = new ArrayList<>();
    for (byte[] value :
        reader
            .reads()
            .read(
                LongStream.rangeClosed(after + 1, upTo).mapToObj(CatalogLog::key).toList(),
                ReadSpec.PLAIN)
            .values()) {
      Entry entry = value == null ? null : CatalogLogCodec.decode(value);
      if (entry == null || entry.version() != after + 1 + entries.size()) {
        return Optional.empty();
      }
      entries.add(entry);
    }
    return Optional.of(entries);
  }

  private static Key key(long version) {
    return Keys.append(CatalogKeys.LOG, CatalogKeys.longBytes(version % LENGTH));
  }
}
