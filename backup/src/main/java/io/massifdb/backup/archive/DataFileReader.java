package io.massifdb.backup.archive;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import org.jspecify.annotations.Nullable;

/// The entries of a data file, in the order in which they were written. It holds the compressed
/// file and one block. Confined to one thread at a time.
public final class DataFileReader {
  private static final byte[] NOTHING = new byte[0];

  private final DataFile file;
  private final BlockInput input;
  private Key last = Key.MIN;
  private long lastTimestamp;
  private long entries;

  private DataFileReader(DataFile file, BlockInput input) {
    this.file = file;
    this.input = input;
  }

  /// Fetches the file, and checks that all of it is what the manifest describes.
  public static DataFileReader open(Destination destination, DataFile file, Seal seal) {
    String name = file.name();
    byte[] bytes =
        destination
            .get(name, file.bytes())
            .orElseThrow(() -> ArchiveException.missing(destination, name));
    Envelope envelope = new Envelope(name, bytes);
    if (!Envelope.statedChecksum(bytes).equals(file.sha256())) {
      throw ArchiveException.damaged(name, "it is not the file that the manifest describes");
    }
    return new DataFileReader(file, envelope.open(Envelope.Content.ENTRIES, seal));
  }

  /// Null at the end. Every key lies in the file's [DataFile#span].
  public @Nullable DataEntry next() {
    if (input.hasMore() != (entries < file.entries())) {
      throw input.damaged("it does not have " + file.entries() + " entries");
    }
    if (entries == file.entries()) {
      return null;
    }
    int shared = input.readLength(last.length());
    int rest = input.readLength(DataEntry.PART_BYTES_MAX - shared);
    Key key = new Key(input.read(last.bytes(), shared, rest));
    if (key.compareTo(entries == 0 ? file.first() : last) < 0 || key.compareTo(file.last()) > 0) {
      throw input.damaged("its keys are out of order");
    }
    long zigzag = input.readNumber();
    lastTimestamp += (zigzag >>> 1) ^ -(zigzag & 1);
    if (lastTimestamp < 0) {
      throw input.damaged("it holds a negative timestamp");
    }
    int valueMark = input.readLength(DataEntry.PART_BYTES_MAX + 1);
    byte[] value = valueMark == 0 ? null : input.read(NOTHING, 0, valueMark - 1);
    last = key;
    entries++;
    return new DataEntry(key, new Timestamp(lastTimestamp), value);
  }
}
