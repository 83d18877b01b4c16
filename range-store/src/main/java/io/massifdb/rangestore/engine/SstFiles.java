package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.engine.encrypted.EncryptedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;
import org.rocksdb.Status;

/// Builds SST files and hands them to RocksDB, through a folder of temporary files. Thread-safe.
///
/// The bytes that callers get and give are plain, because other nodes have other keys. An encrypted
/// engine never has them plain on disk.
final class SstFiles implements AutoCloseable {
  private final Path folder;
  private final @Nullable KeyRing ring;
  private final AtomicLong names = new AtomicLong();
  private final EnvOptions environment = new EnvOptions();
  private final IngestExternalFileOptions ingestion = new IngestExternalFileOptions();
  private final Options options;

  /// Removes the files that a crash left in the folder.
  SstFiles(Path folder, DBOptions database, ColumnFamilyOptions family, @Nullable KeyRing ring) {
    this.folder = folder;
    this.ring = ring;
    // The writer would use the bottommost compression, which is several times as costly for a bulk
    // load.
    this.options =
        new Options(database, family)
            .setBottommostCompressionType(CompressionType.DISABLE_COMPRESSION_OPTION);
    ingestion.setMoveFiles(true);
    try (Stream<Path> left = Files.list(Files.createDirectories(folder))) {
      left.forEach(SstFiles::delete);
    } catch (IOException e) {
      throw new EngineFailure("cannot use the folder " + folder, e);
    }
  }

  private Path newPath() {
    return folder.resolve(names.incrementAndGet() + ".sst");
  }

  byte[] build(Engine.FileContent content) {
    Path path = newPath();
    try (SstFileWriter writer = new SstFileWriter(environment, options)) {
      writer.open(path.toString());
      content.writeTo((key, value) -> put(writer, key, value));
      writer.finish();
      return ring == null ? Files.readAllBytes(path) : EncryptedFiles.read(ring, path);
    } catch (RocksDBException | IOException e) {
      throw new EngineFailure("writing an SST file failed: " + e.getMessage(), e);
    } finally {
      delete(path);
    }
  }

  private static void put(SstFileWriter writer, byte[] key, byte[] value) {
    try {
      writer.put(key, value);
    } catch (RocksDBException e) {
      throw new EngineFailure("writing an SST file failed: " + e.getMessage(), e);
    }
  }

  /// The file needs no sync here, because RocksDB syncs the files that it ingests.
  void ingest(RocksDB database, ColumnFamilyHandle family, byte[] file) {
    Path path = newPath();
    try {
      Files.write(path, ring == null ? file : EncryptedFiles.encrypt(ring, file));
      boolean ingested;
      do {
        ingested = tryToIngest(database, family, path);
      } while (!ingested);
    } catch (RocksDBException | IOException e) {
      throw new EngineFailure("ingesting an SST file failed: " + e.getMessage(), e);
    } finally {
      delete(path);
    }
  }

  /// RocksDB first flushes the keys that the file overlaps. Its wait for that flush can end with an
  /// earlier one (see [DurableFlush]); it then notices, changes nothing and asks for a retry.
  private boolean tryToIngest(RocksDB database, ColumnFamilyHandle family, Path path)
      throws RocksDBException {
    try {
      database.ingestExternalFile(family, List.of(path.toString()), ingestion);
      return true;
    } catch (RocksDBException e) {
      if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.TryAgain) {
        return false;
      }
      throw e;
    }
  }

  private static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new EngineFailure("cannot delete " + path, e);
    }
  }

  @Override
  public void close() {
    options.close();
    ingestion.close();
    environment.close();
  }
}
