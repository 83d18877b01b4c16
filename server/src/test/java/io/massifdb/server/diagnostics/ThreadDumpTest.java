package io.massifdb.server.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.server.seam.inline.InlineScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it dumps all threads of the JVM")
class ThreadDumpTest {
  private static final int THREADS = 8;

  @Test
  void threadsThatKeepMountingAreDumpedAndGoOn() throws InterruptedException {
    VirtualThreadScheduler scheduler =
        InlineScheduler.obstacle().isEmpty()
            ? InlineScheduler.start()
            : new VirtualThreadScheduler();
    AtomicBoolean done = new AtomicBoolean();
    CountDownLatch started = new CountDownLatch(THREADS);
    Runnable body =
        () -> {
          started.countDown();
          while (!done.get()) {
            LockSupport.parkNanos(50_000);
          }
        };
    List<Scheduler.Task> tasks = new ArrayList<>();
    for (int i = 0; i < THREADS / 2; i++) {
      tasks.add(scheduler.spawn("restless", body));
      tasks.add(scheduler.spawnShort("restless", body));
    }
    started.await();
    try {
      for (int i = 0; i < Integer.getInteger("massif.dumps", 100); i++) {
        String dump = ThreadDump.take(scheduler.threads(), 1 << 24);
        assertThat(dump.lines().filter(it -> it.contains("\"restless\" virtual"))).hasSize(THREADS);
        assertThat(dump).contains("ThreadDump.take");
      }
    } finally {
      done.set(true);
      for (Scheduler.Task task : tasks) {
        task.join();
      }
      if (scheduler instanceof InlineScheduler inline) {
        inline.loops().close();
      }
    }
    assertThat(scheduler.threads()).isEmpty();
  }
}
