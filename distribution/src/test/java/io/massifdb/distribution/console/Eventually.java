package io.massifdb.distribution.console;

import static io.massifdb.testkit.Await.await;

import java.sql.SQLException;
import java.time.Duration;
import org.assertj.core.api.SoftAssertionsProvider.ThrowingRunnable;
import org.openqa.selenium.WebDriverException;

/// Waits for what a cluster or a page does in its own time.
final class Eventually {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private Eventually() {}

  /// Repeats `step` until it passes; an element may be redrawn, or a lease move.
  static void eventually(ThrowingRunnable step) {
    await("the step passes", PATIENCE)
        .pollInterval(PAUSE)
        .ignoreExceptionsMatching(e -> e instanceof WebDriverException || e instanceof SQLException)
        .untilAsserted(step::run);
  }
}
