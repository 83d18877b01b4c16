package io.massifdb.kvapi.admission;

/** The node refuses a statement, because too much work already waits for a processor. */
public final class OverloadedException extends RuntimeException {
  OverloadedException(int waiting) {
    super(waiting + " tasks are waiting for a processor", null, false, false);
  }
}
