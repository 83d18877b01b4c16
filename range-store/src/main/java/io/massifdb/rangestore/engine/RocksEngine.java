package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineStatistics;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.encrypted.EncryptedEnv;
import io.massifdb.rangestore.engine.encrypted.StackReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// RocksDB as the engine of a store.
///
/// The write-ahead log is off, because the Raft log provides durability. `atomic_flush` makes every
/// flush, including RocksDB's own, cover all families at one point, so that a crash loses a suffix
/// of the batches and never half of one. Batches are written in their replicated encoding. That
/// contains the family ids, so they are checked when the engine opens.
public final class RocksEngine implements Engine {
  private static final Logger LOG = LoggerFactory.getLogger(RocksEngine.class);

  /// About a tenth of a second, which is enough for calls in progress to end.
  private static final long CLOSE_SPINS_MAX = 10_000_000;

  /// RocksDB's default; see [#tableCacheShardBits].
  private static final int TABLE_CACHE_SHARD_BITS_MAX = 6;

  /// How RocksDB begins its message if another process or this one holds the file `LOCK`. The rest
  /// of a message may contain any word, because it quotes paths.
  private static final Pattern HELD_LOCK =
      Pattern.compile("While lock file: |lock hold by current process|Failed to create lock file");

  private final Path directory;
  private final List<AutoCloseable> natives;
  private final RocksDB database;
  private final ColumnFamilyHandle[] handles;
  private final SstFiles files;
  private final DurableFlush durableFlush;
  private final CompactionRoom room;

  /// Null unless the engine is encrypted.
  private final @Nullable Reencryption reencryption;

  private final ReentrantLock reencrypting = new ReentrantLock(true);
  private final ReentrantLock compacting = new ReentrantLock(true);

  /// Without the last setting, files that overlap no others are only moved down.
  private final CompactRangeOptions compaction =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(
              CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);

  private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
  private final ReadOptions readOptions = new ReadOptions();
  private final ConcurrentLinkedDeque<BoundedOptions> pool = new ConcurrentLinkedDeque<>();

  /// Calls in progress, iterators and snapshots.
  private final AtomicInteger users = new AtomicInteger();

  private volatile boolean closed;

  private volatile Consumer<EngineFailure> corruption = _ -> {};
  private volatile boolean corrupt;
  private boolean readOnly;

  private RocksEngine(
      Path directory,
      List<AutoCloseable> natives,
      RocksDB database,
      List<ColumnFamilyHandle> opened,
      SstFiles files,
      CompactionRoom room,
      @Nullable KeyRing ring) {
    this.room = room;
    this.directory = directory;
    this.files = files;
    this.natives = natives;
    this.database = database;
    this.handles = opened.toArray(ColumnFamilyHandle[]::new);
    this.durableFlush = keep(natives, new DurableFlush(database, opened));
    this.reencryption = ring == null ? null : new Reencryption(directory, ring, database, opened);
  }

  /// Opens or creates; throws [EngineFailure] with a message for the operator.
  public static RocksEngine open(Path directory, RocksSettings settings) {
    return open(directory, settings, null);
  }

  /// @param ring if given, all new files are encrypted, and plain ones stay readable. A file under
  ///   a key that is not given is refused before anything changes, and is no corruption.
  public static RocksEngine open(Path directory, RocksSettings settings, @Nullable KeyRing ring) {
    return open(directory, settings, ring, false);
  }

  /// Opens the engine read-only. A corrupt or missing file fails only the reads that need it.
  public static RocksEngine openDamaged(Path directory, RocksSettings settings) {
    return openDamaged(directory, settings, null);
  }

  public static RocksEngine openDamaged(
      Path directory, RocksSettings settings, @Nullable KeyRing ring) {
    return open(directory, settings, ring, true);
  }

