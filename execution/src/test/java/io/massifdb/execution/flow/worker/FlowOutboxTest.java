package io.massifdb.execution.flow.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.flow.FlowFrame;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FlowOutboxTest {
  private final FlowOutbox outbox = new FlowOutbox(100);

  @Test
  void aFlowStopsWhenItsCreditIsUsedUp() throws InterruptedException {
    Thread flow =
        Thread.ofPlatform()
            .start(() -> {
              for (int i = 0; i < 5; i++) {
                outbox.add(new byte[60]);
              }
              outbox.finish(List.of(), 0);
            });
    assertThat(flow.join(Duration.ofMillis(200))).isFalse();
    assertThat(outbox.pull(0).join().bytes()).isEqualTo(120);
    assertThat(outbox.pull(1).join().bytes()).isEqualTo(120);
    FlowFrame last = outbox.pull(2).join();
    assertThat(last.bytes()).isEqualTo(60);
    assertThat(last.last()).isTrue();
  }

  @Test
  void aSilentFlowShowsThatItLives() {
    CompletableFuture<FlowFrame> frame = outbox.pull(0);
    assertThat(frame).isNotDone();
    outbox.flush();
    assertThat(frame.resultNow().last()).isFalse();
  }

  @Test
  void aDoubledPullFailsTheFlow() {
    outbox.add(new byte[1]);
    outbox.finish(List.of(), 0);
    assertThat(outbox.pull(0)).isCompleted();
    assertThat(outbox.pull(0)).isCancelled();
    assertThat(outbox.pull(1)).isCancelled();
  }
}
