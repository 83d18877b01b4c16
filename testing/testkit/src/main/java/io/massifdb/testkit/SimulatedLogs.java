package io.massifdb.testkit;

import java.util.logging.Logger;

/// Simulated nodes do not write to the console. Its stream is a monitor that threads outside of the
/// simulation enter too, such as the one with which a test runner collects output: a simulated
/// thread that finds it taken would be woken by the JDK, at a moment that no seed decides.
///
/// The environment variable `MASSIF_LOG`, which names a level, brings the messages back for a look
/// at one seed.
final class SimulatedLogs {
  // Kept, since loggers that nobody holds are forgotten with their settings.
  private static final Logger PRODUCT = Logger.getLogger("io.massifdb");

  private SimulatedLogs() {}

  static void silence() {
    if (System.getenv("MASSIF_LOG") == null) {
      PRODUCT.setUseParentHandlers(false);
    }
  }
}
