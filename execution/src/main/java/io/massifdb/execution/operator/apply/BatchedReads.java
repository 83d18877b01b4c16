package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayList;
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
public final class BatchedReads extends SubQueryAccess {
  private static final int ENTRY_BYTES = 200;
  private static final int WANTED_MAX = 4096;
  private static final int FETCHED_AT_ONCE = 1024;

  /// Scans that look at more rows gain nothing from sharing a request, and alone they may use the
  /// row cache.
  private static final int VISITED_MAX = 256;

  private final DataAccess data;
  private final long bytesMax;
  private final Map<Key, byte @Nullable []> values = new HashMap<>();

  /// Null for a page that has to be read by itself.
  private final Map<PageRead, @Nullable Page> pages = new HashMap<>();

  private final Set<Key> wantedKeys = new LinkedHashSet<>();
  private final Set<PageRead> wantedPages = new LinkedHashSet<>();
  private long bytes;
  private long misses;

  private BatchedReads(ExecutionContext context) {
    this.data = context.data();
    this.bytesMax = bytesMax(context);
  }

  /// The memory limit of a subquery's read cache, and separately of its result cache.
  static long bytesMax(ExecutionContext context) {
    return Math.min(8 << 20, context.memory().limitBytes() / 32);
  }

  /// Sub-queries within sub-queries share the access of the outermost.
  public static DataAccess over(ExecutionContext context) {
    return context.data() instanceof SubQueryAccess ? context.data() : new BatchedReads(context);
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
    List<byte @Nullable []> found = data.getAll(keys, Locking.NONE);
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
  public List<@Nullable KeyValue> followRows(List<Key> keys, Locking locking, boolean searched) {
    return data.followRows(keys, locking, searched);
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> keys, Locking locking) {
    if (locking.locks() || !values.keySet().containsAll(keys)) {
      return data.getAll(keys, locking);
    }
    List<byte @Nullable []> found = new ArrayList<>(keys.size());
    keys.forEach(key -> found.add(values.get(key)));
    return found;
  }

  @Override
  public Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    if (locking.locks() || pages.isEmpty()) {
      return data.scan(spans, reverse, program, rowLimit, locking);
    }
    return new FetchedChunks(this, new PageRead(spans, reverse, program, rowLimit)) {
      private @Nullable Chunks direct;

      @Override
      public @Nullable Chunk next(long rowsMax) {
        return direct == null ? super.next(rowsMax) : direct.next(rowsMax);
      }

      @Override
      @Nullable Chunk notFetched(PageRead page, PageRead rest, long rowsMax) {
        direct = data.scan(rest.spans(), reverse, program, rest.rowLimit(), locking);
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

  @Override
  public Chunks scanForRows(
      KeySpans spans, boolean reverse, byte[] program, long rowLimit, byte[] rowKeys) {
    return pages.isEmpty()
        ? data.scanForRows(spans, reverse, program, rowLimit, rowKeys)
        : scan(spans, reverse, program, rowLimit, Locking.NONE);
  }

  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    return data.flows(spans);
  }

  @Override
  public TableUsage usage() {
    return data.usage();
  }
}
