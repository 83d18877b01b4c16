package io.massifdb.rangestore.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/// Opens each SST file of an engine once, when the engine opens.
///
/// With a limit on its open files, RocksDB opens most of them only when a read needs them. A file
/// that is missing or cut short would then fail a statement days later, instead of being repaired
/// before the node serves.
final class LiveFileCheck {
  private LiveFileCheck() {}

  /// Throws the failure of a file that does not open. A missing file counts as corruption.
  static void run(RocksDB database, Options options) throws RocksDBException {
    // Otherwise a compaction could delete a file between the listing and its check.
    database.disableFileDeletions();
    try {
      Optional<RocksDBException> failure =
          database.getLiveFilesMetaData().parallelStream()
              .flatMap(file -> failureOf(Path.of(file.path(), file.fileName()), options).stream())
              .findFirst();
      if (failure.isPresent()) {
        throw failure.get();
      }
    } finally {
      database.enableFileDeletions();
    }
  }

  private static Optional<RocksDBException> failureOf(Path file, Options options) {
    if (Files.notExists(file)) {
      String message = "the file " + file + " is missing";
      return Optional.of(
          new RocksDBException(
              message, new Status(Status.Code.Corruption, Status.SubCode.None, message)));
    }
    try (SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      return Optional.empty();
    } catch (RocksDBException e) {
      return Optional.of(e);
    }
  }
}
