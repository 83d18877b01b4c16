package io.massifdb.rangestore.engine.encrypted;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.KeyRing;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Env;
import org.rocksdb.RocksEnv;

/// A RocksDB `Env` that encrypts every file that it creates, apart from the info log.
///
/// ```
/// RocksDB -> FileRoutes -> RocksDB's encrypted file system -> CipherProvider, CipherStreams
///                       -> the plain file system, to read a file without a header
/// ```
///
/// Close it once, after all that uses it.
public final class EncryptedEnv implements AutoCloseable {
  private static @Nullable FileRoutes sharedRoutes;

  private final FileRoutes routes;
  private final long fileSystem;
  private final Env env;

  private EncryptedEnv(KeyRing ring) {
    long base = Native.call(Native.symbol("_ZN7rocksdb3Env7DefaultEv"), 0, 0);
    long handle =
        Native.call(
            Native.symbol(
                "_ZN7rocksdb15NewEncryptedEnvEPNS_3EnvERKSt10shared_ptrINS_18EncryptionProviderEE"),
            base,
            CipherProvider.SHARED_POINTER);
    this.fileSystem =
        Native.word(Native.call(Native.symbol("_ZNK7rocksdb3Env13GetFileSystemEv"), handle, 0));
    this.routes = prepareProcess(fileSystem);
    this.env = wrap(handle);
    routes.adopt(fileSystem, ring);
  }

  /// Returns why this process cannot encrypt RocksDB's files, if it cannot.
  public static Optional<String> obstacle() {
    return RocksLibrary.obstacle();
  }

  /// Creates an environment and tests it.
  ///
  /// @param folder where the test may write a file
  public static EncryptedEnv open(KeyRing ring, Path folder) throws IOException {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw new EncryptionException(obstacle.get());
    }
    StackReserve.check();
    EncryptedEnv opened = new EncryptedEnv(ring);
    try {
      SelfTest.run(opened.env, ring, folder);
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
    return opened;
  }

  private static synchronized FileRoutes prepareProcess(long fileSystem) {
    if (sharedRoutes == null) {
      skipDestructorsAtExit();
      sharedRoutes = new FileRoutes(fileSystem);
    }
    return sharedRoutes;
  }

  /// When the process exits, a destructor of RocksDB waits for its background threads. The JVM has
  /// stopped by then, and blocks each thread that calls into it or detaches from it, so the process
  /// would never end. Exit handlers run in reverse order, and this one is `_exit` itself. It runs
  /// after Java's shutdown hooks, and keeps the exit code.
  private static void skipDestructorsAtExit() {
    if ((int) Native.call(Native.symbol("on_exit"), Native.symbol("_exit"), 0) != 0) {
      throw new OutOfMemoryError("on_exit failed");
    }
  }

  private static Env wrap(long handle) {
    try {
      Constructor<RocksEnv> constructor = RocksEnv.class.getDeclaredConstructor(long.class);
      constructor.setAccessible(true);
      return constructor.newInstance(handle);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("RocksEnv has no constructor from a handle", e);
    }
  }

  public Env env() {
    return env;
  }

  @Override
  public void close() {
    routes.forget(fileSystem);
    // `RocksEnv.close` fails, because the library exports its native method under another name.
    long handle = env.getNativeHandle();
    long deletingDestructor = Native.word(Native.word(handle) + Native.WORD);
    var _ = Native.call(deletingDestructor, handle, 0);
  }
}
