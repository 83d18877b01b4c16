package io.massifdb.changefeed.slot;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;

/// Maps commit timestamps to PostgreSQL's log sequence numbers. The mapping needs no state, so all
/// nodes and slots agree on it. Each timestamp owns a run of positions, and its transaction is laid
/// out downward from `end = of(timestamp)`: the commit is at `end-2`, the last row at `end-3`, the
/// row before it at `end-5`, and so on.
///
/// A millisecond has 2^22 positions. Its first 256 timestamps get 8,192 each, and the rest get 8.
/// The rows of a larger transaction extend down into the runs of earlier timestamps. Rows are odd
/// and commits are even, so a client never mistakes a row for a commit. Counting from 2020 keeps
/// every position a positive signed long until 2089.
public final class Lsn {
  /// The maximum distance from a transaction's first row to its commit.
  public static final long ROWS_REACH = 1L << 32;

  private static final long EPOCH_MILLIS = 1_577_836_800_000L;
  private static final int MILLISECOND_BITS = 22;
  private static final int WIDE_COUNTERS = 256;
  private static final long WIDE = 8192;
  private static final long NARROW = 8;
  private static final int COUNTER_MAX = (1 << Timestamp.COUNTER_BITS) - 1;

  private Lsn() {}

  /// The position after all commits up to this timestamp, and before all later ones.
  public static long of(Timestamp timestamp) {
    Timestamp next = new Timestamp(timestamp.value() + 1);
    long millis = next.millis() - EPOCH_MILLIS;
    if (millis < 0 || millis >= 1L << (Long.SIZE - 1 - MILLISECOND_BITS)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "replication needs the cluster's clock to lie between 2020 and 2089");
    }
    long wide = Math.min(next.counter(), WIDE_COUNTERS);
    return (millis << MILLISECOND_BITS) + wide * WIDE + (next.counter() - wide) * NARROW;
  }

  public static long commit(Timestamp commit) {
    return of(commit) - 2;
  }

  /// Returns the position of a transaction's first row. Each further row is 2 higher.
  public static long firstRow(Timestamp commit, long rows) {
    return commit(commit) + 1 - 2 * rows;
  }

  /// Returns the last timestamp whose commit position is before `lsn`. A stream resumes after it.
  public static Timestamp before(long lsn) {
    long position = lsn + 1;
    long offset = position & ((1L << MILLISECOND_BITS) - 1);
    long wide = Math.min(offset / WIDE, WIDE_COUNTERS);
    long counter = wide < WIDE_COUNTERS ? wide : wide + (offset - wide * WIDE) / NARROW;
    Timestamp millisecond = Timestamp.ofMillis(EPOCH_MILLIS + (position >>> MILLISECOND_BITS));
    return new Timestamp(millisecond.value() + Math.min(counter, COUNTER_MAX) - 1);
  }
}
