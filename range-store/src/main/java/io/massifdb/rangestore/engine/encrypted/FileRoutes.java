package io.massifdb.rangestore.engine.encrypted;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A subclass of RocksDB's encrypted file system that also reads plain files, so that a directory
/// can be converted while it is in use. Every new file is encrypted. Thread-safe.
///
/// A file with a damaged header is read as a plain one. RocksDB then finds it corrupt, as it is.
final class FileRoutes {
  private static final String WRAPPER = "_ZN7rocksdb17FileSystemWrapper";
  private static final String STRING =
      "ERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEERKNS_";
  private static final String OPENING =
      STRING + "11FileOptionsEPSt10unique_ptrINS_%sESt14default_deleteISD_EEPNS_14IODebugContextE";
  private static final int WRAPPER_METHODS = 66;

  /// The encrypted file system adds `AddCipher`.
  private static final int METHODS = WRAPPER_METHODS + 1;

  private final Map<Long, KeyRing> rings = new ConcurrentHashMap<>();
  private final long inherited;
  private final VirtualTable table;

  /// @param example an encrypted file system, since the library does not export its methods
  FileRoutes(long example) {
    this.inherited = Native.word(example);
    this.table = new VirtualTable(inherited, METHODS, 0);
    routeReading("17NewSequentialFile" + OPENING.formatted("16FSSequentialFile"));
    routeReading("19NewRandomAccessFile" + OPENING.formatted("18FSRandomAccessFile"));
    routeReading("11GetFileSize" + STRING + "9IOOptionsEPmPNS_14IODebugContextE");
    routeCreation("15NewWritableFile" + OPENING.formatted("14FSWritableFile"));
  }

  /// Turns an encrypted file system that is not in use yet into one of this class.
  void adopt(long fileSystem, KeyRing ring) {
    rings.put(fileSystem, ring);
    Native.setWord(fileSystem, table.pointer());
  }

  void forget(long fileSystem) {
    rings.remove(fileSystem);
  }

  private void routeReading(String method) {
    long plain = Native.symbol(WRAPPER + method);
    int slot = slotOf(plain);
    long encrypted = inherited(slot);
    table.setMethod(
        slot,
        (status, self, name, options, result, debug) -> {
          FileKey key = keyOf(self, name);
          if (key == null) {
            var _ = Native.call(plain, status, self, name, options, result, debug);
          } else {
            CipherProvider.lend(
                key,
                false,
                () -> Native.call(encrypted, status, self, name, options, result, debug));
          }
        });
  }

  private void routeCreation(String method) {
    int slot = slotOf(Native.symbol(WRAPPER + method));
    long encrypted = inherited(slot);
    table.setMethod(
        slot,
        (status, self, name, options, result, debug) ->
            CipherProvider.lend(
                ring(self).newFileKey(),
                true,
                () -> Native.call(encrypted, status, self, name, options, result, debug)));
  }

  private @Nullable FileKey keyOf(long fileSystem, long name) throws IOException {
    Path file = Path.of(new String(Native.slice(name), UTF_8));
    byte[] header = EncryptedFiles.header(file);
    if (header.length == 0 && !Files.isDirectory(file.resolveSibling("."))) {
      // If Java spelled the name otherwise than RocksDB, an encrypted file would pass for plain.
      throw new IOException("the folder of " + file + " cannot be found");
    }
    return KeyRing.keyIdOf(header).isPresent()
        ? ring(fileSystem).open(header, file.toString())
        : null;
  }

  private KeyRing ring(long fileSystem) {
    return Objects.requireNonNull(rings.get(fileSystem));
  }

  private long inherited(int slot) {
    return Native.word(inherited + (long) slot * Native.WORD);
  }

  private static int slotOf(long wrapperMethod) {
    long methods = VirtualTable.exported("_ZTVN7rocksdb17FileSystemWrapperE");
    for (int slot = 0; slot < WRAPPER_METHODS; slot++) {
      if (Native.word(methods + (long) slot * Native.WORD) == wrapperMethod) {
        return slot;
      }
    }
    throw new AssertionError("RocksDB's file system lacks a method");
  }
}
