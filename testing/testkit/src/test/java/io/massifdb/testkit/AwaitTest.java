package io.massifdb.testkit;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwaitTest {
  private static final Duration SHORT = Duration.ofMillis(50);

  @Test
  void theCallingThreadPollsAndKeepsTheHandlerOfUncaughtExceptions() {
    var handler = Thread.getDefaultUncaughtExceptionHandler();
    List<Thread> pollers = new ArrayList<>();
    await("three polls")
        .until(() -> {
          assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(handler);
          pollers.add(Thread.currentThread());
          return pollers.size() == 3;
        });
    assertThat(pollers).hasSize(3).containsOnly(Thread.currentThread());
  }

  @Test
  void aFailureNamesWhatWasAwaitedAndTheLastError() {
    assertThatThrownBy(
            () -> await("the answer", SHORT).untilAsserted(() -> assertThat("no").isEqualTo("yes")))
        .hasMessageContainingAll("the answer", "\"no\"");
    assertThatThrownBy(() ->
            await("the answer", SHORT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(AwaitTest::refuse))
        .hasMessageContaining("the answer")
        .hasRootCauseMessage("refused");
  }

  @Test
  void anExceptionEndsTheWait() {
    assertThatThrownBy(() -> await("the answer").until(AwaitTest::refuse))
        .isInstanceOf(SQLException.class);
  }

  private static boolean refuse() throws SQLException {
    throw new SQLException("refused");
  }
}
