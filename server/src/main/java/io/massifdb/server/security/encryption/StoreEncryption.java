package io.massifdb.server.security.encryption;

import io.massifdb.cluster.membership.IdentityFile;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.cluster.version.StoreFormat.Protection;
import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.encryption.WrappingKey;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.rangestore.engine.encrypted.EncryptedEnv;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.security.encryption.DataKeysFile.Keys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys of an encrypted data directory that is in use. Thread-safe.
///
/// A plain directory becomes encrypted in steps, each of which a start after a crash repeats:
///
/// ```
/// the file keys is written -> format says "encrypting" -> Conversion -> format says "encrypted"
/// ```
///
/// From then on all new files are encrypted, and [EngineRewrite] replaces the engine's old ones.
///
/// Only the file `keys` depends on the store key. So a rotation is one atomic write, after which
/// nothing in the directory needs the old key.
public final class StoreEncryption {
  private static final Logger LOG = LoggerFactory.getLogger(StoreEncryption.class);

  private final DataKeysFile file;
  private final KeySource source;
  private final RandomSource random;
  private final KeyRing ring;
  private final ReentrantLock rotating = new ReentrantLock();
  private volatile WrappingKey storeKey;

  private StoreEncryption(DataKeysFile file, KeySource source, Keys keys, RandomSource random) {
    this.file = file;
    this.source = source;
    this.random = random;
    this.ring = new KeyRing(keys.dataKeys(), random);
    this.storeKey = keys.storeKey();
  }

  /// Checks that a node can start on the directory, which may be absent. Changes nothing.
  ///
  /// @param source null if the operator gave no key
  /// @throws IllegalStateException with the reason for a refusal
  public static void check(Path data, @Nullable KeySource source) {
    try {
      if (source != null) {
        requireSupport();
        if (source.liesIn(data)) {
          throw new EncryptionException(
              source + " lies in the data directory, where it protects nothing");
        }
        var _ = source.keys();
      }
      WrappingKey present = hasKeys(data) ? read(data, source).storeKey() : null;
      if (source != null && Files.isDirectory(data) && protection(data) == Protection.PLAIN) {
        // A directory that has keys has passed this check, even if it has lost its file `format`.
        if (present == null) {
          requireMigrated(data);
        }
        Conversion.requirePossible(data);
      }
      if (source != null) {
        WrappingKey first = source.keys().getFirst();
        if (present == null || present.id() != first.id()) {
          source.confirm(first);
        }
      }
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private static IllegalStateException refusal(IOException cause) {
    return new IllegalStateException(FileFailures.reason(cause) + "; nothing was changed", cause);
  }

  private static void requireSupport() throws EncryptionException {
    Optional<String> obstacle = EncryptedEnv.obstacle();
    if (obstacle.isPresent()) {
      throw new EncryptionException(obstacle.get());
    }
  }

  /// An earlier release cannot open an encrypted directory, and may take over until the migration.
  private static void requireMigrated(Path data) throws IOException {
    if (format(data).check() < StoreFormat.LEAST_WRITTEN && isMember(data)) {
      throw new EncryptionException(
          ("%s cannot be encrypted until the upgrade to format version %d is done: start the node"
                  + " without the key, and give the key once it has served")
              .formatted(data, StoreFormat.LEAST_WRITTEN));
    }
  }

  private static boolean isMember(Path data) throws IOException {
    return new IdentityFile(new FileDisk(data)).read().isPresent();
  }

  private static StoreFormat format(Path data) throws IOException {
    return new StoreFormat(new FileDisk(data), data.toString());
  }

  private static Protection protection(Path data) throws IOException {
    return Files.isDirectory(data) ? format(data).protection() : Protection.PLAIN;
  }

  private static boolean hasKeys(Path data) throws IOException {
    return protection(data) != Protection.PLAIN || new DataKeysFile(data).exists();
  }

  private static Keys read(Path data, @Nullable KeySource source) throws IOException {
    DataKeysFile file = new DataKeysFile(data);
    if (source == null) {
      throw new EncryptionException(
          "%s is encrypted: give store key %s with --store-key-file or --store-key-command"
              .formatted(data, file.storeKeyId()));
    }
    return file.read(source);
  }

  /// Opens the directory for a node that holds its lock. It encrypts a plain directory first, and
  /// moves one that is under an older key of the source to the first. Blocks.
  ///
  /// @return null if the directory is plain and there is no source
  /// @throws IllegalStateException as [#check] does
  public static @Nullable StoreEncryption open(
      Path data, @Nullable KeySource source, RandomSource random) throws IOException {
    check(data, source);
    if (source == null) {
      return null;
    }
    if (protection(data) != Protection.ENCRYPTED) {
      encrypt(data, source, random);
    }
    DataKeysFile file = new DataKeysFile(data);
    StoreEncryption opened = new StoreEncryption(file, source, file.read(source), random);
    WrappingKey first = source.keys().getFirst();
    if (opened.storeKey.id() != first.id()) {
      opened.moveTo(first);
    }
    return opened;
  }

  private static void encrypt(Path data, KeySource source, RandomSource random) throws IOException {
    StoreFormat format = format(data);
    try (Closeable _ = Conversion.lock(data)) {
      DataKeysFile file = new DataKeysFile(data);
      if (!file.exists()) {
        file.write(new Keys(source.keys().getFirst(), List.of(WrappingKey.generate(random))));
      }
      format.mark(Protection.ENCRYPTING);
      new Conversion(new KeyRing(file.read(source).dataKeys(), random)).run(data);
      format.mark(Protection.ENCRYPTED);
    }
  }

  /// Returns the keys for a command that works on a stopped node, or null if its directory is
  /// plain. Changes nothing.
  ///
  /// @throws IllegalStateException with the reason for a refusal
  public static @Nullable KeyRing ringOf(
      Path data, @Nullable KeySource source, RandomSource random) {
    try {
      return switch (protection(data)) {
        case PLAIN -> null;
        case ENCRYPTING ->
            throw new EncryptionException(
                "the encryption of %s was cut short: start the node with its key to finish it"
                    .formatted(data));
        case ENCRYPTED -> new KeyRing(read(data, source).dataKeys(), random);
      };
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  public KeyRing ring() {
    return ring;
  }

  /// The id of the only store key that the directory needs.
  public String storeKeyId() {
    return storeKey.toString();
  }

  /// Reads the source again and moves the directory to its first key. Blocks.
  ///
  /// @throws EncryptionException if that key is in use already, so that nobody destroys it
  public void rotate() throws IOException {
    rotating.lock();
    try {
      WrappingKey first = source.readAgain().getFirst();
      if (first.id() == storeKey.id()) {
        throw new EncryptionException(
            "%s begins with store key %s, which is in use: put the new key on its first line"
                .formatted(source, first));
      }
      source.confirm(first);
      moveTo(first);
    } finally {
      rotating.unlock();
    }
  }

  /// Also draws a data key, so that the old store key and an old copy of `keys` open no later file.
  private void moveTo(WrappingKey next) throws IOException {
    List<WrappingKey> dataKeys = new ArrayList<>(ring.keys());
    dataKeys.addFirst(WrappingKey.generate(random));
    file.write(new Keys(next, dataKeys));
    ring.replace(dataKeys);
    LOG.info("the store key was rotated: old={} new={}", storeKey, next);
    storeKey = next;
  }
}
