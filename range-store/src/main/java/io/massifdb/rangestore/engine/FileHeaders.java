package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.rangestore.engine.KeyUsage.Amount;
import io.massifdb.rangestore.engine.encrypted.EncryptedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds out from their headers which keys the files of an engine's folder need. The engine may be
/// open. Nothing is changed.
public final class FileHeaders {
  private static final Set<String> WITHOUT_DATA = Set.of("LOCK", "LOG", "DAMAGED");

  private FileHeaders() {}

  /// Refuses a folder that has a file under a key that is not given. RocksDB would report such a
  /// file as corrupt, and a repair would then discard it.
  static void checkKeys(Path folder, @Nullable KeyRing ring) throws IOException {
    for (Path file : files(folder)) {
      byte[] header;
      try {
        header = EncryptedFiles.header(file);
      } catch (IOException _) {
        // A repair must get past an unreadable file. RocksDB reports it if it needs it.
        continue;
      }
      if (KeyRing.keyIdOf(header).isPresent()) {
        if (ring == null) {
          throw new EncryptionException(file + " is encrypted, but no store key was given");
        }
        var _ = ring.open(header, file.toString());
      }
    }
  }

  public static KeyUsage usage(Path folder) throws IOException {
    Amount plain = Amount.NONE;
    Map<Long, Amount> byKey = new HashMap<>();
    for (Path file : files(folder)) {
      // A file that has just been created or deleted has no length.
      Amount amount = new Amount(1, file.toFile().length());
      byte[] header = amount.bytes() == 0 ? new byte[0] : EncryptedFiles.header(file);
      OptionalLong id = KeyRing.keyIdOf(header);
      if (id.isPresent()) {
        byKey.merge(id.getAsLong(), amount, Amount::plus);
      } else if (header.length > 0) {
        plain = plain.plus(amount);
      }
    }
    return new KeyUsage(plain, byKey);
  }

  /// Whether the file exists, and is plain or under a key that is no longer the active one.
  static boolean isOutdated(Path file, KeyRing ring) throws IOException {
    byte[] header = EncryptedFiles.header(file);
    return header.length > 0
        && !KeyRing.keyIdOf(header).equals(OptionalLong.of(ring.keys().getFirst().id()));
  }

  private static List<Path> files(Path folder) throws IOException {
    return Folders.list(folder).stream()
        .filter(file -> !WITHOUT_DATA.contains(String.valueOf(file.getFileName())))
        .filter(Files::isRegularFile)
        .toList();
  }
}
