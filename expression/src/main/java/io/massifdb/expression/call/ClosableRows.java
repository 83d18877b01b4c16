package io.massifdb.expression.call;

import java.util.Iterator;

/// The rows of a set-returning function that hold memory or a file until they are read to their end
/// or closed.

public interface ClosableRows extends AutoCloseable {
  @Override
  void close();

  static void release(Iterator<?> rows) {
    if (rows instanceof ClosableRows held) {
      held.close();
    }
  }
}
