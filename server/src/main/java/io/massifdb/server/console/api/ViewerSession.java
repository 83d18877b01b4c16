package io.massifdb.server.console.api;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.expression.SqlException;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An SQL session of the viewer for one request, so that SQL's privileges are the console's. It
/// takes no place under the connection limits: the console is needed most when those are used up.
public final class ViewerSession implements AutoCloseable {
  /// Discarded metrics. Counted in the node's own, an open console would look like load.
  private static final Metrics UNSEEN = new Metrics();

  private final SqlRows rows = new SqlRows();
  private final MessageWriter writer = new MessageWriter(rows);
  private final Session session;
  private final SessionAudit audit;

  /// @throws SqlException if the viewer may not connect to the database
  public ViewerSession(Node node, Viewer viewer, String database, AuditLog log, String client) {
    // These win over the defaults of the role and the database.
    Map<String, String> parameters =
        Map.of(
            "user", viewer.user(),
            "database", database,
            "application_name", "massif console",
            "statement_timeout", "5s",
            "search_path", "pg_catalog",
            "client_encoding", "UTF8",
            "client_min_messages", "warning",
            "DateStyle", "ISO",
            "TimeZone", "UTC");
    int processId = node.backends().local().newProcessId();
    session =
        new Session(
            node.services().countingIn(UNSEEN),
            writer,
            processId,
            0,
            parameters,
            viewer.authentication());
    audit = session.auditTo(log, client);
  }

  List<Map<String, @Nullable Object>> query(String sql) {
    try (var _ = session.serve(false)) {
      session.simpleQuery(sql);
    } catch (SqlException e) {
      audit.statementFailed(e);
      throw e;
    }
    writer.flush();
    return rows.take();
  }

  /// Returns notices, such as that a node did not answer.
  List<String> notices() {
    return rows.notices();
  }

  @Override
  public void close() {
    session.close();
  }
}
