package io.massifdb.distribution.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// The programs and threads that work on a cluster until the test tells them to finish.
public final class Loads implements AutoCloseable {
  private final Cluster cluster;
  private final Path end;
  private final CountDownLatch ending = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, Program> programs = new LinkedHashMap<>();
  private final Map<String, Future<?>> tasks = new LinkedHashMap<>();

  /// Work that may throw.
  public interface Task {
    void run() throws Exception;
  }

  public Loads(Cluster cluster) {
    this.cluster = cluster;
    this.end = cluster.directory().resolve("end");
  }

  /// Starts `massif workload NAME`, which checks its own results when it finishes.
  public Program workload(String name, String... options) throws IOException {
    List<String> command = Client.concat(List.of("workload", name), options);
    command = Client.concat(command, "--seconds", "1000000", "--until", end.toString());
    return add(name, cluster.startMassif(command.toArray(String[]::new)));
  }

  /// Adds a program that must run until [#finish], and then end by itself.
  public Program add(String name, Program program) {
    programs.put(name, program);
    return program;
  }

  /// Runs a task in a thread of its own. It must return once [#isEnding], and not before.
  public void run(String name, Task task) {
    tasks.put(
        name,
        threads.submit(() -> {
          task.run();
          return null;
        }));
  }

  public boolean isEnding() {
    return ending.getCount() == 0;
  }

  /// Pauses a task for so long. Returns false at once when the loads are to finish.
  public boolean rest(Duration time) throws InterruptedException {
    return !ending.await(time.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Fails if a load has ended early.
  public void assertRunning() throws IOException {
    for (Map.Entry<String, Program> load : programs.entrySet()) {
      if (!load.getValue().isAlive()) {
        throw new AssertionError(load.getKey() + " ended early: " + load.getValue().tail());
      }
    }
    for (Map.Entry<String, Future<?>> task : tasks.entrySet()) {
      Future<?> future = task.getValue();
      if (future.isDone()) {
        Throwable cause = future.state() == Future.State.FAILED ? future.exceptionNow() : null;
        throw new AssertionError(task.getKey() + " ended early", cause);
      }
    }
  }

  /// Tells all loads to finish, and fails unless each does so without an error.
  public void finish() throws Exception {
    ending.countDown();
    Files.writeString(end, "");
    for (Future<?> task : tasks.values()) {
      task.get(Program.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
    for (Map.Entry<String, Program> load : programs.entrySet()) {
      int status = load.getValue().await(Program.PATIENCE).status();
      if (status != 0) {
        throw new AssertionError(
            load.getKey() + " ended with " + status + ": " + load.getValue().tail());
      }
    }
    tasks.clear();
    programs.values().forEach(Program::close);
    programs.clear();
  }

  @Override
  public void close() {
    ending.countDown();
    threads.shutdownNow();
    programs.values().forEach(Program::close);
    threads.close();
  }
}
