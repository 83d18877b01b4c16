package io.massifdb.sqlengine.state.peers;

import org.jspecify.annotations.Nullable;

/** What one node asks another about its sessions. */
public sealed interface BackendRequest {
  /** All of them. */
  record Activities() implements BackendRequest {}

  /** Of {@link NodeQuestions}. */
  record Question(String topic, byte[] content) implements BackendRequest {}

  /**
   * @param secretKey null if the right to it was checked otherwise
   */
  record Cancel(int processId, @Nullable Integer secretKey) implements BackendRequest {}

  /**
   * @param waitMillis how long the answer may wait for the end; 0: not at all
   */
  record Terminate(int processId, long waitMillis) implements BackendRequest {}
}
