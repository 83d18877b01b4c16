package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Chooses the order in which hosts are tried: starting at a random one, with recently failed hosts
/// last. A group of consecutive connections starts at the same host and the next group at the next,
/// because the data that a process works on moves to the node it is connected to. Host failures are
/// shared by all connections of the process. Thread safe.
public final class HostSelector {
  private static final Map<HostAddress, Long> DOWN_UNTIL_NANOS = new ConcurrentHashMap<>();
  private static final Map<List<HostAddress>, AtomicInteger> NEXT_START = new ConcurrentHashMap<>();

  private final List<HostAddress> hosts;
  private final int together;
  private final long downNanos;

  /// @param together connections that begin at the same host; 0: all begin at the first
  public HostSelector(List<HostAddress> hosts, int together, int downSeconds) {
    this.hosts = hosts;
    this.together = together;
    this.downNanos = TimeUnit.SECONDS.toNanos(downSeconds);
  }

  public List<HostAddress> order() {
    int start = together == 0 ? 0 : nextStart();
    List<HostAddress> order = new ArrayList<>(hosts);
    Collections.rotate(order, -start);
    return upFirst(order);
  }

  public List<HostAddress> upFirst(List<HostAddress> order) {
    List<HostAddress> up = new ArrayList<>();
    List<HostAddress> down = new ArrayList<>();
    for (HostAddress host : order) {
      (isDown(host) ? down : up).add(host);
    }
    up.addAll(down);
    return up;
  }

  public void failed(HostAddress host) {
    DOWN_UNTIL_NANOS.put(host, System.nanoTime() + downNanos);
  }

  public void succeeded(HostAddress host) {
    DOWN_UNTIL_NANOS.remove(host);
  }

  private boolean isDown(HostAddress host) {
    Long until = DOWN_UNTIL_NANOS.get(host);
    return until != null && until - System.nanoTime() > 0;
  }

  private int nextStart() {
    AtomicInteger counter =
        NEXT_START.computeIfAbsent(
            hosts,
            list -> new AtomicInteger(ThreadLocalRandom.current().nextInt(list.size()) * together));
    return Math.floorMod(Math.floorDiv(counter.getAndIncrement(), together), hosts.size());
  }
}
