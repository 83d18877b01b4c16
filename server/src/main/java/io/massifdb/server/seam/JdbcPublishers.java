package io.massifdb.server.seam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.massifdb.changefeed.subscription.source.ConnectionInfo;
import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import java.net.URLEncoder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.copy.CopyDual;
import org.postgresql.copy.CopyOut;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/// Connects to publishers through PgJDBC, which brings TLS, SCRAM and lists of hosts.
public final class JdbcPublishers implements Publishers {
  /// The libpq keywords that mean the same as a property of the driver.
  private static final Map<String, String> PROPERTIES =
      Map.of(
          "user", "user",
          "options", "options",
          "application_name", "ApplicationName",
          "sslmode", "sslmode",
          "sslrootcert", "sslrootcert",
          "sslcert", "sslcert",
          "sslkey", "sslkey",
          "sslpassword", "sslpassword",
          "channel_binding", "channelBinding");

  /// A stream is read only when data has arrived, so only half a message can make it wait.
  private static final int STREAM_TIMEOUT_MILLIS = 60_000;

  /// A COPY with a row filter may be silent for long, but a dead host must not stop it for ever.
  private static final int COPY_TIMEOUT_MILLIS = 600_000;

  @Override
  public Publishers.Connection connect(
      ConnectionInfo info, boolean replication, Runnable cancelled) {
    Link link = new Link(cancelled);
    var _ =
        link.interruptibly(() -> {
          link.opened(
              (PgConnection)
                  requireNonNull(new Driver().connect(url(info), properties(info, replication))));
          return true;
        });
    return link;
  }

  private static String url(ConnectionInfo info) {
    List<String> addresses =
        Each.map(
            info.addresses(),
            it -> (it.host().contains(":") ? "[" + it.host() + "]" : it.host()) + ":" + it.port());
    return "jdbc:postgresql://%s/%s"
        .formatted(String.join(",", addresses), URLEncoder.encode(info.value("dbname", ""), UTF_8));
  }

  private static Properties properties(ConnectionInfo info, boolean replication) {
    Properties properties = new Properties();
    PROPERTIES.forEach((keyword, property) ->
        Optional.ofNullable(info.value(keyword))
            .ifPresent(it -> properties.setProperty(property, it)));
    // Without one, the driver would look into the password file of the node's user.
    properties.setProperty("password", info.value("password", ""));
    properties.setProperty("preferQueryMode", "simple");
    properties.setProperty("assumeMinServerVersion", "10");
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty(
        "tcpKeepAlive", String.valueOf(info.value("keepalives", "1").equals("1")));
    properties.setProperty("connectTimeout", info.value("connect_timeout", "10"));
    // This bounds the login at each host; it is lifted once the session is open.
    properties.setProperty("socketTimeout", info.value("connect_timeout", "30"));
    if (!info.value("target_session_attrs", "any").equals("any")) {
      properties.setProperty("targetServerType", "primary");
    }
    if ("require".equals(info.value("sslmode")) && info.value("sslrootcert") != null) {
      properties.setProperty("sslmode", "verify-ca"); // as libpq does
    }
    if (replication) {
      properties.setProperty("replication", "database");
    }
    return properties;
  }

  private static SqlException translated(SQLException e) {
    ServerErrorMessage sent = e instanceof PSQLException it ? it.getServerErrorMessage() : null;
    if (sent != null && sent.getSQLState() != null) {
      return new SqlException(
          new SqlState(sent.getSQLState()),
          String.valueOf(sent.getMessage()),
          sent.getDetail(),
          sent.getHint());
    }
    return new SqlException(SqlState.CONNECTION_FAILURE, String.valueOf(e.getMessage()));
  }

  private interface Call<T> {
    T run() throws SQLException;
  }

  private static final class Link implements Publishers.Connection {
    private final Runnable cancelled;
    private volatile @Nullable PgConnection connection;
    private volatile boolean closed;
    private @Nullable CopyOut copy;
    private @Nullable CopyDual stream;

    Link(Runnable cancelled) {
      this.cancelled = cancelled;
    }

    void opened(PgConnection opened) throws SQLException {
      connection = opened;
      opened.setNetworkTimeout(Runnable::run, 0);
      if (closed) {
        close();
      }
    }

    /// Makes a call on another thread, so that this one can give up waiting for it.
    <T> T interruptibly(Call<T> call) {
      FutureTask<T> task = new FutureTask<>(call::run);
      Thread.ofVirtual().name("publisher-call").start(task);
      try (var _ = Work.waiting()) {
        while (true) {
          try {
            return task.get(100, TimeUnit.MILLISECONDS);
          } catch (TimeoutException _) {
            cancelled.run();
          }
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof SQLException it
            ? translated(it)
            : new SqlException(SqlState.CONNECTION_FAILURE, String.valueOf(e.getCause()));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      } finally {
        if (!task.isDone()) {
          cancelAndClose();
        }
      }
    }

    /// A publisher that waits to create a slot does not notice that its client is gone.
    private void cancelAndClose() {
      PgConnection open = connection;
      if (open != null) {
        Thread.ofVirtual()
            .name("publisher-cancel")
            .start(() -> {
              try {
                open.getQueryExecutor().sendQueryCancel();
              } catch (SQLException _) {
                // The publisher is gone, and its work with it.
              }
            });
      }
      close();
    }

    @Override
    public List<List<@Nullable String>> query(String sql) {
      return interruptibly(() -> {
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (Statement statement = requireNonNull(connection).createStatement()) {
          statement.setEscapeProcessing(false);
          ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
          while (result != null && result.next()) {
            List<@Nullable String> row = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
              row.add(result.getString(i));
            }
            rows.add(row);
          }
        }
        return rows;
      });
    }

    @Override
    public void beginCopy(String sql) {
      PgConnection open = requireNonNull(connection);
      copy =
          interruptibly(() -> {
            open.setNetworkTimeout(Runnable::run, COPY_TIMEOUT_MILLIS);
            return open.getCopyAPI().copyOut(sql);
          });
    }

    @Override
    public byte @Nullable [] nextCopyData() {
      try {
        return requireNonNull(copy).readFromCopy();
      } catch (SQLException e) {
        throw translated(e);
      }
    }

    @Override
    public void beginStream(String command) {
      PgConnection open = requireNonNull(connection);
      stream =
          interruptibly(() -> {
            open.setNetworkTimeout(Runnable::run, STREAM_TIMEOUT_MILLIS);
            return open.getCopyAPI().copyDual(command);
          });
    }

    @Override
    public byte @Nullable [] poll() {
      CopyDual open = requireNonNull(stream);
      try {
        byte[] data = open.readFromCopy(false);
        if (data == null && !open.isActive()) {
          throw new SqlException(SqlState.CONNECTION_FAILURE, "the publisher has ended the stream");
        }
        return data;
      } catch (SQLException e) {
        throw translated(e);
      }
    }

    @Override
    public void send(byte[] copyData) {
      try {
        requireNonNull(stream).writeToCopy(copyData, 0, copyData.length);
        stream.flushCopy();
      } catch (SQLException e) {
        throw translated(e);
      }
    }

    @Override
    public void close() {
      closed = true;
      PgConnection open = connection;
      if (open != null) {
        open.getQueryExecutor().abort();
      }
    }
  }
}
