package io.massifdb.pgwire;

import org.jspecify.annotations.Nullable;

/**
 * The client of a session that sends and receives at the same time (CopyBoth). A port; the server
 * implements it. Only the session's thread calls it.
 */
public interface StreamingClient {
  /**
   * The next message that has come; null if there is none. Never blocks.
   *
   * @throws SqlException when the client has gone, or the node wants the connection to end
   */
  @Nullable FrontendMessage poll();

  /** False while the client is behind, so that a further write would block. */
  boolean isWritable();

  /** Closes the connection without a message. */
  void disconnect();
}
