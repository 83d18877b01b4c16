package io.massifdb.backup.archive;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.seam.RandomSource;
import java.util.Arrays;
import java.util.Optional;

/// Files that are read whole, such as manifests. A file's name is sealed into it, so one that was
/// moved within its collection is refused.
public final class Documents {
  private static final int CONTENT_BYTES_MAX = Destination.FILE_BYTES_MAX;

  private Documents() {}

  public static void write(
      Destination destination, String name, Seal seal, byte[] content, RandomSource random) {
    destination.put(name, wrap(name, seal, content, random));
  }

  /// Returns whether the file now holds this content, whichever attempt wrote it.
  public static boolean writeIfAbsent(
      Destination destination, String name, Seal seal, byte[] content, RandomSource random) {
    if (destination.putIfAbsent(name, wrap(name, seal, content, random))) {
      return true;
    }
    // Two encryptions of the same content differ.
    Envelope found = Envelope.fetch(destination, name);
    return Arrays.equals(found.label(), seal.label())
        && Arrays.equals(unwrap(found, seal), content);
  }

  /// Empty if there is no such file.
  public static Optional<byte[]> read(Destination destination, String name, Seal seal) {
    return destination
        .get(name, Destination.FILE_BYTES_MAX)
        .map(file -> unwrap(new Envelope(name, file), seal));
  }

  public static byte[] require(Destination destination, String name, Seal seal) {
    return unwrap(Envelope.fetch(destination, name), seal);
  }

  private static byte[] wrap(String name, Seal seal, byte[] content, RandomSource random) {
    if (content.length > CONTENT_BYTES_MAX) {
      throw new ArchiveException(
          ArchiveException.Kind.UNSUPPORTED,
          "backup file \"%s\" would exceed %s bytes".formatted(name, CONTENT_BYTES_MAX));
    }
    BlockOutput output = new BlockOutput(name, Envelope.Content.DOCUMENT, seal, random);
    output.writeNumber(content.length);
    output.write(content, 0, content.length);
    return output.finish();
  }

  private static byte[] unwrap(Envelope file, Seal seal) {
    BlockInput input = file.open(Envelope.Content.DOCUMENT, seal);
    byte[] content = input.read(new byte[0], 0, input.readLength(CONTENT_BYTES_MAX));
    if (input.hasMore()) {
      throw input.damaged("bytes follow its content");
    }
    return content;
  }
}
