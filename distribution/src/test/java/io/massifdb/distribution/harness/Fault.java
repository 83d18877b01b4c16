package io.massifdb.distribution.harness;

import java.time.Duration;

/// A fault that has begun. Closing it ends it.
///
/// ```java
/// try (Fault _ = network.isolate(2)) {
///   cluster.client(1).ask("UPDATE accounts SET balance = 0");
/// }
/// ```
@FunctionalInterface
public interface Fault extends AutoCloseable {
  /// Lets the fault last so long, and ends it.
  default void last(Duration time) throws Exception {
    try (Fault _ = this) {
      Thread.sleep(time);
    }
  }
}
