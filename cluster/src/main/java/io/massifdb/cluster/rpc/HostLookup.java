package io.massifdb.cluster.rpc;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Resolves a peer's host name without blocking the caller.
///
/// The name of a dead container disappears, and a name server may take many seconds to say so. An
/// event loop that waited for it would stop Raft for all peers, so one dead node would take the
/// quorum with it. Thread-safe.
final class HostLookup {
  /// Platform threads, because a lookup blocks in native code and would pin a carrier.
  private static final Executor THREADS =
      Executors.newCachedThreadPool(new DefaultThreadFactory("host-lookup", true));

  /// A node often returns at its last address, long before the lookups of its name work again.
  private static final Duration FALLBACK_AFTER = Duration.ofMillis(200);

  /// The system's resolver, or a test's.
  interface Resolver {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  private final HostAndPort target;
  private final int turn;
  private final Resolver resolver;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable CompletableFuture<InetSocketAddress> lookup;
  private volatile @Nullable InetSocketAddress last;

  /// @param turn chooses among the IP addresses of a host name
  HostLookup(HostAndPort target, int turn, Resolver resolver) {
    this.target = target;
    this.turn = turn;
    this.resolver = resolver;
  }

  /// Returns the address to connect to. If the lookup fails or is slow, that is the last address
  /// found. Only one lookup runs at a time.
  CompletableFuture<InetSocketAddress> address(Duration timeout) {
    CompletableFuture<InetSocketAddress> running = startOrJoin();
    InetSocketAddress known = last;
    return known == null
        ? running.copy().orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        : running
            .exceptionally(_ -> known)
            .completeOnTimeout(known, FALLBACK_AFTER.toNanos(), TimeUnit.NANOSECONDS);
  }

  private CompletableFuture<InetSocketAddress> startOrJoin() {
    lock.lock();
    try {
      if (lookup == null || lookup.isDone()) {
        String host = target.host();
        boolean literal = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        lookup = CompletableFuture.supplyAsync(this::lookUp, literal ? Runnable::run : THREADS);
      }
      return lookup;
    } finally {
      lock.unlock();
    }
  }

  private InetSocketAddress lookUp() {
    try {
      InetAddress[] all = resolver.addressesOf(target.host());
      var found = new InetSocketAddress(all[Math.floorMod(turn, all.length)], target.port());
      last = found;
      return found;
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }
}
