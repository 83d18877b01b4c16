package io.massifdb.jdbc;

import java.sql.Blob;
import java.sql.Clob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/// A forward-only result set that keeps a digest of the rows read. After a replay it goes on with
/// the new result, from the same row.
final class RecordedResultSet extends MassifResultSet implements Execution.Observation {
  private static final int DIGEST_BYTES = 1024;

  private final Replay replay;
  private final Execution<?> execution;
  private final MassifStatement.SqlCall<ResultSet> source;
  private final ResultSet original;
  private final RowDigest digest;
  private long read;
  private boolean atEnd;

  /// Whether another row follows, if the application has asked without going there.
  private @Nullable Boolean more;

  /// @param source gets these rows from the statement
  RecordedResultSet(
      ResultSet rows,
      MassifStatement statement,
      Replay replay,
      Execution<?> execution,
      MassifStatement.SqlCall<ResultSet> source)
      throws SQLException {
    super(rows, statement);
    this.replay = replay;
    this.execution = execution;
    this.source = source;
    this.original = rows;
    this.digest = new RowDigest(rows);
  }

  /// The bytes that this result set adds to the replay log.
  int bytes() {
    return DIGEST_BYTES + digest.columns() * 2 * Recipe.OVERHEAD_BYTES;
  }

  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  boolean shows(ResultSet others) {
    return rows == others;
  }

  @Override
  public boolean next() throws SQLException {
    if (!execution.isRecording()) {
      return rows.next();
    }
    // With a fetch size the server may find the conflict here. A replay replaces the field.
    boolean found = replay.fetch(() -> rows.next());
    more = null;
    atEnd = !found;
    if (found) {
      read++;
      try {
        digest.addRow(rows);
      } catch (SQLException | RuntimeException e) {
        replay.refuse("a value that it read cannot be compared");
      }
    }
    return found;
  }

  @Override
  public boolean isBeforeFirst() throws SQLException {
    boolean before = rows.isBeforeFirst();
    if (read == 0 && !atEnd) {
      more = before;
    }
    return before;
  }

  @Override
  public boolean isLast() throws SQLException {
    boolean last = rows.isLast();
    if (read > 0 && !atEnd) {
      more = !last;
    }
    return last;
  }

  @Override
  public boolean holdsFor(Statement statement) throws SQLException {
    ResultSet fresh = source.on(statement);
    if (fresh == null) {
      return false;
    }
    RowDigest again = new RowDigest(fresh);
    for (long i = 0; i < read; i++) {
      if (!fresh.next()) {
        return false;
      }
      again.addRow(fresh);
    }
    if (!again.isSame(digest)
        || (atEnd && fresh.next())
        || (more != null && more != (read == 0 ? fresh.isBeforeFirst() : !fresh.isLast()))) {
      return false;
    }
    if (rows.isClosed()) {
      fresh.close();
    }
    rows = fresh;
    return true;
  }

  @Override
  public void close() throws SQLException {
    rows.close();
    original.close(); // which closeOnCompletion() waits for
  }

  // Large objects are read and written outside of statements, so the log misses them.

  @Override
  public Blob getBlob(int index) throws SQLException {
    replay.refuse(Replay.LARGE_OBJECT);
    return rows.getBlob(index);
  }

  @Override
  public Blob getBlob(String name) throws SQLException {
    return getBlob(findColumn(name));
  }

  @Override
  public Clob getClob(int index) throws SQLException {
    replay.refuse(Replay.LARGE_OBJECT);
    return rows.getClob(index);
  }

  @Override
  public Clob getClob(String name) throws SQLException {
    return getClob(findColumn(name));
  }

  @Override
  public <T> T getObject(int index, Class<T> type) throws SQLException {
    if (type == Blob.class || type == Clob.class) {
      replay.refuse(Replay.LARGE_OBJECT);
    }
    return rows.getObject(index, type);
  }

  @Override
  public <T> T getObject(String name, Class<T> type) throws SQLException {
    return getObject(findColumn(name), type);
  }
}
