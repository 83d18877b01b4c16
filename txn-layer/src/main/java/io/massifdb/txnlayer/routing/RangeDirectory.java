package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Finds the range of a key in the two-level directory. The first level is in the system range
/// ([Keys#DIRECTORY_ROOT]), and the second in ordinary ranges ([Keys#DIRECTORY_START]). On each
/// level one reverse scan finds the entry with the greatest start at or below the key. Concurrent
/// lookups of one key share their work. Thread-safe.
final class RangeDirectory {
  interface MetaReader {
    /// The last pair of a span that lies in one range, or null; throws [Unreachable].
    @Nullable KeyValue last(KeySpan span, Deadline deadline);
  }

  /// The directory could not be read in time.
  static final class Unreachable extends RuntimeException {
    Unreachable(String message) {
      super(message, null, false, false);
    }
  }

  private final RangeCache cache;
  private final Clock clock;
  private final MetaReader reader;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Key, CompletableFuture<RangeLocation>> walks = new HashMap<>();

  RangeDirectory(RangeCache cache, Clock clock, MetaReader reader) {
    this.cache = cache;
    this.clock = clock;
    this.reader = reader;
  }

  RangeLocation locate(Key key, Deadline deadline) {
    RangeLocation cached = cache.find(key);
    return cached != null ? cached : shared(key, deadline);
  }

  /// The range that holds the keys just below `end`.
  RangeLocation locateBefore(Key end, Deadline deadline) {
    RangeLocation cached = cache.findBefore(end);
    if (cached != null) {
      return cached;
    }
    // The wanted range starts below `end` and ends at or above it.
    RangeDescriptor found = walk(end, true, deadline);
    cache.insert(found);
    return new RangeLocation(behindKnownSplits(found, end), null);
  }

  /// Trims a listed range by the splits that the cache already knows, since the directory may lag.
  /// A request for keys on both sides of such a split would never be sent, but one for the right
  /// side fetches the new descriptor from the range.
  private RangeDescriptor behindKnownSplits(RangeDescriptor listed, Key end) {
    Key start = listed.span().start();
    for (RangeLocation known = cache.find(start);
        known != null && known.descriptor().span().end().compareTo(end) < 0;
        known = cache.find(start)) {
      start = known.descriptor().span().end();
    }
    KeySpan rest = new KeySpan(start, listed.span().end());
    return new RangeDescriptor(
        listed.id(), rest, listed.replicas(), listed.nextReplicaId(), listed.epoch());
  }

  private RangeLocation shared(Key key, Deadline deadline) {
    CompletableFuture<RangeLocation> mine = new CompletableFuture<>();
    CompletableFuture<RangeLocation> other = join(key, mine);
    if (other != null) {
      RangeLocation found = await(other, deadline);
      return found != null ? found : locate(key, deadline);
    }
    try {
      RangeDescriptor found = walk(key, false, deadline);
      cache.insert(found);
      RangeLocation cached = cache.find(key);
      RangeLocation location = cached != null ? cached : new RangeLocation(found, null);
      mine.complete(location);
      return location;
    } finally {
      leave(key);
      mine.completeExceptionally(new Unreachable("the lookup that was shared failed"));
    }
  }

  private @Nullable CompletableFuture<RangeLocation> join(
      Key key, CompletableFuture<RangeLocation> mine) {
    lock.lock();
    try {
      return walks.putIfAbsent(key, mine);
    } finally {
      lock.unlock();
    }
  }

  private void leave(Key key) {
    lock.lock();
    try {
      walks.remove(key);
    } finally {
      lock.unlock();
    }
  }

  /// Returns null if the shared lookup failed. The caller then looks the key up itself, within its
  /// own budget.
  private @Nullable RangeLocation await(CompletableFuture<RangeLocation> other, Deadline deadline) {
    try {
      if (!clock.await(other, deadline.remaining())) {
        throw new Unreachable("range lookup timed out");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Unreachable("range lookup interrupted");
    }
    return other.isCompletedExceptionally() ? null : other.join();
  }

  private RangeDescriptor walk(Key key, boolean below, Deadline deadline) {
    RangeDescriptor found =
        key.compareTo(Keys.CATALOG_START) >= 0 ? secondLevel(key, below, deadline) : null;
    if (found == null) {
      // While the cluster is small, a range that the first level lists may also hold this key.
      found = firstLevel(key, below, deadline);
    }
    boolean fits =
        found != null
            && (below
                ? found.span().start().compareTo(key) < 0 && found.span().end().compareTo(key) >= 0
                : found.span().contains(key));
    if (found == null || !fits) {
      throw new Unreachable("no range is listed for key " + key);
    }
    return found;
  }

  private @Nullable RangeDescriptor firstLevel(Key key, boolean below, Deadline deadline) {
    KeySpan span = entries(Keys.DIRECTORY_ROOT, key, below);
    KeyValue last = reader.last(span, deadline);
    return last == null ? null : decode(last);
  }

  private @Nullable RangeDescriptor secondLevel(Key key, boolean below, Deadline deadline) {
    KeySpan wanted = entries(Keys.DIRECTORY_START, key, below);
    Key end = wanted.end();
    while (end.compareTo(wanted.start()) > 0) {
      KeySpan range = locateBefore(end, deadline).descriptor().span();
      KeySpan part = new KeySpan(wanted.start(), end).intersect(range);
      if (part == null) {
        throw new Unreachable("the directory changes");
      }
      KeyValue last = reader.last(part, deadline);
      if (last != null) {
        return decode(last);
      }
      end = part.start(); // try the preceding directory range
    }
    return null;
  }

  /// Returns the span of the directory entries for ranges that start at or below the key, or
  /// strictly below it.
  private static KeySpan entries(Key prefix, Key key, boolean below) {
    Key entry = Keys.append(prefix, key.bytes());
    return new KeySpan(prefix, below && key.length() > 0 ? entry : entry.next());
  }

  private static RangeDescriptor decode(KeyValue entry) {
    byte[] value = entry.value();
    if (value == null) {
      throw new Unreachable("a directory entry without value at " + entry.key());
    }
    return DescriptorCodec.decodeRange(value);
  }
}
