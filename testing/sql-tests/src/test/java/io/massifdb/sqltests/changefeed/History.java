package io.massifdb.sqltests.changefeed;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/// What one session does to a publisher's empty database. [HistoryGenerator] makes it.
///
/// @param schema creates the tables, on a publisher and on its subscribers
/// @param setup prepares the publisher alone: triggers, first rows and publications
/// @param subscriptions lists of publications, separated by commas, that a consumer can read
/// @param transactions each is one statement, or a block from BEGIN to COMMIT or ROLLBACK
public record History(
    List<String> schema,
    List<String> setup,
    List<String> subscriptions,
    List<List<Step>> transactions) {

  public enum Kind {
    /// Begins or ends a transaction or a savepoint.
    CONTROL,
    /// Writes rows in an order that the statement fixes.
    ORDERED_ROWS,
    /// Writes rows in an order that depends on the server's storage and plan.
    UNORDERED_ROWS,
    /// Changes a publication or a replica identity, which concerns only the publisher.
    PUBLICATION,
    /// DDL that a subscriber must repeat.
    SCHEMA
  }

  /// @param copyData the input of a COPY
  public record Step(Kind kind, String sql, @Nullable String copyData) {
    public Step(Kind kind, String sql) {
      this(kind, sql, null);
    }

    /// Returns the SQLSTATE. A step may fail, for example for want of a replica identity; the
    /// history stays valid if the session just goes on.
    public String play(Connection session) {
      try (Statement statement = session.createStatement()) {
        if (copyData == null) {
          statement.execute(sql);
        } else {
          session.unwrap(PGConnection.class).getCopyAPI().copyIn(sql, new StringReader(copyData));
        }
        return "00000";
      } catch (SQLException e) {
        return String.valueOf(e.getSQLState());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /// The step as input for psql.
    public String script() {
      return sql + (copyData == null ? ";\n" : ";\n" + copyData + "\\.\n");
    }
  }

  public History with(List<List<Step>> others) {
    return new History(schema, setup, subscriptions, others);
  }

  /// The whole history as input for psql.
  public String script() {
    return Stream.concat(
            Stream.concat(schema.stream(), setup.stream()).map(sql -> sql + ";\n"),
            transactions.stream().flatMap(List::stream).map(Step::script))
        .collect(Collectors.joining());
  }
}