  private static RocksEngine open(
      Path directory, RocksSettings settings, @Nullable KeyRing ring, boolean damaged) {
    RocksDB.loadLibrary();
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new EngineFailure("cannot create the store's directory " + directory, e);
    }
    CompactionThreads.start(settings.backgroundJobs());
    List<AutoCloseable> natives = new ArrayList<>();
    EncryptedEnv encrypted = prepareEncryption(directory, ring, damaged, natives);
    Cache cache = keep(natives, new LRUCache(settings.cacheBytes()));
    DBOptions options = keep(natives, databaseOptions(settings, cache, natives));
    if (encrypted != null) {
      // The info log stays plain, and its messages may quote keys. Its headers list only options.
      options.setEnv(encrypted.env()).setInfoLogLevel(InfoLogLevel.HEADER_LEVEL);
    }
    List<ColumnFamilyHandle> opened = new ArrayList<>();
    try {
      Env env = encrypted == null ? Env.getDefault() : encrypted.env();
      CompactionRoom room = keep(natives, new CompactionRoom(directory, env));
      options.setSstFileManager(room.files());
      // Compactions begin during the opening. Only after it does RocksDB know all its files.
      room.measure();
      List<ColumnFamilyDescriptor> families = descriptors(settings, cache, natives);
      families.forEach(it -> FamilyOptions.limitCompactions(it.getOptions(), room));
      if (damaged) {
        options.setParanoidChecks(false).setSkipStatsUpdateOnDbOpen(true);
      }
      RocksDB database =
          damaged
              ? RocksDB.openReadOnly(options, directory.toString(), families, opened)
              : RocksDB.open(options, directory.toString(), families, opened);
      room.measure();
      ColumnFamilyOptions data = families.get(Family.DATA.id()).getOptions();
      SstFiles files =
          keep(natives, new SstFiles(directory.resolve("ingest"), options, data, ring));
      RocksEngine engine = new RocksEngine(directory, natives, database, opened, files, room, ring);
      engine.readOnly = damaged;
      engine.checkFamilyIds();
      if (!damaged) {
        EngineFolder.opened(directory);
        engine.checkFiles(keep(natives, new Options(options, data)));
      }
      return engine;
    } catch (RocksDBException e) {
      closeAll(natives);
      throw new EngineFailure(explain(directory, e), e);
    }
  }

  private static @Nullable EncryptedEnv prepareEncryption(
      Path directory, @Nullable KeyRing ring, boolean readOnly, List<AutoCloseable> natives) {
    try {
      FileHeaders.checkKeys(directory, ring);
      if (ring == null) {
        return null;
      }
      EncryptedEnv encrypted = keep(natives, EncryptedEnv.open(ring, directory));
      Reencryption.deleteInfoLogs(directory);
      if (!readOnly) {
        ManifestTail.trim(directory, ring);
      }
      return encrypted;
    } catch (IOException e) {
      closeAll(natives);
      throw new EngineFailure("cannot open the store in " + directory + ": " + e.getMessage(), e);
    }
  }

  private static String explain(Path directory, RocksDBException e) {
    String message = String.valueOf(e.getMessage());
    if (HELD_LOCK.matcher(message).lookingAt()) {
      return "the store's directory "
          + directory
          + " is in use by another process ("
          + message
          + ")";
    }
    if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
      return "the store in " + directory + " is damaged: " + message;
    }
    return "cannot open the store in " + directory + ": " + message;
  }

  private static DBOptions databaseOptions(
      RocksSettings settings, Cache cache, List<AutoCloseable> natives) {
    return new DBOptions()
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setAtomicFlush(true)
        .setMaxBackgroundJobs(settings.backgroundJobs())
        .setMaxOpenFiles(settings.openFiles())
        .setTableCacheNumshardbits(tableCacheShardBits(settings.openFiles()))
        .setWriteBufferManager(
            keep(natives, new WriteBufferManager(settings.writeBufferBytes(), cache)))
        // A sync of the Raft log would otherwise wait behind a whole SST file's dirty pages.
        .setBytesPerSync(512 << 10)
        .setKeepLogFileNum(4)
        .setMaxLogFileSize(4 << 20)
        .setStatsDumpPeriodSec(0)
        // Without writes, only this check compacts the tombstones that an ended snapshot has kept.
        .setMaxCompactionTriggerWakeupSeconds(5)
        .setParanoidChecks(true);
  }

  /// Each shard of the cache of open files rounds its share up, so a small limit needs few shards.
  private static int tableCacheShardBits(int openFiles) {
    int shards = Math.max(1, openFiles / 64);
    return Math.min(
        Integer.numberOfTrailingZeros(Integer.highestOneBit(shards)), TABLE_CACHE_SHARD_BITS_MAX);
  }

  /// In the order of the ids; the default family (0) holds only the marker of flushes.
  private static List<ColumnFamilyDescriptor> descriptors(
      RocksSettings settings, Cache cache, List<AutoCloseable> natives) {
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    descriptors.add(
        new ColumnFamilyDescriptor(
            RocksDB.DEFAULT_COLUMN_FAMILY, keep(natives, FamilyOptions.ofDefault(cache))));
    for (Family family : Family.values()) {
      ColumnFamilyOptions options =
          keep(natives, FamilyOptions.of(family, cache, settings.writeBufferBytes()));
      descriptors.add(new ColumnFamilyDescriptor(nameOf(family), options));
    }
    return descriptors;
  }

  private static byte[] nameOf(Family family) {
    return switch (family) {
      case DATA -> new byte[] {'d', 'a', 't', 'a'};
      case INTENT -> new byte[] {'i', 'n', 't', 'e', 'n', 't'};
      case META -> new byte[] {'m', 'e', 't', 'a'};
      case HISTORY -> new byte[] {'h', 'i', 's', 't', 'o', 'r', 'y'};
    };
  }

  private void checkFamilyIds() {
    for (Family family : Family.values()) {
      if (handle(family).getID() != family.id()) {
        throw new AssertionError(
            "family " + family + " has id " + handle(family).getID() + " in " + directory);
      }
    }
  }

  /// Closes the engine if a file does not open, so that a repair can take the folder.
  private void checkFiles(Options options) {
    try {
      LiveFileCheck.run(database, options);
    } catch (RocksDBException e) {
      closeNatives();
      throw new EngineFailure(explain(directory, e), e);
    }
  }

  private ColumnFamilyHandle handle(Family family) {
    return handles[family.id()];
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    return get(family, readOptions, key);
  }

  private byte @Nullable [] get(Family family, ReadOptions options, byte[] key) {
    enter();
    try {
      return database.get(handle(family), options, key);
    } catch (RocksDBException e) {
      throw failure("reading the store failed", e);
    } finally {
      exit();
    }
  }

  /// Sets the listener, which is called each time by the thread that hits a corrupt file.
  public void onCorruption(Consumer<EngineFailure> listener) {
    corruption = listener;
  }

  EngineFailure failure(String what, RocksDBException cause) {
    EngineFailure failure = new EngineFailure(what + ": " + cause.getMessage(), cause);
    if (failure.isCorruption()) {
      corrupt = true;
      corruption.accept(failure);
    }
    return failure;
  }

  /// Whether a call, an iterator or a snapshot would keep [#close] from closing the files.
  public boolean isInUse() {
    return users.get() > 0;
  }

  /// Keeps the native objects open until [#exit].
  private void enter() {
    if (reencryption != null) {
      StackReserve.check();
    }
    users.incrementAndGet();
    if (closed) {
      exit();
      throw new IllegalStateException("the store in " + directory + " is closed");
    }
  }

  private void exit() {
    users.decrementAndGet();
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    return iterator(family, lower, upper, BoundedOptions.ANY_SKIPS, null);
  }

  @Override
  public EngineIterator impatientIterator(
      Family family, byte[] lower, byte[] upper, long skipsMax) {
    return iterator(family, lower, upper, skipsMax, null);
  }

  private EngineIterator iterator(
      Family family,
      byte[] lower,
      byte[] upper,
      long skipsMax,
      org.rocksdb.@Nullable Snapshot snapshot) {
    BoundedOptions options = acquire(Math.max(lower.length, upper.length));
    RocksIterator iterator =
        database.newIterator(handle(family), options.set(lower, upper, skipsMax, snapshot));
    return new RocksIteratorView(iterator, options, this);
  }

  private BoundedOptions acquire(int boundBytes) {
    enter();
    if (boundBytes > BoundedOptions.BOUND_BYTES_MAX) {
      return new BoundedOptions(boundBytes + 1);
    }
    BoundedOptions pooled = pool.pollFirst();
    return pooled == null ? new BoundedOptions(BoundedOptions.BOUND_BYTES_MAX) : pooled;
  }

  void release(BoundedOptions options) {
    if (options.isPooled() && !closed) {
      pool.addFirst(options);
    } else {
      options.close();
    }
    exit();
  }

  @Override
  public void write(WriteBatch batch) {
    if (batch.isEmpty()) {
      return;
    }
    enter();
    try (org.rocksdb.WriteBatch encoded = new org.rocksdb.WriteBatch(batch.encode())) {
      database.write(writeOptions, encoded);
    } catch (RocksDBException e) {
      throw failure("writing the store failed", e);
    } finally {
      exit();
    }
  }

  @Override
  public byte[] buildFile(FileContent content) {
    enter();
    try {
      return files.build(content);
    } finally {
      exit();
    }
  }

  @Override
  public void ingest(byte[] file) {
    enter();
    try {
      files.ingest(database, handle(Family.DATA), file);
    } finally {
      exit();
    }
  }

  @Override
  public Snapshot snapshot() {
    enter();
    return new View(database.getSnapshot());
  }

  @Override
  public void flush() {
    enter();
    try {
      room.measure();
      durableFlush.run();
    } catch (RocksDBException e) {
      throw failure("flushing the store failed", e);
    } finally {
      exit();
    }
  }

  @Override
  public void startFlush() {
    enter();
    try (FlushOptions options = new FlushOptions().setWaitForFlush(false)) {
      database.flush(options, List.of(handles));
    } catch (RocksDBException e) {
      throw failure("flushing the store failed", e);
    } finally {
      exit();
    }
  }

  @Override
  public void fitCompactions(long availableBytes, long reserveBytes) {
    enter();
    try {
      room.set(availableBytes, reserveBytes, availableBytes < 4 * reserveBytes && isCrowded());
    } catch (RocksDBException e) {
      throw failure("reading the store's properties failed", e);
    } finally {
      exit();
    }
  }

  @Override
  public long unflushedBytes() {
    enter();
    try {
      return database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
    } catch (RocksDBException e) {
      throw failure("reading the store's properties failed", e);
    } finally {
      exit();
    }
  }

  /// Whether a family has so many files in level 0 that writes will soon stall.
  private boolean isCrowded() throws RocksDBException {
    for (ColumnFamilyHandle handle : handles) {
      String count = database.getProperty(handle, "rocksdb.num-files-at-level0");
      if (Integer.parseInt(count) >= FamilyOptions.LEVEL0_FILES_MAX / 3) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void compact(Family family, byte[] lower, byte[] upper, long bytesMax) {
    compact(family, lower, upper, bytesMax, 0);
  }

  @Override
  public void reclaim(Family family, byte[] lower, byte[] upper, long deadBytes) {
    compact(family, lower, upper, Long.MAX_VALUE, deadBytes);
  }

  private void compact(Family family, byte[] lower, byte[] upper, long bytesMax, long deadBytes) {
    compacting.lock();
    try {
      compactLocked(family, lower, upper, bytesMax, deadBytes);
    } finally {
      compacting.unlock();
    }
  }

  private void compactLocked(
      Family family, byte[] lower, byte[] upper, long bytesMax, long deadBytes) {
    enter();
    try {
      long bytes = approximateBytes(family, lower, upper);
      if (bytes <= bytesMax) {
        room.setDead(Math.min(deadBytes, bytes));
        database.compactRange(handle(family), lower, upper, compaction);
      }
    } catch (RocksDBException e) {
      // The Java binding has no code for a compaction that does not fit.
      if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Undefined) {
        LOG.debug("a compaction was put off for lack of space", e);
      } else if (!compaction.canceled()) {
        throw failure("compacting the store failed", e);
      }
    } finally {
      room.setDead(0);
      exit();
    }
  }

  /// Rewrites a few files that are plain or under an older key, while the engine is in use. Returns
  /// false if none was left, or if the engine is not encrypted. A step may only find that its files
  /// are busy, so the caller should pause between steps.
  ///
  /// An old file stays on disk while an iterator or another compaction may read it. The manifest
  /// and the other files that RocksDB creates when it opens keep their key until it opens again.
  public boolean reencryptSome() {
    reencrypting.lock();
    try {
      return reencryptLocked();
    } finally {
      reencrypting.unlock();
    }
  }

  private boolean reencryptLocked() {
    enter();
    try {
      return reencryption != null && reencryption.step();
    } catch (RocksDBException e) {
      throw failure("encrypting the store's files failed", e);
    } catch (IOException e) {
      throw new EngineFailure("encrypting the store's files failed: " + e.getMessage(), e);
    } finally {
      exit();
    }
  }

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    enter();
    try (Slice from = new Slice(lower);
        Slice to = new Slice(upper)) {
      long[] sizes =
          database.getApproximateSizes(
              handle(family),
              List.of(new Range(from, to)),
              SizeApproximationFlag.INCLUDE_FILES,
              SizeApproximationFlag.INCLUDE_MEMTABLES);
      return sizes[0];
    } finally {
      exit();
    }
  }

  @Override
  public Optional<EngineStatistics> statistics() {
    enter();
    try {
      return Optional.of(RocksProperties.read(database, handles));
    } catch (RocksDBException e) {
      throw new EngineFailure("reading the store's properties failed: " + e.getMessage(), e);
    } finally {
      exit();
    }
  }

  @Override
  public void dropFiles(byte[] lower, byte[] upper) {
    users.incrementAndGet(); // runs in the background, possibly while the store closes
    try {
      if (!closed) {
        database.deleteFilesInRanges(handle(Family.DATA), List.of(lower, upper), false);
        database.deleteFilesInRanges(handle(Family.HISTORY), List.of(lower, upper), false);
      }
    } catch (RocksDBException e) {
      throw new EngineFailure("dropping files failed", e);
    } finally {
      exit();
    }
  }

  /// Flushes and closes. Calls in progress get a moment to end. If a reader is still open, the
  /// native objects stay open, because freeing them under a reader would crash the process.
  @Override
  public void close() {
    if (closed) {
      return;
    }
    try {
      if (!readOnly) {
        flush();
      }
    } finally {
      closeNatives();
    }
  }

  /// Stops RocksDB from touching its files, because a replacement engine will reuse their names.
  private void abandonFiles() {
    database.cancelAllBackgroundWork(true);
    try {
      database.disableFileDeletions();
    } catch (RocksDBException e) {
      throw new EngineFailure("could not release the files of the damaged store", e);
    }
  }

  private void closeNatives() {
    // A compaction or a step of re-encryption may outlast the spins below, and would keep the
    // folder
    // locked.
    compaction.setCanceled(true);
    reencrypting.lock();
    compacting.lock();
    try {
      closed = true;
    } finally {
      compacting.unlock();
      reencrypting.unlock();
    }
    for (long i = 0; i < CLOSE_SPINS_MAX && users.get() > 0; i++) {
      Thread.onSpinWait();
    }
    if (users.get() > 0) {
      LOG.warn("store closed with {} open readers in {}", users.get(), directory);
      if (corrupt) {
        abandonFiles();
      }
      return;
    }
    for (BoundedOptions options = pool.poll(); options != null; options = pool.poll()) {
      options.close();
    }
    for (ColumnFamilyHandle handle : handles) {
      handle.close();
    }
    database.close();
    if (!readOnly) {
      EngineFolder.closed(directory);
    }
    compaction.close();
    writeOptions.close();
    readOptions.close();
    closeAll(natives);
  }

  private static <T extends AutoCloseable> T keep(List<AutoCloseable> natives, T created) {
    natives.add(created);
    return created;
  }

  private static void closeAll(List<AutoCloseable> natives) {
    for (AutoCloseable closeable : natives.reversed()) {
      try {
        closeable.close();
      } catch (Exception e) {
        throw new AssertionError("closing a native object failed", e);
      }
    }
  }

  private final class View implements Snapshot {
    private final org.rocksdb.Snapshot snapshot;
    private final ReadOptions options;

    View(org.rocksdb.Snapshot snapshot) {
      this.snapshot = snapshot;
      this.options = new ReadOptions().setSnapshot(snapshot);
    }

    @Override
    public byte @Nullable [] get(Family family, byte[] key) {
      return RocksEngine.this.get(family, options, key);
    }

    @Override
    public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
      return RocksEngine.this.iterator(family, lower, upper, BoundedOptions.ANY_SKIPS, snapshot);
    }

    @Override
    public EngineIterator impatientIterator(
        Family family, byte[] lower, byte[] upper, long skipsMax) {
      return RocksEngine.this.iterator(family, lower, upper, skipsMax, snapshot);
    }

    @Override
    public void close() {
      options.close();
      database.releaseSnapshot(snapshot);
      exit();
    }
  }
}
