package io.massifdb.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/// Waits in real time for a condition or an assertion. Code under a [Timeline] must not use it.
///
/// ```java
/// await("the job has ended").until(() -> status().equals("succeeded"));
/// eventually(ofSeconds(10), () -> assertThat(leaseholder()).isEqualTo(2));
/// ```
///
/// This class only changes Awaitility's defaults. The calling thread evaluates the condition, so it
/// may use that thread's connection, and does so at once and then every 10 ms. An exception ends
/// the wait unless `ignoreExceptionsInstanceOf` names it.
public final class Await {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(10);

  private Await() {}

  /// Repeats `assertions` until they hold, for at most a minute. They say what is awaited.
  public static void eventually(ThrowingRunnable assertions) {
    eventually(PATIENCE, assertions);
  }

  public static void eventually(Duration patience, ThrowingRunnable assertions) {
    await("the assertions hold", patience).untilAsserted(assertions);
  }

  /// Fails after a minute.
  public static ConditionFactory await(String what) {
    return await(what, PATIENCE);
  }

  /// @param what the awaited state, which the failure names
  public static ConditionFactory await(String what, Duration patience) {
    return Awaitility.await(what)
        .atMost(patience)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(PAUSE)
        // Otherwise a wait fails with the uncaught exception of any thread in the JVM.
        .dontCatchUncaughtExceptions();
  }
}
