package io.massifdb.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.text.TextEncoding;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes the server's messages into one growing buffer, which goes to the [Sink] when it is full
/// or flushed. Unsent messages can be discarded back to a [#mark], so that a statement can be
/// retried without the client noticing. Confined to one thread.
public final class MessageWriter implements ResultSink {
  static final String CLIENT_ENCODING = "client_encoding";

  private static final int FULL_BYTES = 64 << 10;
  private static final int HELD_NOTICE_BYTES_MAX = 16 << 20;

  /// Replaces the type byte of a buffered message that the client already has: a notice that was
  /// sent ahead of the other messages, or one that a repeated transaction has written again.
  private static final byte SENT_AHEAD = 0;

  private final Sink sink;
  private final SentOutput sent = new SentOutput();
  private byte[] buffer = new byte[8192];
  private int size;
  private int messageStart;
  private long handedOver;

  /// The lowest mark to which [#rewind] can return.
  private long floor;

  private boolean held;

  /// The offset of the first unsent notice, or -1.
  private int firstNotice = -1;

  private boolean hasSentAhead;
  private @Nullable DivertedResult diverted;
  private long rows;
  private @Nullable String lastTag;
  private TextEncoding encoding = TextEncoding.UTF8;

  /// Whether a message is begun but not ended. Stays true if writing one of its values fails.
  private boolean unfinished;

  /// Takes finished bytes; may block while the client does not read.
  @FunctionalInterface
  public interface Sink {
    void send(byte[] bytes, int length);
  }

  private Predicate<String> wantedSeverity = _ -> true;

  public MessageWriter(Sink sink) {
    this.sink = sink;
  }

  @Override
  public TextEncoding encoding() {
    return encoding;
  }

  // ---- buffering and sending

  @Override
  public long mark() {
    dropUnfinished();
    return handedOver + size;
  }

  @Override
  public boolean canRewind(long mark) {
    return mark >= floor;
  }

  @Override
  public boolean rewind(long mark) {
    if (mark < floor) {
      return false;
    }
    unfinished = false;
    size = (int) (mark - handedOver);
    firstNotice = firstNotice < size ? firstNotice : -1;
    return true;
  }

  @Override
  public void rewindResults(long mark) {
    if (mark < floor) {
      return;
    }
    dropUnfinished();
    int kept = (int) (mark - handedOver);
    firstNotice = Math.min(firstNotice, kept);
    for (int at = kept; at < size; ) {
      int length = lengthAt(at);
      if (buffer[at] == 'N') {
        System.arraycopy(buffer, at, buffer, kept, length);
        kept += length;
      }
      at += length;
    }
    size = kept;
  }

  @Override
  public @Nullable DivertedResult divert(@Nullable DivertedResult to) {
    DivertedResult before = diverted;
    diverted = to;
    return before;
  }

  @Override
  public void hold() {
    held = true;
  }

  @Override
  public void release() {
    held = false;
  }

  public void flush() {
    dropUnfinished();
    if (sent.isWithheld() && compare()) {
      var _ = catchUp();
    }
    int length = hasSentAhead ? dropSentAhead() : size;
    if (!sent.isWithheld()) {
      send(buffer, length);
    }
    clear();
  }

  private void send(byte[] messages, int length) {
    if (sent.hasStatuses()) {
      byte[] statuses = sent.takeStatuses();
      sink.send(statuses, statuses.length);
    }
    if (length > 0) {
      sent.record(messages, length);
      sink.send(messages, length);
    }
  }

  private void clear() {
    handedOver += size;
    floor = handedOver;
    size = 0;
    firstNotice = -1;
    hasSentAhead = false;
  }

  /// Removes the messages that the client already has, and returns the number of bytes left.
  private int dropSentAhead() {
    int kept = 0;
    for (int at = 0; at < size; ) {
      int length = lengthAt(at);
      if (buffer[at] != SENT_AHEAD) {
        System.arraycopy(buffer, at, buffer, kept, length);
        kept += length;
      }
      at += length;
    }
    return kept;
  }

  private int lengthAt(int start) {
    return lengthAt(buffer, start);
  }

  /// Returns the length of the message that starts there, with its type byte.
  static int lengthAt(byte[] messages, int start) {
    return 1 + ByteBuffer.wrap(messages).getInt(start + 1);
  }

  @Override
  public boolean holdsNotices() {
    return firstNotice >= 0;
  }

