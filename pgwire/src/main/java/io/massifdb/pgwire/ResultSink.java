package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Takes what a statement produces: rows, a command tag and notices. Output can be taken back to a
/// [#mark] until it has left for the client, so that the server can retry a statement unnoticed.
/// Confined to the session's thread.
public interface ResultSink {
  /** A column of a result as the client is told about it. */
  record Column(String name, int tableOid, int columnNumber, SqlType type, short format) {}

  /** The {@code client_encoding} that the client was last told by a ParameterStatus. */
  TextEncoding encoding();

  void rowDescription(List<Column> columns);

  /** Followed by {@link #value} for each column and {@link #endRow}. */
  void beginRow(int columns);

  /** Null for SQL NULL. */
  void value(byte @Nullable [] value);

  void value(byte[] source, int from, int to);

  /** An integer of so many bytes as a value in binary form. */
  void binaryInteger(long value, int width);

  /** Decimal digits, without a detour over a string. */
  void decimal(long value);

  void endRow();

  void commandComplete(String tag);

  /** DataRow messages written so far, for counting. */
  long rows();

  /** The tag of the last CommandComplete, once; null when none was written since. */
  @Nullable String takeTag();

  void noData();

  void emptyQueryResponse();

  void portalSuspended();

  void copyOut(int columns, short format);

  void copyData(byte[] content);

  void copyDone();

  void ignored(IgnoredNotice notice);

  /** {@code severity}: NOTICE, WARNING, INFO ... */
  void notice(String severity, String sqlState, String message);

  void notice(String severity, String sqlState, String message, @Nullable String detail);

  /** A notice with all the fields of an error. So many that they fill megabytes are not held. */
  void notice(String severity, SqlException report);

  /**
   * @param ahead it is not held, as with {@link #sendNoticesAhead}
   */
  void notice(String severity, SqlException report, boolean ahead);

  boolean holdsNotices();

  /** Sends the notices alone. The other messages stay, and can still be taken back. */
  void sendNoticesAhead();

  /// What another session, or this one, sent by NOTIFY.
  void notification(int processId, String channel, String payload);

  /** Position to which {@link #rewind} can return. */
  long mark();

  boolean canRewind(long mark);

  /** Takes back what was written since the mark; false when it is too late. */
  boolean rewind(long mark);

  /** As {@link #rewind}, but notices stay. */
  void rewindResults(long mark);

  /** While held, nothing leaves on its own, however large the buffer grows. */
  void hold();

  void release();

  /** Results go there from now on, or with null to the client. Returns where they went before. */
  @Nullable DivertedResult divert(@Nullable DivertedResult to);
}
