package io.massifdb.backup.restore;

import io.massifdb.backup.archive.DataEntry;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFileReader;
import io.massifdb.backup.restore.catalog.RestoreTask;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.Destination;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Merges the files of a task: for each key the newest version at or before the moment, unless that
/// is a deletion. It holds one file at a time, however long the chain is; files that overlap go
/// through a sorter, which spills to disk.
final class RowsAtMoment {
  private final RestoreTask task;
  private final KeySpan span;
  private final Destination destination;
  private final BulkServices bulk;

  RowsAtMoment(RestoreTask task, KeySpan span, Destination destination, BulkServices bulk) {
    this.task = task;
    this.span = span;
    this.destination = destination;
    this.bulk = bulk;
  }

  /// Visits the rows in key order.
  void forEach(SortedEntries.Visitor visitor) {
    List<DataFile> files = task.files();
    for (int from = 0, to; from < files.size(); from = to) {
      Key last = files.get(from).last();
      for (to = from + 1; to < files.size() && files.get(to).first().compareTo(last) <= 0; to++) {
        last = Collections.max(List.of(last, files.get(to).last()));
      }
      merge(files.subList(from, to), visitor);
    }
  }

  private void merge(List<DataFile> overlapping, SortedEntries.Visitor visitor) {
    Consumer<DataEntry> live =
        entry -> {
          byte[] value = entry.value();
          if (value != null) {
            visitor.visit(entry.key(), value);
          }
        };
    if (overlapping.size() == 1) {
      read(overlapping.getFirst(), live);
      return;
    }
    try (EntrySorter sorter = bulk.sorter(2)) {
      for (DataFile file : overlapping) {
        read(file, entry -> sorter.add(entry.key(), packed(entry)));
      }
      Newest newest = new Newest(live);
      sorter.drain((key, packed) -> newest.add(unpacked(key, packed)));
      newest.flush();
    }
  }

  private void read(DataFile file, Consumer<DataEntry> into) {
    DataFileReader reader = DataFileReader.open(destination, file, task.source().seal());
    Newest newest = new Newest(into);
    for (DataEntry entry = reader.next();
        entry != null && entry.key().compareTo(span.end()) < 0;
        entry = reader.next()) {
      Work.checkpoint();
      bulk.cancelled().run();
      if (entry.key().compareTo(span.start()) >= 0
          && !entry.timestamp().isAfter(task.source().moment())) {
        newest.add(entry);
      }
    }
    newest.flush();
  }

  /// The timestamp, then 1 and the value unless it is a deletion.
  private static byte[] packed(DataEntry entry) {
    byte[] value = entry.value();
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + (value == null ? 0 : 1 + value.length));
    bytes.putLong(entry.timestamp().value());
    return (value == null ? bytes : bytes.put((byte) 1).put(value)).array();
  }

  private static DataEntry unpacked(Key key, byte[] packed) {
    return new DataEntry(
        key,
        new Timestamp(ByteBuffer.wrap(packed).getLong()),
        packed.length == Long.BYTES
            ? null
            : Arrays.copyOfRange(packed, Long.BYTES + 1, packed.length));
  }

  /// Passes on the newest version of each key. The versions of a key arrive together, in any order.
  private static final class Newest {
    private final Consumer<DataEntry> into;
    private @Nullable DataEntry held;

    Newest(Consumer<DataEntry> into) {
      this.into = into;
    }

    void add(DataEntry entry) {
      if (held != null && !held.key().equals(entry.key())) {
        flush();
      }
      if (held == null || entry.timestamp().isAfter(held.timestamp())) {
        held = entry;
      }
    }

    void flush() {
      if (held != null) {
        into.accept(held);
        held = null;
      }
    }
  }
}
