package io.massifdb.sqlengine.session.services;

import io.massifdb.expression.call.SlotAccess;
import io.massifdb.expression.function.system.ReplicationFunctions;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.Map;

/// Gives sessions their replication slots and the replication protocol. The module `changefeed`
/// implements it once for each node.
public interface ChangeStreams {
  /// Opens the part of a new session that uses slots.
  ///
  /// @param noRetry keeps the server from retrying the running statement
  Replication open(
      SessionContext session,
      MessageWriter writer,
      BlockStatus status,
      SessionAudit audit,
      SnapshotSharing snapshots,
      int processId,
      Runnable noRetry);

  /// One session's use of slots. Closing it drops the session's temporary slots.
  interface Replication extends SlotAccess {
    /// Starts the replication protocol on the session's connection.
    Commands commands(StatementLifecycle lifecycle, StreamingClient client);

    boolean hasTemporarySlot();

    void close();
  }

  /// The commands of one replication connection.
  interface Commands {
    /// Runs the text if it is a command of the replication protocol. Returns false if it is SQL.
    boolean run(String text);

    void close();
  }

  /// Whether the start-up parameters ask for logical replication.
  ///
  /// @throws SqlException 0A000 if they ask for physical replication
  static boolean areAskedFor(Map<String, String> parameters) {
    String value = parameters.getOrDefault("replication", "off");
    if (value.equals("database")) {
      return true;
    }
    if (!IgnoredOptions.isOff(value)) {
      throw ReplicationFunctions.noPhysicalReplication();
    }
    return false;
  }
}
