package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The state of one node as this process knows it. Guarded by its [Topology].
public final class KnownNode {
  /// Nodes learn of a change at different times, so their reports must agree for this long.
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// A login that follows a probe within this time needs no probe of its own.
  private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long PAUSE_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(60);

  /// Whether the advertised address leads to this node.
  enum Reach {
    UNKNOWN,
    REACHED,
    FAILED
  }

  public final NodeName name;
  final HostAddress address;

  /// Its place in the row of nodes. Random, so that processes prefer different nodes.
  long rank = ThreadLocalRandom.current().nextLong();

  String zone;
  boolean up;
  Reach reach = Reach.UNKNOWN;
  boolean everReached;

  /// Whether a first connection has already waited for the probe, so that no other will.
  boolean awaited;

  /// When the node first went missing from the reports.
  @Nullable Long missingNanos;

  @Nullable NodeProbe probe;
  private long upNanos;
  private long reachedNanos;
  private long nextProbeNanos;
  private long pauseNanos = PAUSE_MIN_NANOS;

  KnownNode(String cluster, ReportedNode report, long now) {
    this.name = new NodeName(cluster, report.id());
    this.address = report.address();
    this.zone = report.zone();
    this.up = report.up();
    this.upNanos = now - SETTLE_NANOS;
    this.nextProbeNanos = now;
  }

  void reported(ReportedNode report, long now) {
    if (report.up() && !up) {
      upNanos = now;
      reach = Reach.UNKNOWN;
      nextProbeNanos = now;
      pauseNanos = PAUSE_MIN_NANOS;
    }
    up = report.up();
    zone = report.zone();
    missingNanos = null;
  }

  boolean isUsable(long now) {
    return up && reach == Reach.REACHED && now - upNanos >= SETTLE_NANOS;
  }

  /// Whether to try this node when no other answers. An address that never reached it would only
  /// delay the error.
  boolean isWorthTrying() {
    return everReached || (up && reach == Reach.UNKNOWN);
  }

  boolean isTrusted(long now) {
    return up && reach == Reach.REACHED && now - reachedNanos < TRUST_NANOS;
  }

  boolean needsProbe(long now) {
    return up && reach != Reach.REACHED && probe == null && now - nextProbeNanos >= 0;
  }

  void probing(NodeProbe started, long now) {
    probe = started;
    nextProbeNanos = now + pauseNanos;
  }

  void reached(long now) {
    reach = Reach.REACHED;
    everReached = true;
    reachedNanos = now;
    pauseNanos = PAUSE_MIN_NANOS;
  }

  /// Called when a session at this node dies. The node may be dead although the others still report
  /// it as up, or another server may have its address by now. So no connection moves there until a
  /// probe has reached it.
  void distrust() {
    if (reach == Reach.REACHED) {
      reach = Reach.UNKNOWN;
    }
  }

  void failed(long now) {
    reach = Reach.FAILED;
    nextProbeNanos = now + pauseNanos;
    pauseNanos = Math.min(2 * pauseNanos, PAUSE_MAX_NANOS);
  }
}