  @Override
  public void sendNoticesAhead() {
    dropUnfinished();
    var _ = compare();
    if (sent.isWithheld()) {
      return;
    }
    ByteArrayOutputStream notices = new ByteArrayOutputStream();
    for (int at = firstNotice; at >= 0 && at < size; at += lengthAt(at)) {
      if (buffer[at] == 'N') {
        notices.write(buffer, at, lengthAt(at));
        buffer[at] = SENT_AHEAD; // the bytes stay, so that marks remain valid
        hasSentAhead = true;
      }
    }
    firstNotice = -1;
    send(notices.toByteArray(), notices.size());
  }

  // ---- repeats of a transaction

  @Override
  public SentOutput sent() {
    return sent;
  }

  /// Compares the buffer with what the client was sent, if a repeat has not caught up yet. Returns
  /// whether that has passed over messages that the client lacks.
  boolean compare() {
    boolean hasNew = false;
    dropUnfinished();
    for (int at = 0; at < size && sent.isWithheld(); at += lengthAt(at)) {
      byte type = buffer[at];
      if (type == SENT_AHEAD) {
        continue;
      }
      if (!sent.take(buffer, at, lengthAt(at))) {
        hasNew = true;
        continue;
      }
      buffer[at] = SENT_AHEAD;
      hasSentAhead = true;
      if (type != 'N' && type != 'S') {
        floor = handedOver + at + lengthAt(at);
      }
    }
    return hasNew;
  }

  @Override
  public boolean catchUp() {
    if (sent.isWithheld()) {
      var _ = compare();
      sent.requireCaughtUp();
    }
    return !sent.isWithheld();
  }

  /// Takes the unsent messages out of the buffer, and returns them.
  byte[] takeUnsent() {
    dropUnfinished();
    byte[] unsent = Arrays.copyOf(buffer, dropSentAhead());
    clear();
    for (int at = 0; at < unsent.length; at += lengthAt(unsent, at)) {
      sent.keepIfStatus(unsent, at, lengthAt(unsent, at));
    }
    return unsent;
  }

  /// Drops the output of a repeat that has failed, and puts back the result of [#takeUnsent].
  void abandonRepeat(byte[] unsent) {
    var _ = takeUnsent();
    sent.abandon();
    bytes(unsent);
    bytes(sent.takeStatuses());
  }

  // ---- login

  /// One byte outside of the message format, in answer to a request for TLS or GSSAPI.
  public void declineEncryption() {
    ensure(1);
    buffer[size++] = 'N';
  }

  public void authenticationOk() {
    begin('R');
    int32(0);
    end();
  }

  public void authenticationMd5(byte[] salt) {
    begin('R');
    int32(5);
    bytes(salt);
    end();
  }

  public void authenticationSasl(List<String> mechanisms) {
    begin('R');
    int32(10);
    mechanisms.forEach(this::string);
    int8(0);
    end();
  }

  public void authenticationSaslContinue(byte[] content) {
    begin('R');
    int32(11);
    bytes(content);
    end();
  }

  public void authenticationSaslFinal(byte[] content) {
    begin('R');
    int32(12);
    bytes(content);
    end();
  }

  /// Tells a client that asked for a newer protocol which version the server speaks.
  public void negotiateProtocolVersion(List<String> unknownOptions) {
    begin('v');
    int32(3 << 16); // 3.0: clients expect the major version too
    int32(unknownOptions.size());
    unknownOptions.forEach(this::string);
    end();
  }

  public void backendKeyData(int processId, int secretKey) {
    begin('K');
    int32(processId);
    int32(secretKey);
    end();
  }

  public void parameterStatus(String name, String value) {
    if (name.equals(CLIENT_ENCODING)) {
      encoding = Objects.requireNonNull(TextEncoding.find(value));
    }
    begin('S');
    string(name);
    string(encoding.approximate(value));
    end();
  }

  // ---- queries

  public void readyForQuery(char transactionStatus) {
    begin('Z');
    int8(transactionStatus);
    end();
  }

  @Override
  public void rowDescription(List<Column> columns) {
    if (diverted != null) {
      diverted.columns(columns);
      return;
    }
    begin('T');
    int16(columns.size());
    for (Column column : columns) {
      string(column.name());
      int32(column.tableOid());
      int16(column.columnNumber());
      int32(column.type().oid());
      int16(column.type().kind().length());
      int32(column.type().typmod());
      int16(column.format());
    }
    end();
  }

  @Override
  public void noData() {
    empty('n');
  }

