package io.massifdb.server.console;

import io.massifdb.server.node.Node;

/// The actions that the console offers only in `massif demo`. An action that is not possible at the
/// moment throws [IllegalStateException] with a message for the user.
public interface DemoControls {
  /// An action on a node. `RESTORE` undoes each of the others.
  enum NodeAction {
    KILL,
    PAUSE,
    ISOLATE,
    RESTORE
  }

  /// Returns a running node that all consoles query, so that they keep working when their own is
  /// down.
  Node viewpoint();

  int nodes();

  /// Nodes are numbered from 1.
  void act(int node, NodeAction action);

  void runBank(boolean running);

  /// A record that becomes the answer to `/api/demo`.
  Record state();
}
