package io.massifdb.server.console;

import io.massifdb.server.node.Node;

/// What the console can do in `massif demo`, and nowhere else. An action that makes no sense at the
/// moment throws [IllegalStateException] with a reason for people.
public interface DemoControls {
  /// What can be done to a node. `RESTORE` undoes each of the others.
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
