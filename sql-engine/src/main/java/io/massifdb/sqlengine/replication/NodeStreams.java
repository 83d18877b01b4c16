package io.massifdb.sqlengine.replication;

import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.session.ChangeStreams;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.transaction.SessionTransaction;

/// Connects the sessions of a node to its change streams.
public record NodeStreams(StreamServices services) implements ChangeStreams {
  @Override
  public ChangeStreams.Replication open(
      SessionContext session,
      MessageWriter writer,
      SessionTransaction transaction,
      int processId,
      Runnable noRetry) {
    return new SessionReplication(session, services, writer, transaction, processId, noRetry);
  }
}
