package io.massifdb.kvapi.seam;

/// The only way to start work.
public interface Scheduler {
  /// Starts a virtual thread: sessions, coordinators, flows, jobs, waits.
  Task spawn(String name, Runnable body);

  /// Starts a thread that may hold its carrier (JNI, fsync): Raft loop, log writer, workers.
  Task spawnLoop(String name, Runnable body);

  /// As [#spawn], for work that mostly computes only briefly between its waits: a session, a
  /// request of another node. It may run on the thread that reads and writes its socket.
  default Task spawnShort(String name, Runnable body) {
    return spawn(name, body);
  }

  /// Like [#spawnLoop], for a loop whose iterations are mostly as brief as the work of
  /// [#spawnShort].
  default Task spawnShortLoop(String name, Runnable body) {
    return spawnLoop(name, body);
  }

  /// As [#spawn], for a job that no client waits for: at its checkpoints it gives way to
  /// statements. A scheduler without admission control runs it like any other thread.
  default Task spawnBackground(String name, Runnable body) {
    return spawn(name, body);
  }

  /// Lets this many more virtual threads run at once, or fewer if negative. Means nothing to a
  /// scheduler that has no carrier threads.
  default void addCarriers(int count) {}

  /// Marks the body of a thread that the node cannot do without. If the body throws, the node fails
  /// instead of staying up with a part missing.
  default Runnable vital(Runnable body) {
    return body;
  }

  interface Task {
    void interrupt();

    void join() throws InterruptedException;
  }
}
