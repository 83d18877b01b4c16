package io.massifdb.rangestore.evaluation;

import java.time.Duration;

/// When a page of a scan with a program ends. Every page carries and compiles its program, so the
/// pages of a large one are longer. A filter by a long list would otherwise cost the product of the
/// list and the table.
///
/// @param visitedMax limits the rows, so that the sender can cancel promptly
/// @param nanos limits the duration for slow programs. Otherwise the sender would time out and
///   restart the page forever
record ScanPageLimits(long visitedMax, long nanos) {
  private static final int VISITED_MAX = 50_000;
  private static final long NANOS = Duration.ofMillis(50).toNanos();
  private static final long NANOS_MAX = Duration.ofMillis(1_500).toNanos();

  /// A few times what a byte of a program takes to compile.
  private static final long NANOS_PER_BYTE = 1_000;

  static ScanPageLimits of(byte[] program) {
    return new ScanPageLimits(
        Math.max(VISITED_MAX, program.length),
        Math.clamp(NANOS_PER_BYTE * program.length, NANOS, NANOS_MAX));
  }
}
