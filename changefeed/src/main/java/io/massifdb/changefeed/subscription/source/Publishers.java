package io.massifdb.changefeed.subscription.source;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Opens connections to PostgreSQL or another cluster. It is a seam: a process has a twin over
/// PgJDBC, and a simulation brings its own.
@FunctionalInterface
public interface Publishers {
  /// For a node that has no network beyond its cluster.
  Publishers NONE =
      (_, _, _) -> {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "this node cannot connect to a publisher");
      };

  /// Logs in with the client encoding UTF8.
  ///
  /// @param replication whether to ask for a logical replication connection
  /// @param cancelled is called while this call or one of the connection waits, and throws to end
  ///   the wait
  Connection connect(ConnectionInfo info, boolean replication, Runnable cancelled);

  /// A session that takes simple queries. Every method throws the publisher's errors as
  /// [SqlException], and a broken connection with an SQLSTATE of class 08. Confined to one thread,
  /// except [#close].
  interface Connection extends AutoCloseable {
    /// Runs a statement or a replication command, and returns its rows in text form.
    List<List<@Nullable String>> query(String sql);

    /// Starts a COPY TO STDOUT.
    void beginCopy(String sql);

    /// Waits for the next CopyData message of that COPY. Returns null at its end.
    byte @Nullable [] nextCopyData();

    /// Sends START_REPLICATION, after which both sides send CopyData messages.
    void beginStream(String command);

    /// Returns the stream's next message, or null if none has arrived. Throws if the stream ended.
    byte @Nullable [] poll();

    void send(byte[] copyData);

    /// Drops the connection, which ends a waiting call. Never fails, and may be called again.
    @Override
    void close();
  }
}
