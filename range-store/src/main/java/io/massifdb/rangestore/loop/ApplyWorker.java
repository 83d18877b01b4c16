package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.rangestore.log.Steps;
import java.util.function.Function;

/// A helper thread of the loop that runs tasks in order, such as applying entries.
final class ApplyWorker {
  private final Mailbox mailbox = new Mailbox();
  private final Steps steps = new Steps();
  private final RaftLoop loop;
  private final String name;
  private final Scheduler.Task task;

  /// For work that waits for the disk.
  static ApplyWorker slow(RaftLoop loop, String name) {
    return new ApplyWorker(loop, name, body -> loop.scheduler().spawnLoop(name, body));
  }

  /// For work that is mostly over in microseconds.
  static ApplyWorker quick(RaftLoop loop, String name) {
    return new ApplyWorker(loop, name, body -> loop.scheduler().spawnShortLoop(name, body));
  }

  private ApplyWorker(RaftLoop loop, String name, Function<Runnable, Scheduler.Task> spawn) {
    this.loop = loop;
    this.name = name;
    this.task = spawn.apply(loop.scheduler().vital(this::run));
  }

  /// Returns false if the store is closing, in which case the work never runs.
  boolean post(Runnable work) {
    return mailbox.post(work);
  }

  Steps steps() {
    return steps;
  }

  private void run() {
    try {
      for (var work = mailbox.take(); !work.isEmpty(); work = mailbox.take()) {
        for (Runnable each : work) {
          steps.begin();
          each.run();
        }
        steps.end();
      }
    } catch (LoopEnded _) {
      mailbox.close();
    } catch (RuntimeException | Error e) {
      mailbox.close();
      loop.fail(name + " failed: " + e.getMessage(), e);
    }
  }

  void close() throws InterruptedException {
    mailbox.close();
    task.join();
  }
}