  public void parameterDescription(int[] oids) {
    begin('t');
    int16(oids.length);
    for (int oid : oids) {
      int32(oid);
    }
    end();
  }

  @Override
  public void beginRow(int columns) {
    begin('D');
    int16(columns);
  }

  @Override
  public void value(byte @Nullable [] value) {
    if (value == null) {
      int32(-1);
    } else {
      value(value, 0, value.length);
    }
  }

  @Override
  public void value(byte[] source, int from, int to) {
    int length = to - from;
    int32(length);
    ensure(length);
    System.arraycopy(source, from, buffer, size, length);
    size += length;
  }

  @Override
  public void binaryInteger(long value, int width) {
    int32(width);
    ensure(width);
    for (int i = width - 1; i >= 0; i--) {
      buffer[size++] = (byte) (value >> (Byte.SIZE * i));
    }
  }

  @Override
  public void decimal(long value) {
    int lengthAt = size;
    int32(0);
    if (value == Long.MIN_VALUE) {
      bytes("-9223372036854775808".getBytes(UTF_8));
    } else {
      digits(value);
    }
    putInt(lengthAt, size - lengthAt - 4);
  }

  private void digits(long value) {
    ensure(20);
    long rest = value;
    if (rest < 0) {
      buffer[size++] = '-';
      rest = -rest;
    }
    int count = 1;
    for (long power = rest; power >= 10; power /= 10) {
      count++;
    }
    for (int i = count - 1; i >= 0; i--) {
      buffer[size + i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += count;
  }

  @Override
  public void endRow() {
    if (diverted != null) {
      diverted.row(takeRow());
      return;
    }
    rows++;
    end();
  }

  private List<@Nullable String> takeRow() {
    ByteBuffer row = ByteBuffer.wrap(buffer).position(messageStart + 4);
    List<@Nullable String> values = new ArrayList<>();
    for (int left = row.getShort(); left > 0; left--) {
      int length = row.getInt();
      byte[] value = new byte[Math.max(0, length)];
      row.get(value);
      values.add(length < 0 ? null : encoding.decode(value));
    }
    dropUnfinished();
    return values;
  }

  @Override
  public long rows() {
    return rows;
  }

  @Override
  public @Nullable String takeTag() {
    String tag = lastTag;
    lastTag = null;
    return tag;
  }

  @Override
  public void commandComplete(String tag) {
    if (diverted != null) {
      diverted.complete(tag);
      return;
    }
    lastTag = tag;
    begin('C');
    string(tag);
    end();
  }

  public void functionCallResponse(byte @Nullable [] value) {
    begin('V');
    if (value == null) {
      int32(-1);
    } else {
      int32(value.length);
      bytes(value);
    }
    end();
  }

  @Override
  public void emptyQueryResponse() {
    empty('I');
  }

  @Override
  public void portalSuspended() {
    empty('s');
  }

  public void parseComplete() {
    empty('1');
  }

  public void bindComplete() {
    empty('2');
  }

  public void closeComplete() {
    empty('3');
  }

  // ---- copy

  public void copyIn(int columns, short format) {
    copyResponse('G', columns, format);
  }

  @Override
  public void copyOut(int columns, short format) {
    copyResponse('H', columns, format);
  }

  public void copyBoth() {
    copyResponse('W', 0, (short) 0);
  }

  private void copyResponse(char type, int columns, short format) {
    begin(type);
    int8(format);
    int16(columns);
    for (int i = 0; i < columns; i++) {
      int16(format);
    }
    end();
  }

  @Override
  public void copyData(byte[] content) {
    begin('d');
    bytes(content);
    end();
  }

  @Override
  public void copyDone() {
    empty('c');
  }

  // ---- errors and notices

  /// As in PostgreSQL, an error that the client's encoding cannot express becomes 22P05.
  ///
  /// @param severity ERROR or FATAL
  public void error(String severity, SqlException error) {
    try {
      errorResponse(severity, error);
    } catch (SqlException untranslatable) {
      String original = "The error was %s: %s".formatted(error.state().code(), error.message());
      String context = error.context();
      SqlException substitute = untranslatable.withDetail(encoding.approximate(original));
      errorResponse(
          severity,
          context == null ? substitute : substitute.withContext(encoding.approximate(context)));
    }
  }

  private void errorResponse(String severity, SqlException error) {
    report('E', severity, error);
  }

  private void report(char type, String severity, SqlException error) {
    begin(type);
    fields(
        severity,
        error.state().code(),
        error.message(),
        error.detail(),
        error.hint(),
        error.position());
    SqlException.Subject subject = error.subject();
    field('s', subject.schema());
    field('t', subject.table());
    field('c', subject.column());
    field('n', subject.constraint());
    field('d', subject.dataType());
    field('W', error.context());
    field('R', error.routine());
    int8(0);
    end();
  }

  @Override
  public void ignored(IgnoredNotice notice) {
    Ignored kind = notice.kind();
    notice(
        kind.misleads() ? "WARNING" : "NOTICE",
        kind.misleads() ? "01000" : "00000",
        notice.subject() + " has no effect",
        kind.reason());
  }

  @Override
  public void notice(String severity, String sqlState, String message) {
    notice(severity, sqlState, message, null);
  }

  @Override
  public void notice(String severity, String sqlState, String message, @Nullable String detail) {
    if (!wantedSeverity.test(severity)) {
      return;
    }
    begin('N');
    // The statement has already taken effect, so a character outside the client's encoding must not
    // fail it.
    String shownDetail = detail == null ? null : encoding.approximate(detail);
    fields(severity, sqlState, encoding.approximate(message), shownDetail, null, 0);
    int8(0);
    end();
  }

  @Override
  public void notice(String severity, SqlException report) {
    notice(severity, report, false);
  }

  @Override
  public void notice(String severity, SqlException report, boolean ahead) {
    if (!wantedSeverity.test(severity)) {
      return;
    }
    long before = mark();
    try {
      report('N', severity, report);
    } catch (SqlException _) {
      notice(severity, report.state().code(), report.message(), report.detail());
    }
    if (size > HELD_NOTICE_BYTES_MAX || !held) {
      flush();
    } else if (ahead) {
      sendNoticesAhead();
      var _ = rewind(before);
    }
  }

  /// From now on, drops the notices whose severity the client does not want.
  public void filterNotices(Predicate<String> wanted) {
    wantedSeverity = wanted;
  }

  @Override
  public void notification(int processId, String channel, String payload) {
    try {
      begin('A');
      int32(processId);
      string(channel);
      string(payload);
      end();
    } catch (SqlException untranslatable) {
      notice(
          "WARNING",
          untranslatable.state().code(),
          untranslatable.message(),
          "A notification on channel \"" + channel + "\" was not delivered.");
    }
  }

  private void fields(
      String severity,
      String sqlState,
      String message,
      @Nullable String detail,
      @Nullable String hint,
      int position) {
    field('S', severity);
    field('V', severity);
    field('C', sqlState);
    field('M', message);
    field('D', detail);
    field('H', hint);
    field('P', position > 0 ? Integer.toString(position) : null);
  }

  private void field(char code, @Nullable String value) {
    if (value != null) {
      int8(code);
      string(value);
    }
  }

  // ---- bytes

  private void empty(char type) {
    begin(type);
    end();
  }

  private void dropUnfinished() {
    if (unfinished) {
      size = messageStart - 1;
      unfinished = false;
    }
  }

  private void begin(char type) {
    dropUnfinished();
    ensure(5);
    if (type == 'N' && firstNotice < 0) {
      firstNotice = size;
    }
    buffer[size] = (byte) type;
    messageStart = size + 1;
    size += 5;
    unfinished = true;
  }

  private void end() {
    putInt(messageStart, size - messageStart);
    unfinished = false;
    if (size >= FULL_BYTES && !held) {
      flush();
    }
  }

  private void int8(int value) {
    ensure(1);
    buffer[size++] = (byte) value;
  }

  private void int16(int value) {
    ensure(2);
    buffer[size++] = (byte) (value >> 8);
    buffer[size++] = (byte) value;
  }

  private void int32(int value) {
    ensure(4);
    putInt(size, value);
    size += 4;
  }

  private void putInt(int at, int value) {
    buffer[at] = (byte) (value >> 24);
    buffer[at + 1] = (byte) (value >> 16);
    buffer[at + 2] = (byte) (value >> 8);
    buffer[at + 3] = (byte) value;
  }

  /// Texts of the protocol end with a zero byte, so they cannot contain one.
  private void string(String text) {
    bytes(encoding.encode(text.indexOf('\0') < 0 ? text : text.replace("\0", "")));
    int8(0);
  }

  private void bytes(byte[] content) {
    ensure(content.length);
    System.arraycopy(content, 0, buffer, size, content.length);
    size += content.length;
  }

  private void ensure(int more) {
    if (size + more > buffer.length) {
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, size + more));
    }
  }
}
