package io.massifdb.server.command.cert;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.rangestore.engine.Folders;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.security.PemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;

/// Writes certificates, keys and revocation lists as PEM. A file appears whole, and a key is never
/// open to others.
final class CertificateFiles {
  private final boolean overwrite;

  CertificateFiles(boolean overwrite) {
    this.overwrite = overwrite;
  }

  /// Called for all files before the first is written.
  void requireFree(Path... files) {
    for (Path file : files) {
      if (!overwrite && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new IllegalStateException(
            file + " exists already, and nothing was changed; --overwrite replaces it");
      }
    }
  }

  void write(Path file, PrivateKey key) {
    write(file, PemFiles.encode(key).getBytes(US_ASCII), "rw-------");
  }

  void writeCertificates(Path file, List<X509Certificate> certificates)
      throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      text.append(PemFiles.encode(certificate));
    }
    write(file, text.toString().getBytes(US_ASCII), "rw-r--r--");
  }

  void writeLists(Path file, List<X509CRL> lists) throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509CRL list : lists) {
      text.append(PemFiles.encode(list));
    }
    write(file, text.toString().getBytes(US_ASCII), "rw-r--r--");
  }

  void copy(Path from, Path to) throws IOException {
    write(to, Files.readAllBytes(from), "rw-r--r--");
  }

  private void write(Path file, byte[] content, String mode) {
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    boolean posix = directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    try {
      if (posix) {
        Files.createDirectories(
            directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } else {
        Files.createDirectories(directory);
      }
      // A temporary file is created with owner-only permissions.
      Path temporary = Files.createTempFile(directory, ".new", "");
      try {
        Files.write(temporary, content);
        // Else a power failure could leave an empty file in the place of the authority's key.
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
          channel.force(true);
        }
        if (posix) {
          Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(mode));
        }
        if (overwrite) {
          Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } else {
          Files.move(temporary, file);
        }
        if (posix) {
          Folders.sync(directory);
        }
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + FileFailures.reason(e), e);
    }
  }
}
