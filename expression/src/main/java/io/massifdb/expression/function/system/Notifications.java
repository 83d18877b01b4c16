package io.massifdb.expression.function.system;

import java.util.List;

/// What `pg_notify` and `pg_listening_channels` need of their session. A port; the server
/// implements it.
public interface Notifications {
  /// Sends when the transaction commits.
  void send(String channel, String payload);

  /// The channels that the session listens on, in the order of their LISTEN.
  List<String> listening();
}
