package io.massifdb.rangestore.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class WriteQueueTest {
  private final WriteQueue queue = new WriteQueue();

  private static LogWrite write(boolean urgent) {
    return new LogWrite(List.of(new LogRecord.Seal()), urgent, () -> {});
  }

  @Test
  void whatNobodyWaitsForRidesAlongInItsPlace() throws InterruptedException {
    LogWrite first = write(false);
    LogWrite second = write(true);
    LogWrite third = write(false);
    CompletableFuture<List<LogWrite>> taken = new CompletableFuture<>();
    Thread writer = Thread.ofPlatform().start(() -> taken.complete(queue.take()));
    queue.add(first);
    Thread.sleep(20); // The writer must not wake in this time.
    assertThat(taken).isNotDone();
    queue.add(List.of(second, third));
    writer.join();
    assertThat(taken.join().subList(0, 2)).containsExactly(first, second);
  }

  @Test
  void aClosedQueueIsEmptiedAndTakesNoMore() {
    LogWrite before = write(false);
    queue.add(before);
    queue.close();
    queue.add(write(true));
    assertThat(queue.take()).containsExactly(before);
    assertThat(queue.take()).isEmpty();
  }
}
