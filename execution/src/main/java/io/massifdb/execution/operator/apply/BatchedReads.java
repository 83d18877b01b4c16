package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Collects the reads that trials request, fetches them together and caches the results for the
/// following runs. Anything not cached is read from the transaction. A statement sees neither its
/// own writes nor later ones of others, so a result stays valid while it runs.
public final class BatchedReads implements DataReads {
  private static final int ENTRY_BYTES = 200;
  private static final int WANTED_MAX = 4096;
  private static final int FETCHED_AT_ONCE = 1024;

  /// Scans that look at more rows gain nothing from sharing a request, and alone they may use the
  /// row cache.
  private static final int VISITED_MAX = 256;

  private final DataReads data;
  private final TableUsage usage;
  private final long bytesMax;
  private final Map<Key, byte @Nullable []> values = new HashMap<>();

  /// Null for a page that has to be read by itself.
  private final Map<PageRead, @Nullable Page> pages = new HashMap<>();

  private final Set<Key> wantedKeys = new LinkedHashSet<>();
  private final Set<PageRead> wantedPages = new LinkedHashSet<>();
  private long bytes;
  private long misses;

  private BatchedReads(ExecutionContext context) {
    this.data = context.data().reads();
    this.usage = context.data().usage();
    this.bytesMax = bytesMax(context);
  }

  /// The memory limit of a subquery's read cache, and separately of its result cache.
  static long bytesMax(ExecutionContext context) {
    return Math.min(8 << 20, context.memory().limitBytes() / 32);
  }

  /// Sub-queries within sub-queries share the access of the outermost.
  public static DataAccess over(ExecutionContext context) {
    DataAccess outer = context.data();
    return outer.reads() instanceof BatchedReads || outer.reads() instanceof TrialReads
        ? outer
        : DataAccess.onlyReading(new BatchedReads(context), outer.usage());
  }

  /// Returns the statistics in which the reads of a complete trial count.
  TableUsage usage() {
    return usage;
  }

  /// Returns how many reads of trials missed the cache.
  long misses() {
    return misses;
  }

  byte @Nullable [] valueOrWant(Key key) {
    byte[] value = values.get(key);
    if (value == null && !values.containsKey(key)) {
      miss();
      wantedKeys.add(key);
    }
    return value;
  }

  @Nullable Page page(PageRead read) {
    return pages.isEmpty() ? null : pages.get(read);
  }

  void want(PageRead read) {
    if (pages.containsKey(read)) {
      throw new TrialEnded();
    }
    miss();
    wantedPages.add(read);
    bytes += size(read);
  }

  private void miss() {
    misses++;
    if (wantedKeys.size() + wantedPages.size() >= WANTED_MAX || bytes > bytesMax) {
      throw new TrialEnded();
    }
  }

  /// Fetches the requested reads. Returns false if they were too large or not worth batching.
  boolean fetch() {
    List<Key> keys = List.copyOf(wantedKeys);
    List<PageRead> reads = List.copyOf(wantedPages);
    wantedKeys.clear();
    wantedPages.clear();
    for (int i = 0; i < keys.size() && bytes <= bytesMax; i += FETCHED_AT_ONCE) {
      fetchValues(keys.subList(i, Math.min(keys.size(), i + FETCHED_AT_ONCE)));
    }
    int poor = 0;
    for (int i = 0; i < reads.size() && bytes <= bytesMax; i += FETCHED_AT_ONCE) {
      poor += fetchPages(reads.subList(i, Math.min(reads.size(), i + FETCHED_AT_ONCE)));
    }
    return bytes <= bytesMax && 2 * poor <= reads.size();
  }

  private void fetchValues(List<Key> keys) {
    List<byte @Nullable []> found = data.read(keys, ReadSpec.PLAIN).values();
    for (int i = 0; i < keys.size(); i++) {
      values.put(keys.get(i), found.get(i));
      bytes += ENTRY_BYTES + keys.get(i).length() + length(found.get(i));
    }
  }

  /// Returns how many of the pages were long or were not returned.
  private int fetchPages(List<PageRead> reads) {
    List<@Nullable Page> found = data.firstPages(reads);
    int poor = 0;
    for (int i = 0; i < reads.size(); i++) {
      Page page = found.get(i);
      pages.put(reads.get(i), page);
      poor += page == null || page.visited() > VISITED_MAX ? 1 : 0;
      bytes += page == null ? 0 : size(page.chunk());
    }
    return poor;
  }

  private static long size(PageRead read) {
    return (1L + read.spans().all().size()) * ENTRY_BYTES + length(read.program());
  }

  private static long size(Chunk chunk) {
    long size = length(chunk.output());
    for (KeyValue pair : chunk.pairs()) {
      size += ENTRY_BYTES + pair.key().length() + length(pair.value());
    }
    return size;
  }

  private static int length(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  /// Called before each group of outer rows.
  void makeRoom() {
    if (bytes > bytesMax / 4) {
      clear();
    }
  }

  void clear() {
    values.clear();
    pages.clear();
    wantedKeys.clear();
    wantedPages.clear();
    bytes = 0;
  }

  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    return data.readInPlaceOf(witness, reads);
  }

  @Override
  public Timestamp snapshot() {
    return data.snapshot();
  }

  @Override
  public boolean isReadCommitted() {
    return data.isReadCommitted();
  }

  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    if (!spec.isPlain()) {
      return data.read(keys, spec);
    }
    if (!values.keySet().containsAll(keys)) {
      // The keys of a sub-query may come from an index scan, which has brought their whole rows.
      return data.read(keys, ReadSpec.PLAIN);
    }
    List<byte @Nullable []> found = new ArrayList<>(keys.size());
    keys.forEach(key -> found.add(values.get(key)));
    return new FoundRows(keys, found);
  }

  @Override
  public Chunks scan(ScanSpec spec) {
    if (spec.lock() != LockStrength.NONE || pages.isEmpty()) {
      return data.scan(spec);
    }
    return new FetchedChunks(this, new PageRead(spec)) {
      private @Nullable Chunks direct;

      @Override
      public @Nullable Chunk next(long rowsMax) {
        return direct == null ? super.next(rowsMax) : direct.next(rowsMax);
      }

      @Override
      @Nullable Chunk notFetched(PageRead page, PageRead rest, long rowsMax) {
        direct = data.scan(rest.spec().withLock(spec.lock(), spec.waitPolicy()));
        return direct.next(rowsMax);
      }

      @Override
      public long visited() {
        return super.visited() + (direct == null ? 0 : direct.visited());
      }

      @Override
      public void close() {
        if (direct != null) {
          direct.close();
        }
      }
    };
  }

  /// Each page is left to a scan, which looks into the cache.
  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    return Collections.nCopies(reads.size(), null);
  }

  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    return data.flows(spans);
  }

  @Override
  public boolean hasDistantRanges() {
    return false; // The trials fetch reads together already.
  }
}
