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
  /// A column of a result as the client is told about it.
  record Column(String name, int tableOid, int columnNumber, SqlType type, short format) {}

  /// The `client_encoding` that the client was last told by a ParameterStatus.
  TextEncoding encoding();

  void rowDescription(List<Column> columns);

  /// Followed by [#value] for each column and [#endRow].
  void beginRow(int columns);

  /// Null for SQL NULL.
  void value(byte @Nullable [] value);

  void value(byte[] source, int from, int to);

  /// Writes an integer of `width` bytes as a binary value.
  void binaryInteger(long value, int width);

  /// Writes the number as a text value, without allocating a string.
  void decimal(long value);

  void endRow();

  void commandComplete(String tag);

  /// The number of DataRow messages written so far.
  long rows();

  /// Returns and clears the tag of the last CommandComplete; null if none was written since the
  /// last call.
  @Nullable String takeTag();

  void noData();

  void emptyQueryResponse();

  void portalSuspended();

  void copyOut(int columns, short format);

  void copyData(byte[] content);

  void copyDone();

  void ignored(IgnoredNotice notice);

  /// `severity`: NOTICE, WARNING, INFO ...
  void notice(String severity, String sqlState, String message);

  void notice(String severity, String sqlState, String message, @Nullable String detail);

  /// Writes a notice with all the fields of an error. Flushes even a held buffer once it exceeds
  /// `HELD_NOTICE_BYTES_MAX`.
  void notice(String severity, SqlException report);

  /// @param ahead whether to send it at once even while the buffer is held, as [#sendNoticesAhead]
  ///   does
  void notice(String severity, SqlException report, boolean ahead);

  boolean holdsNotices();

  /// Sends only the notices. The other messages stay buffered and can still be discarded.
  void sendNoticesAhead();

  /// Writes a notification that some session sent with NOTIFY.
  void notification(int processId, String channel, String payload);

  /// Position to which [#rewind] can return.
  long mark();

  boolean canRewind(long mark);

  /// Discards what was written since the mark. Returns false if part of it was already sent.
  boolean rewind(long mark);

  /// Like [#rewind], but keeps notices.
  void rewindResults(long mark);

  /// Returns the record of what the client was sent in its open transaction.
  SentOutput sent();

  /// Returns false if the transaction is being repeated, and has not written again all that its
  /// client has seen. That repeat has then failed. Call it before any effect that lasts.
  boolean catchUp();

  /// Suspends automatic flushing, however large the buffer grows.
  void hold();

  void release();

  /// Redirects results to `to`, or to the client if it is null. Returns the previous target.
  @Nullable DivertedResult divert(@Nullable DivertedResult to);
}
