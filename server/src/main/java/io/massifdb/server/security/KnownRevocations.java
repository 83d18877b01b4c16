package io.massifdb.server.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.rangestore.log.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/// The file `revocations.pem` in the data directory: the lists that a node has seen, each with its
/// authority. With it, a restart without `ca.crl` lets no revoked certificate back in.
final class KnownRevocations {
  private static final String FILE = "revocations.pem";
  private static final String DRAFT = FILE + ".new";

  private final Path data;
  private Revocations stored;

  /// @throws IllegalArgumentException if the file is damaged
  KnownRevocations(Path data) {
    this.data = data;
    Path file = data.resolve(FILE);
    try {
      stored =
          Files.notExists(file)
              ? Revocations.NONE
              : Revocations.read(file, PemFiles.certificates(file));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + "; make sure that --certs has the latest ca.crl, and delete this file",
          e);
    }
  }

  Revocations stored() {
    return stored;
  }

  /// Writes only what has changed.
  void store(Revocations revocations) throws IOException {
    if (revocations.equals(stored) || revocations.lists().isEmpty()) {
      return;
    }
    StringBuilder text = new StringBuilder();
    try {
      for (Revocations.Signed signed : revocations.lists()) {
        text.append(PemFiles.encode(signed.authority())).append(PemFiles.encode(signed.list()));
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
    Disk disk = new FileDisk(data);
    try (Disk.AppendFile file = disk.create(DRAFT, 0)) {
      file.write(0, ByteBuffer.wrap(text.toString().getBytes(US_ASCII)));
      file.sync();
    }
    disk.rename(DRAFT, FILE);
    disk.syncDirectory("");
    stored = revocations;
  }
}
