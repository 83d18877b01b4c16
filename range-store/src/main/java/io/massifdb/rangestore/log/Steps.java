package io.massifdb.rangestore.log;

/// Numbers the steps of one worker thread, so that another thread can tell a worker that is busy
/// from one that is stuck. Only the worker calls [#begin] and [#end].
public final class Steps {
  public static final long IDLE = 0;

  private long begun;
  private volatile long current = IDLE;

  public void begin() {
    current = ++begun;
  }

  public void end() {
    current = IDLE;
  }

  /// The number of the step under way, or [#IDLE].
  public long current() {
    return current;
  }
}
