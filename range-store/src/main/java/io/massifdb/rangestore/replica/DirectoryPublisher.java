package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Lists ranges in the directory, so that gateways find them. Each entry is written by
/// compare-and-set, unless it has the same or a newer epoch. A leaseholder retries until its range
/// is listed. Meanwhile the ranges redirect gateways that use a stale entry.
///
/// A range is also listed at the start keys of the ranges that it absorbed. Those entries cannot be
/// deleted, because a late publisher would list the old range again, whereas a newer entry keeps it
/// out.
public final class DirectoryPublisher {
  /// An offline recovery raises the span epochs of the ranges that it rewrites by this much.
  public static final long RECOVERY_EPOCHS = 1_000_000;

  private static final Duration BUDGET = Duration.ofSeconds(2);
  private static final int PAGE = 100;
  private static final Backoff RETRY =
      Backoff.exponential("range-directory", Duration.ofMillis(50), Duration.ofSeconds(5));

  private final KvSender sender;
  private final Clock clock;

  public DirectoryPublisher(KvSender sender, Clock clock) {
    this.sender = sender;
    this.clock = clock;
  }

  /// Lists the descriptors in this order; blocks until done or no longer `wanted`.
  public void publish(List<RangeDescriptor> descriptors, BooleanSupplier wanted)
      throws InterruptedException {
    for (RangeDescriptor descriptor : descriptors) {
      RETRY.await(
          clock,
          () -> !wanted.getAsBoolean() || (isListed(descriptor) && isListedInside(descriptor)));
    }
  }

  private boolean isListed(RangeDescriptor descriptor) {
    Key entry = Keys.directoryEntry(descriptor.span().start());
    if (!(sender.send(new Request.MetaGet(entry), BUDGET) instanceof Answer.Value present)) {
      return false;
    }
    byte[] listed = present.value();
    return !isOutdated(listed, descriptor) || isReplaced(entry, listed, descriptor);
  }

  /// Overwrites the entries of the ranges that this one absorbed, and returns whether that
  /// succeeded.
  private boolean isListedInside(RangeDescriptor descriptor) {
    Key start = descriptor.span().start();
    // A recovery may undo a split of the catalog.
    boolean recovered = descriptor.epoch().span() >= RECOVERY_EPOCHS;
    if (start.compareTo(recovered ? Keys.CATALOG_START : Keys.TABLES_START) < 0) {
      return true; // only tables' ranges are merged
    }
    Key from = Keys.directoryEntry(start).next();
    Key end = Keys.directoryEntry(descriptor.span().end());
    while (from.compareTo(end) < 0) {
      Request scan = new Request.MetaScan(new KeySpan(from, end), false, PAGE);
      if (!(sender.send(scan, BUDGET) instanceof Answer.Pairs found)) {
        return false;
      }
      for (KeyValue entry : found.pairs()) {
        if (isOutdated(entry.value(), descriptor)
            && !isReplaced(entry.key(), entry.value(), descriptor)) {
          return false;
        }
      }
      from = found.pairs().size() < PAGE ? end : found.pairs().getLast().key().next();
    }
    return true;
  }

  private static boolean isOutdated(byte @Nullable [] listed, RangeDescriptor descriptor) {
    return listed == null
        || descriptor.epoch().isNewerThan(DescriptorCodec.decodeRange(listed).epoch());
  }

  private boolean isReplaced(Key entry, byte @Nullable [] listed, RangeDescriptor descriptor) {
    byte[] encoded = DescriptorCodec.encode(descriptor);
    return sender.send(new Request.MetaPut(entry, encoded, listed), BUDGET) instanceof Answer.Done;
  }
}
