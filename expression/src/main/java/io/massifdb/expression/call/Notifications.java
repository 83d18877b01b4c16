package io.massifdb.expression.call;

import java.util.List;

/// Port through which `pg_notify` and related functions reach the session. The server implements
/// it.
public interface Notifications {
  /// Sends when the transaction commits.
  void send(String channel, String payload);

  /// The channels that the session listens on, in the order of their LISTEN.
  List<String> listening();

  /// How full the fullest queue of a listener on this node is, from 0 to 1.
  double queueUsage();
}
