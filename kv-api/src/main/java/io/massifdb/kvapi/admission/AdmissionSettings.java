package io.massifdb.kvapi.admission;

import java.time.Duration;

/// @param slots how many long tasks may compute at once; one fewer while short statements arrive
/// @param slice how long a task computes before it gives way
/// @param queueLimit a new long statement is refused when this many tasks wait
/// @param stepCost zero in production. Computing takes no time in the simulation, so there each
///   [Work#step] sleeps this long
public record AdmissionSettings(int slots, Duration slice, int queueLimit, Duration stepCost) {
  private static final Duration SLICE = Duration.ofMillis(5);
  private static final int QUEUED_PER_SLOT = 128;

  public AdmissionSettings {
    if (slots < 1 || queueLimit < 0 || !slice.isPositive() || stepCost.isNegative()) {
      throw new IllegalArgumentException("admission needs a slot, a time slice and a queue");
    }
  }

  public static AdmissionSettings forProcessors(int processors) {
    return new AdmissionSettings(processors, SLICE, QUEUED_PER_SLOT * processors, Duration.ZERO);
  }
}
