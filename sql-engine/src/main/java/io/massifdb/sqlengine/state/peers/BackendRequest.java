package io.massifdb.sqlengine.state.peers;

import org.jspecify.annotations.Nullable;

/// A request from one node to another about that node's sessions.
public sealed interface BackendRequest {
  /// Asks for the [Version15Sessions].
  record Activities() implements BackendRequest {}

  /// A question sent by [NodeQuestions]. Its topic is in ASCII.
  record Question(String topic, byte[] content) implements BackendRequest {}

  /// @param secretKey null if the sender has already checked the permission
  record Cancel(int processId, @Nullable Integer secretKey) implements BackendRequest {}

  /// @param waitMillis how long the reply may wait for the session to end; 0 for no wait
  record Terminate(int processId, long waitMillis) implements BackendRequest {}
}
