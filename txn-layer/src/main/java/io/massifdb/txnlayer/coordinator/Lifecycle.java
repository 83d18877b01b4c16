package io.massifdb.txnlayer.coordinator;

import java.util.ArrayList;
import java.util.List;

/// Tells the sources of rows what happens to their transaction. An event is raised by the owner of
/// the state that changes, so no caller of that owner has to think of the sources. Confined to the
/// transaction's thread.
final class Lifecycle {
  enum Event {
    /// Writes or locks are about to be undone.
    UNDO,

    /// Recorded reads are forgotten, so no refresh validates them any more.
    READS_FORGOTTEN,

    /// A statement within the running one begins or ends.
    NESTING,

    /// Ranges are about to be asked for rows, and the request may wait for another transaction.
    WAIT,

    /// The commit, the preparation or the rollback begins.
    END
  }

  interface Listener {
    void on(Event event);
  }

  private final List<Listener> listeners = new ArrayList<>(2);

  void add(Listener listener) {
    listeners.add(listener);
  }

  void raise(Event event) {
    for (Listener listener : listeners) {
      listener.on(event);
    }
  }
}
