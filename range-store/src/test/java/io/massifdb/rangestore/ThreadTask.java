package io.massifdb.rangestore;

import io.massifdb.kvapi.seam.Scheduler;

/// A thread of the JDK as what a scheduler gives back.
public record ThreadTask(Thread thread) implements Scheduler.Task {
  @Override
  public void interrupt() {
    thread.interrupt();
  }

  @Override
  public void join() throws InterruptedException {
    thread.join();
  }
}
