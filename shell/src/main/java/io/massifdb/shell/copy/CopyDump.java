package io.massifdb.shell.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.connection.Session;
import io.massifdb.shell.output.Sink;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyOut;

/// One COPY TO: streams the rows to where they are wanted.
public final class CopyDump {
  private final CopyStatement copy;
  private final Session session;
  private final AtomicLong rows = new AtomicLong();
  private @Nullable UncheckedIOException failure;

  public CopyDump(CopyStatement copy, Session session) {
    this.copy = copy;
    this.session = session;
  }

  /// Returns the number of rows.
  public long run(Sink sink) throws SQLException {
    // The server has encoded what was asked for by name; other text is the sink's to encode.
    boolean asBytes = copy.hasFormat("binary") || copy.option("ENCODING") != null;
    long count = session.call(copy.sql(), link -> receive(link.copyOut(copy.sql()), sink, asBytes));
    if (failure != null) {
      throw failure;
    }
    sink.flush();
    return count;
  }

  private long receive(CopyOut server, Sink sink, boolean asBytes) throws SQLException {
    try {
      for (byte[] row = server.readFromCopy(); row != null; row = server.readFromCopy()) {
        rows.incrementAndGet();
        if (failure == null) { // Else the rest is read only to keep the connection usable.
          write(row, sink, asBytes);
        }
      }
    } catch (SQLException e) {
      if (failure == null || !"57014".equals(e.getSQLState())) {
        throw e;
      }
    }
    return server.getHandledRowCount();
  }

  private void write(byte[] row, Sink sink, boolean asBytes) {
    try {
      if (asBytes) {
        sink.write(row);
      } else {
        sink.writer().print(new String(row, UTF_8));
      }
    } catch (UncheckedIOException e) {
      failure = e;
      session.cancel();
    }
  }

  /// For the status line; may be asked from another thread.
  public String progress() {
    return String.format(Locale.ROOT, "%,d rows received", rows.get());
  }
}
