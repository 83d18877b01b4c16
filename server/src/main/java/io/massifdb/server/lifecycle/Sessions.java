package io.massifdb.server.lifecycle;

import io.massifdb.server.gateway.SqlServer;

/// The sessions of a node, as a [Drain] ends them. [SqlServer] describes the methods.
public interface Sessions {
  void drain(boolean now);

  void closeIdleSessions(boolean letDriversMove);

  int sessions();

  void terminateSessions();

  void abortSessions();

  static Sessions of(SqlServer server) {
    return new Sessions() {
      @Override
      public void drain(boolean now) {
        server.drain(now);
      }

      @Override
      public void closeIdleSessions(boolean letDriversMove) {
        server.closeIdleSessions(letDriversMove);
      }

      @Override
      public int sessions() {
        return server.sessions();
      }

      @Override
      public void terminateSessions() {
        server.terminateSessions();
      }

      @Override
      public void abortSessions() {
        server.abortSessions();
      }
    };
  }
}
