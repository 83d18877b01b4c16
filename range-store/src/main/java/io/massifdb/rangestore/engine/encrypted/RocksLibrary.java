package io.massifdb.rangestore.engine.encrypted;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/// Decides whether the loaded native library is the one whose object layouts this package knows.
final class RocksLibrary {
  /// The hash of `librocksdbjni-linux64.so` in rocksdbjni 11.14.0. ADR 0115 lists what to check
  /// before it is changed.
  private static final String SHA_256 =
      "0d14658d8e552cdf0e271a00615d884040df71740a40e7dc08c4681507f1e237";

  private static final String ADVICE = "; use an encrypted volume instead";

  /// Only success is remembered, because a failure to read the library may pass.
  private static volatile boolean accepted;

  private RocksLibrary() {}

  /// Returns why this process cannot encrypt, if it cannot.
  static Optional<String> obstacle() {
    if (accepted) {
      return Optional.empty();
    }
    String obstacle = ofPlatform(System.getProperty("os.name"), System.getProperty("os.arch"));
    if (obstacle == null) {
      RocksDB.loadLibrary();
      obstacle = ofFile(loadedFile());
    }
    accepted = obstacle == null;
    return Optional.ofNullable(obstacle);
  }

  static @Nullable String ofPlatform(String system, String processor) {
    return system.equals("Linux") && processor.equals("amd64")
        ? null
        : "encryption at rest needs Linux on x86-64 with glibc, but this is %s on %s%s"
            .formatted(system, processor, ADVICE);
  }

  static @Nullable String ofFile(Path library) {
    try (InputStream file = Files.newInputStream(library);
        DigestInputStream hashed =
            new DigestInputStream(file, MessageDigest.getInstance("SHA-256"))) {
      hashed.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(hashed.getMessageDigest().digest()).equals(SHA_256)
          ? null
          : "encryption at rest needs the RocksDB library for glibc that comes with MassifDB, but "
              + library
              + " is another one"
              + ADVICE;
    } catch (IOException | NoSuchAlgorithmException e) {
      return "encryption at rest cannot check the RocksDB library %s: %s".formatted(library, e);
    }
  }

  /// Asks the dynamic loader, because RocksDB prefers a library on `java.library.path` to its own.
  private static Path loadedFile() {
    try (Arena arena = Arena.ofConfined()) {
      // A `Dl_info` is four pointers, and the first is the file's name.
      MemorySegment info = arena.allocate(ValueLayout.JAVA_LONG, 4);
      long function = Native.symbol("Java_org_rocksdb_RocksDB_version");
      var _ = Native.call(Native.symbol("dladdr"), function, info.address());
      long name = Native.word(info.address());
      if (name == 0) {
        throw new AssertionError("the dynamic loader does not know the RocksDB library");
      }
      return Path.of(Native.cString(name));
    }
  }
}
