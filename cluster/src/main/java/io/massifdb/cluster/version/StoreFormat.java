package io.massifdb.cluster.version;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The file `format` of a data directory: its format version as a decimal number. Version 1 has no
/// such file.
public final class StoreFormat {
  /// The newest version that this build writes; it reads all earlier ones.
  public static final int CURRENT = VersionRange.THIS_BUILD.newest();

  /// The version that this build writes until a newer one is active.
  public static final int LEAST_WRITTEN = 4;

  private static final String NAME = "format";

  private final Disk disk;
  private final String directory;

  /// @param directory the name of the disk's directory, for messages
  public StoreFormat(Disk disk, String directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /// Returns the version of the directory and changes nothing.
  ///
  /// @throws IllegalStateException if this build cannot read the directory
  public int check() throws IOException {
    if (!disk.exists(NAME)) {
      return 1;
    }
    String text = new String(disk.read(NAME), US_ASCII).strip();
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalStateException(
          "the file 'format' in %s holds no format version; nothing was changed"
              .formatted(directory));
    }
    int version = Integer.parseInt(text);
    if (version > CURRENT) {
      throw new IllegalStateException(
          ("%s has format version %d, and this build reads versions up to %d: use a newer"
                  + " MassifDB; nothing was changed")
              .formatted(directory, version, CURRENT));
    }
    return version;
  }

  /// Raises the directory's version, durably. Must precede every write in that format.
  public void mark(int version) throws IOException {
    if (check() >= version) {
      return;
    }
    String temporary = NAME + ".new";
    try (Disk.AppendFile file = disk.create(temporary, 0)) {
      file.write(0, ByteBuffer.wrap((version + "\n").getBytes(US_ASCII)));
      file.sync();
    }
    disk.rename(temporary, NAME);
    disk.syncDirectory("");
  }
}
