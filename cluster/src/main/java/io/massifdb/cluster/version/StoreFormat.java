package io.massifdb.cluster.version;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The file `format` of a data directory: its format version as a decimal number. Version 1 has no
/// such file. In an encrypted directory a word follows the number. No earlier release can parse
/// that, so each refuses the directory, also while no version is active in it yet.
public final class StoreFormat {
  /// The newest version that this build writes; it reads all earlier ones.
  public static final int CURRENT = VersionRange.THIS_BUILD.newest();

  /// The version that this build writes as soon as it opens a store, until a newer one is active.
  public static final int LEAST_WRITTEN = VersionRange.THIS_BUILD.oldest();

  private static final String NAME = "format";

  /// Whether a directory needs a store key. `ENCRYPTING` means that its Raft log is partly plain.
  public enum Protection {
    PLAIN(""),
    ENCRYPTING(" encrypting"),
    ENCRYPTED(" encrypted");

    private final String suffix;

    Protection(String suffix) {
      this.suffix = suffix;
    }
  }

  private record Content(int version, Protection protection) {}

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
    return read().version();
  }

  public Protection protection() throws IOException {
    return read().protection();
  }

  private Content read() throws IOException {
    if (!disk.exists(NAME)) {
      return new Content(1, Protection.PLAIN);
    }
    String line = new String(disk.read(NAME), US_ASCII).strip();
    Protection protection = Protection.PLAIN;
    for (Protection each : Protection.values()) {
      protection = line.endsWith(each.suffix) ? each : protection;
    }
    String text = line.substring(0, line.length() - protection.suffix.length());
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
    return new Content(version, protection);
  }

  /// Raises the directory's version, durably. Must precede every write in that format.
  public void mark(int version) throws IOException {
    Content found = read();
    if (found.version() < version) {
      write(version, found.protection());
    }
  }

  /// Durably records how far the directory is encrypted.
  public void mark(Protection protection) throws IOException {
    write(check(), protection);
  }

  private void write(int version, Protection protection) throws IOException {
    String temporary = NAME + ".new";
    try (Disk.AppendFile file = disk.create(temporary, 0)) {
      file.write(0, ByteBuffer.wrap((version + protection.suffix + "\n").getBytes(US_ASCII)));
      file.sync();
    }
    disk.rename(temporary, NAME);
    disk.syncDirectory("");
  }
}
