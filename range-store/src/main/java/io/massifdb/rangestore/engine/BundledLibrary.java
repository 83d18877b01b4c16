package io.massifdb.rangestore.engine;

import org.rocksdb.util.Environment;

/// Tells what the class path has of RocksDB, without loading its native library.
public final class BundledLibrary {
  private BundledLibrary() {}

  /// The other methods need these classes.
  public static boolean hasClasses() {
    return BundledLibrary.class.getResource("/org/rocksdb/RocksDB.class") != null;
  }

  public static boolean fitsThisPlatform() {
    return Environment.class.getResource("/" + Environment.getJniLibraryFileName("rocksdb"))
        != null;
  }

  /// Whether this is a Linux whose C library is musl, such as Alpine.
  public static boolean needsMusl() {
    return Environment.isUnix() && Environment.isMuslLibc();
  }
}
