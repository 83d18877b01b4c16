package io.massifdb.importer;

import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.connection.Link;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.ResultTable;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;
import org.postgresql.util.ServerErrorMessage;

/// A session with one database of the source or the target. It connects at its first use, and again
/// at the first use after a failure has ended it.
public final class Server implements AutoCloseable {
  /// The settings of roles and databases must not end the import's work, hide rows from it, or
  /// change how values are written.
  private static final String SETTINGS =
      """
      SET statement_timeout = 0; SET lock_timeout = 0; SET idle_session_timeout = 0;
      SET idle_in_transaction_session_timeout = 0; SET ROLE NONE; SET row_security = off;
      SET default_transaction_read_only = off; SET default_transaction_isolation = 'read committed';
      SET search_path = ''; SET standard_conforming_strings = on; SET client_min_messages = notice;
      SET check_function_bodies = off; SET xmloption = content; SET datestyle = 'ISO, MDY';
      SET intervalstyle = postgres; SET timezone = 'UTC'; SET extra_float_digits = 3;
      SET bytea_output = hex; SET lc_monetary = 'C';
      SELECT CASE WHEN current_setting('transaction_timeout', true) <> '0'
        THEN set_config('transaction_timeout', '0', false) END\
      """;

  /// Lost connections, conflicts, and a server that is stopping, starting or without its majority.
  private static final String PASSING_STATES = "08...|40...|57P0[1-3]|58...";

  private final String side;
  private final ConnectionTarget address;
  private final String settings;
  private Scope scope = Scope.EVERYTHING;
  private @Nullable Link link;

  /// Takes the bytes of a `COPY`.
  interface Data {
    void accept(byte[] bytes) throws ImportException;
  }

  /// Gives the bytes of a `COPY`.
  interface Producer {
    void writeTo(Data data) throws ImportException;
  }

  private interface Call<T> {
    T on(Link link) throws SQLException;
  }

  /// @param side "source" or "target", for messages
  Server(String side, ConnectionTarget address) {
    // The imported event triggers are for the application's DDL, and could refuse the import's own.
    this(side, address, side.equals("target") ? SETTINGS + "; SET event_triggers = off" : SETTINGS);
  }

  private Server(String side, ConnectionTarget address, String settings) {
    this.side = side;
    this.address = address;
    this.settings = settings;
  }

  ConnectionTarget address() {
    return address;
  }

  public String database() {
    return address.database();
  }

  /// A further session with the same database.
  public Server another() {
    Server another = new Server(side, address);
    another.scope = scope;
    return another;
  }

  /// The part of the database that the work is about.
  Scope scope() {
    return scope;
  }

  void limitTo(Scope part) {
    scope = part;
  }

  /// A further session, which keeps the settings that the server gives it.
  Server unchanged() {
    return new Server(side, address, "");
  }

  /// A further session, with another value of one connection keyword.
  Server with(String keyword, String value) throws ImportException {
    try {
      return new Server(side, address.with(keyword, value));
    } catch (ShellException e) {
      throw new ImportException(String.valueOf(e.getMessage()));
    }
  }

  boolean isConnected() {
    return link != null;
  }

  public void run(String sql) throws ImportException {
    run(sql, _ -> {});
  }

  public void run(String sql, Consumer<SQLWarning> notices) throws ImportException {
    call(open -> open.run(sql, notices));
  }

  /// The rows of the last statement, with the empty text for NULL.
  public List<List<String>> rows(String sql) throws ImportException {
    ResultTable result = call(open -> open.run(sql));
    return result.rows().stream()
        .map(row -> row.stream().map(value -> Objects.requireNonNullElse(value, "")).toList())
        .toList();
  }

  public List<String> column(String sql) throws ImportException {
    return rows(sql).stream().map(List::getFirst).toList();
  }

  /// The first value, or the empty text if there is no row.
  public String value(String sql) throws ImportException {
    List<String> values = column(sql);
    return values.isEmpty() ? "" : values.getFirst();
  }

  public boolean holds(String condition) throws ImportException {
    return value("SELECT " + condition).equals("t");
  }

  public boolean isSuperuser() throws ImportException {
    return holds("current_setting('is_superuser') = 'on'");
  }

  int majorVersion() throws ImportException {
    return Integer.parseInt(value("SELECT current_setting('server_version_num')::int / 10000"));
  }

  /// Zero waits without end.
  void limitWaits(Duration limit) throws ImportException {
    call(open -> {
      open.limitWaits(limit);
      return limit;
    });
  }

  void copyOut(String sql, Data data) throws ImportException {
    CopyOut copy = call(open -> open.copyOut(sql));
    try {
      for (byte[] bytes = copy.readFromCopy(); bytes != null; bytes = copy.readFromCopy()) {
        data.accept(bytes);
      }
    } catch (SQLException e) {
      throw failure(e);
    } finally {
      if (copy.isActive()) {
        close();
      }
    }
  }

  void copyIn(String sql, Producer producer) throws ImportException {
    CopyIn copy = call(open -> open.copyIn(sql));
    try {
      producer.writeTo(bytes ->
          call(_ -> {
            copy.writeToCopy(bytes, 0, bytes.length);
            return bytes;
          }));
      call(_ -> copy.endCopy());
    } finally {
      if (copy.isActive()) {
        close();
      }
    }
  }

  private <T> T call(Call<T> call) throws ImportException {
    try {
      return call.on(link == null ? connect() : link);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private Link connect() throws SQLException {
    Link opened = Link.open(address);
    try {
      opened.run(settings);
    } catch (SQLException e) {
      opened.close();
      throw e;
    }
    link = opened;
    return opened;
  }

  /// The message leaves out the statement, which may hold a password.
  private ImportException failure(SQLException e) {
    boolean lost = link != null && link.isLostBy(e);
    if (lost) {
      close();
    }
    String state = Objects.requireNonNullElse(e.getSQLState(), "");
    ServerErrorMessage server = ErrorText.serverMessage(e);
    String text = server == null ? String.valueOf(e.getMessage()) : describe(server);
    return new ImportException(
        "the " + side + " says: " + text,
        state,
        lost || state.matches(PASSING_STATES),
        server == null ? 0 : server.getPosition());
  }

  static String describe(ServerErrorMessage message) {
    String detail = message.getDetail();
    return message.getMessage() + (detail == null ? "" : " (" + detail + ")");
  }

  /// The server rolls back what is open.
  @Override
  public void close() {
    if (link != null) {
      link.close();
      link = null;
    }
  }
}
