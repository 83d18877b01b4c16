package io.massifdb.rangestore.engine.encrypted;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.KeyRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.CompressionType;
import org.rocksdb.Env;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;

/// Checks, before an environment touches data, that RocksDB and Java read each other's encrypted
/// files. A faulty cipher would otherwise look like corruption, and cost the node its replicas.
final class SelfTest {
  private static final String TEXT = "a text that only the right key reveals";

  private SelfTest() {}

  static void run(Env env, KeyRing ring, Path folder) throws IOException {
    Path file = folder.resolve("SELF-TEST");
    try (Options options =
        new Options().setEnv(env).setCompressionType(CompressionType.NO_COMPRESSION)) {
      write(options, file);
      byte[] content = EncryptedFiles.read(ring, file);
      if (hasText(Files.readAllBytes(file)) || !hasText(content)) {
        throw new EncryptionException("the self-test of encryption found a wrong file");
      }
      verify(options, Files.write(file, EncryptedFiles.encrypt(ring, content)));
      verify(options, Files.write(file, content));
    } catch (RocksDBException e) {
      throw new EncryptionException("the self-test of encryption failed: " + e.getMessage());
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static void write(Options options, Path file) throws RocksDBException {
    try (EnvOptions defaults = new EnvOptions();
        SstFileWriter writer = new SstFileWriter(defaults, options)) {
      writer.open(file.toString());
      writer.put(new byte[1], TEXT.getBytes(ISO_8859_1));
      writer.finish();
    }
  }

  private static void verify(Options options, Path file) throws RocksDBException {
    try (SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
    }
  }

  private static boolean hasText(byte[] bytes) {
    return new String(bytes, ISO_8859_1).contains(TEXT);
  }
}
