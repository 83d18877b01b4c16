package io.massifdb.simulation.bugs;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.replication.ReplicaGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Wrong answers that take more than a constant, for [Mutation.Redirects].
public final class Mistakes {
  /// The last term in which each node or replica held the lease that it asked for.
  private static final Map<Object, OptionalLong> SEEN = new WeakHashMap<>();

  private static final Map<Transport, Prefetched> PREFETCHED = new WeakHashMap<>();

  private record Prefetched(byte[] request, CompletableFuture<byte[]> answer) {}

  private Mistakes() {}

  /// A call is sent a second time, and that answer serves the next call if it is equal.
  public static CompletableFuture<byte[]> call(
      Transport transport, NodeId to, Transport.Channel channel, byte[] request, Duration timeout) {
    Prefetched earlier =
        PREFETCHED.put(
            transport, new Prefetched(request, transport.call(to, channel, request, timeout)));
    return earlier != null && Arrays.equals(earlier.request(), request)
        ? earlier.answer()
        : transport.call(to, channel, request, timeout);
  }

  /// A node that once held the lease believes that it still does.
  public static OptionalLong leaseTerm(LeaseView lease, RangeId range) {
    OptionalLong present = lease.leaseTerm(range);
    if (present.isPresent()) {
      SEEN.put(lease, present);
      return present;
    }
    return SEEN.getOrDefault(lease, present);
  }

  /// So does a replica.
  public static OptionalLong leaseTerm(ReplicaGroup group) {
    OptionalLong present = group.leaseTerm();
    if (present.isPresent()) {
      SEEN.put(group, present);
    }
    return SEEN.getOrDefault(group, present);
  }

  /// No table is in a tenant group.
  public static StorageId storageId(TableDescriptor table) {
    return StorageId.ungrouped(table.id());
  }

  /// The indexes keep their ids.
  public static TableDescriptor emptied(TableDescriptor table) {
    return table.withVersion(table.version() + 1);
  }

  /// A table belongs in the tenant group that it has.
  public static long wantedNumber(
      LongFunction<Optional<TableDescriptor>> tables, TableDescriptor table) {
    return table.tenancy().groupNumber();
  }

  /// No two keys are equal, so a merge returns the entries of both its sources.
  public static int compareTo(Key left, Key right) {
    return left.equals(right) ? 1 : left.compareTo(right);
  }

  /// A single key lies in no run.
  public static List<RunDirectory.Entry> overlapping(RunDirectory runs, KeySpan span) {
    return span.isPoint() ? List.of() : runs.overlapping(span);
  }
}
