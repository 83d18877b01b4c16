package io.massifdb.server.console.history;

import java.util.function.ToDoubleFunction;

/// What a node used between two samples. Shares are from 0 to 1, bytes and refusals are per second,
/// and times are means. What is unknown is NaN, as is the mean of nothing.
///
/// @param processors how many the process may use; the next three shares are of these
/// @param busy what anybody used, or else kept from the process
/// @param own what the process used
/// @param compiling how long the JVM's compilers were at work; it includes their waits
/// @param atContainerLimit whether the container's limit leaves less room than the machine does
/// @param paused the share of the time in which the garbage collector stopped the process
/// @param stalled the share of the time in which writes waited for compactions
public record ResourceUse(
    double processors,
    double busy,
    double own,
    double compiling,
    boolean atContainerLimit,
    double paused,
    double pauseSeconds,
    double readBytes,
    double writtenBytes,
    double syncSeconds,
    double stalled,
    double receivedBytes,
    double sentBytes,
    double pingSeconds,
    double refusals) {

  private record Interval(ResourceCounters before, ResourceCounters after, double seconds) {
    /// A counter that went down has begun anew at an unknown time.
    double rate(ToDoubleFunction<ResourceCounters> counter) {
      double increase = counter.applyAsDouble(after) - counter.applyAsDouble(before);
      return increase < 0 ? Double.NaN : increase / seconds;
    }
  }

  /// @param askedSeconds the time between the two questions. A busy node answers late, so its own
  ///   clock is better, if it tells it.
  static ResourceUse between(ResourceCounters before, ResourceCounters after, double askedSeconds) {
    double ownSeconds = after.uptimeSeconds() - before.uptimeSeconds();
    Interval in = new Interval(before, after, ownSeconds > 0 ? ownSeconds : askedSeconds);
    double processors = after.processors();
    double own = in.rate(ResourceCounters::processSeconds);
    double idle = in.rate(ResourceCounters::idleSeconds);
    double container = in.rate(ResourceCounters::containerSeconds);
    double belowLimit = processors - (container > own ? container : own);
    // Without the machine's idle time, it is not known what other processes take.
    double free = Math.min(idle, belowLimit);
    return new ResourceUse(
        processors,
        share(1 - free / processors),
        share(own / processors),
        share(in.rate(ResourceCounters::compilingSeconds) / processors),
        !Double.isNaN(container) && !(idle < belowLimit),
        share(in.rate(ResourceCounters::pauseSeconds)),
        in.rate(ResourceCounters::pauseSeconds) / in.rate(ResourceCounters::pauses),
        in.rate(ResourceCounters::readBytes),
        in.rate(ResourceCounters::writtenBytes),
        in.rate(ResourceCounters::syncSeconds) / in.rate(ResourceCounters::syncs),
        share(in.rate(ResourceCounters::stallSeconds)),
        in.rate(ResourceCounters::receivedBytes),
        in.rate(ResourceCounters::sentBytes),
        in.rate(ResourceCounters::pingSeconds) / in.rate(ResourceCounters::pings),
        in.rate(ResourceCounters::refusals));
  }

  /// The counters are coarse and not read at one instant, so a share may come out a little beyond
  /// its bounds.
  private static double share(double value) {
    return Math.clamp(value, 0.0, 1.0);
  }

  /// As [#busy], or else the process's own share, which is a lower bound.
  public double busyAtLeast() {
    return Double.isNaN(busy) ? own : busy;
  }
}
