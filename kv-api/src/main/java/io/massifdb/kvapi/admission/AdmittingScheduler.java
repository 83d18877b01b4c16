package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.seam.Scheduler;

/// A scheduler that runs background jobs under a node's admission control.
public final class AdmittingScheduler implements Scheduler {
  private final Scheduler scheduler;
  private final Admission admission;

  public AdmittingScheduler(Scheduler scheduler, Admission admission) {
    this.scheduler = scheduler;
    this.admission = admission;
  }

  @Override
  public Task spawn(String name, Runnable body) {
    return scheduler.spawn(name, body);
  }

  @Override
  public Task spawnLoop(String name, Runnable body) {
    return scheduler.spawnLoop(name, body);
  }

  @Override
  public Task spawnShort(String name, Runnable body) {
    return scheduler.spawnShort(name, body);
  }

  @Override
  public Task spawnShortLoop(String name, Runnable body) {
    return scheduler.spawnShortLoop(name, body);
  }

  @Override
  public Task spawnBackground(String name, Runnable body) {
    return scheduler.spawn(
        name,
        () -> {
          try (Work _ = admission.begin(new Account(Priority.BACKGROUND), StopSignal.NEVER)) {
            body.run();
          }
        });
  }

  @Override
  public Runnable vital(Runnable body) {
    return scheduler.vital(body);
  }

  @Override
  public void addCarriers(int count) {
    scheduler.addCarriers(count);
  }
}
