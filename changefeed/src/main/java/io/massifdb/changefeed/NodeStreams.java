package io.massifdb.changefeed;

import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.protocol.SessionReplication;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlengine.transaction.context.SessionContext;

/// Connects the sessions of a node to its change streams.
public record NodeStreams(StreamServices services) implements ChangeStreams {
  @Override
  public ChangeStreams.Replication open(
      SessionContext session,
      MessageWriter writer,
      BlockStatus status,
      SessionAudit audit,
      SnapshotSharing snapshots,
      int processId,
      Runnable noRetry) {
    return new SessionReplication(
        session, services, writer, status, audit, snapshots, processId, noRetry);
  }
}
