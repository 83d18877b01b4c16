package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.rangestore.engine.encrypted.EncryptedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/// Rewrites the files of an open engine that are plain or under an older key. A crash at any moment
/// leaves each file in its old or its new form. Not thread-safe.
///
/// RocksDB compacts each SST file into its own level. It replaces the manifest, `CURRENT` and its
/// empty write-ahead log whenever it opens.
final class Reencryption {
  /// A step rewrites about this much, so it needs little free space and ends soon.
  private static final long STEP_BYTES = 32 << 20;

  /// Adjacent files of one level.
  private record Run(ColumnFamilyHandle family, int level, List<String> files) {}

  private final Path directory;
  private final KeyRing ring;
  private final RocksDB database;
  private final List<ColumnFamilyHandle> families;

  /// The rest of the present pass. Reading all headers for each step would take quadratic time.
  private final Deque<Run> runs = new ArrayDeque<>();

  Reencryption(Path directory, KeyRing ring, RocksDB database, List<ColumnFamilyHandle> families) {
    this.directory = directory;
    this.ring = ring;
    this.database = database;
    this.families = List.copyOf(families);
  }

  /// The info logs of a plain engine quote keys of rows. Call this before the engine opens.
  static void deleteInfoLogs(Path directory) throws IOException {
    for (Path file : Folders.list(directory)) {
      if (String.valueOf(file.getFileName()).startsWith("LOG")) {
        Files.deleteIfExists(file);
      }
    }
  }

  /// Returns false if nothing was left to do.
  boolean step() throws IOException, RocksDBException {
    if (runs.isEmpty()) {
      rewriteSmallFiles();
      for (ColumnFamilyHandle family : families) {
        for (LevelMetaData level : database.getColumnFamilyMetaData(family).levels()) {
          plan(family, level);
        }
      }
    }
    Run run = runs.poll();
    if (run != null) {
      compact(run);
    }
    return run != null;
  }

  /// RocksDB neither changes these files nor keeps them open.
  private void rewriteSmallFiles() throws IOException {
    for (Path file : Folders.list(directory)) {
      String name = String.valueOf(file.getFileName());
      if (name.matches("(IDENTITY|OPTIONS-\\d+)\\.new")) {
        Files.deleteIfExists(file);
      } else if (name.matches("IDENTITY|OPTIONS-\\d+") && FileHeaders.isOutdated(file, ring)) {
        Folders.write(file, EncryptedFiles.encrypt(ring, EncryptedFiles.read(ring, file)));
      }
    }
  }

  private void plan(ColumnFamilyHandle family, LevelMetaData level) throws IOException {
    List<String> files = new ArrayList<>();
    long bytes = 0;
    for (SstFileMetaData file : level.files()) {
      boolean outdated = FileHeaders.isOutdated(Path.of(file.path(), file.fileName()), ring);
      // The files of level 0 overlap, so each keeps its place in their order.
      if (!outdated || level.level() == 0 || bytes >= STEP_BYTES) {
        files = new ArrayList<>();
        bytes = 0;
      }
      if (outdated) {
        if (files.isEmpty()) {
          runs.add(new Run(family, level.level(), files));
        }
        files.add(file.fileName());
        bytes += file.size();
      }
    }
  }

  private void compact(Run run) throws RocksDBException {
    try (CompactionOptions options = new CompactionOptions()) {
      if (run.level() > 0) {
        options.setOutputFileSizeLimit(FamilyOptions.DATA_FILE_BYTES);
      }
      var _ = database.compactFiles(options, run.family(), run.files(), run.level(), 0, null);
    } catch (RocksDBException e) {
      // Another compaction has taken, moved or removed a file. The next pass sees what is left.
      Status status = e.getStatus();
      if (status == null
          || (status.getCode() != Status.Code.Aborted
              && status.getCode() != Status.Code.InvalidArgument)) {
        throw e;
      }
    }
  }
}
