package io.massifdb.pgwire;

import org.jspecify.annotations.Nullable;

/// The client of a session that sends and receives at the same time (CopyBoth). A port; the server
/// implements it. Only the session's thread calls it.
public interface StreamingClient {
  /// Returns the next received message, or null. Never blocks.
  ///
  /// @throws SqlException if the client has disconnected, or the node is ending the connection
  @Nullable FrontendMessage poll();

  /// False while the client is not reading fast enough, so that a write would block.
  boolean isWritable();

  /// Closes the connection without a message.
  void disconnect();
}
