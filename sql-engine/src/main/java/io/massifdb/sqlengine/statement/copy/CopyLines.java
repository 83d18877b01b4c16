package io.massifdb.sqlengine.statement.copy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.TextEncoding;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Splits text or CSV input into decoded lines by the rules of PostgreSQL: the first line decides
/// whether lines end in LF, CR or CRLF, and a backslash with a period ends the data.
final class CopyLines {
  /// Room for the largest row with each of its bytes escaped.
  static final int LINE_BYTES_MAX = 32 << 20;

  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  /// The bytes after a backslash that can belong to the end marker: a period, CR and LF. One more
  /// tells whether data follows.
  private static final int MARKER_LOOKAHEAD = 4;

  private static final int END_OF_INPUT = -1;

  private enum LineEnd {
    UNKNOWN,
    LF,
    CR,
    CRLF
  }

  private final CopyOptions options;
  private final boolean markerMayBeRow;
  private final Consumer<String> warnings;

  /// The bytes at which the scan must stop.
  private final boolean[] special = new boolean[256];

  private byte[] buffer = new byte[1024];
  private int start;
  private int scanned;
  private int end;
  private LineEnd lineEnd = LineEnd.UNKNOWN;
  private long completeLines;
  private long number;
  private boolean begun;
  private boolean quoted;
  private boolean inputEnded;
  private boolean markerSeen;
  private boolean warnedOfRest;

  CopyLines(CopyOptions options, int columns, Consumer<String> warnings) {
    this.options = options;
    this.markerMayBeRow = options.csv() && columns == 1;
    this.warnings = warnings;
    special['\n'] = true;
    special['\r'] = true;
    special['\\'] = true;
    if (options.csv()) {
      special[options.quote()] = true;
      special[options.escape()] = true;
    }
  }

  /// The number of the line that [#next] has returned or failed on.
  long number() {
    return number;
  }

  /// Whether the input has ended within a quoted field.
  boolean endsInQuotes() {
    return quoted;
  }

  void append(byte[] bytes, int from, int to) {
    int more = to - from;
    if (end + more > buffer.length) {
      int kept = end - start;
      int wanted = Math.max(kept + more, Math.min(2 * kept, LINE_BYTES_MAX + more));
      byte[] target = wanted > buffer.length ? new byte[wanted] : buffer;
      System.arraycopy(buffer, start, target, 0, kept);
      buffer = target;
      scanned -= start;
      start = 0;
      end = kept;
    }
    System.arraycopy(bytes, from, buffer, end, more);
    end += more;
  }

  void endInput() {
    inputEnded = true;
  }

  /// Returns the next line without its terminator, or null if the input so far has no further line.
  @Nullable String next() {
    if (markerSeen) {
      skipRest();
      return null;
    }
    number = completeLines + 1;
    if (!begun && !begin()) {
      return null;
    }
    String line = scan();
    if (line == null) {
      requireLength(scanned - start);
    }
    return line;
  }

  /// Skips a byte order mark, which would become a part of the first value.
  private boolean begin() {
    int length = BYTE_ORDER_MARK.length;
    if (end < length && !inputEnded) {
      return false;
    }
    begun = true;
    if (end >= length && Arrays.equals(buffer, 0, length, BYTE_ORDER_MARK, 0, length)) {
      if (!options.encoding().isUtf8()) {
        throw malformed(
                "COPY data in " + options.encoding() + " begins with a UTF-8 byte order mark")
            .withHint("Use the option ENCODING 'UTF8'.");
      }
      warnings.accept("skipped the byte order mark at the start of the COPY data");
      start = length;
      scanned = length;
    }
    return true;
  }

  private @Nullable String scan() {
    while (skipOrdinaryBytes()) {
      int at = scanned;
      byte found = buffer[at];
      if (!inputEnded && at + lookahead(found) >= end) {
        return null;
      }
      scanned++;
      if (quoted) {
        scanQuoted(found);
      } else if (found == '\n' || found == '\r') {
        endLine(found);
        return take(at);
      } else if (options.csv() && found == options.quote()) {
        quoted = true;
      } else if (found == '\\' && isMarker(at)) {
        markerSeen = true;
        boolean alone = at == start;
        String last = take(at);
        skipRest();
        return alone ? null : last;
      } else if (found == '\\' && !options.csv()) {
        scanned = Math.min(scanned + 1, end);
      }
    }
    return inputEnded && start < end ? take(end) : null;
  }

  /// False at the end of the buffer.
  private boolean skipOrdinaryBytes() {
    byte[] bytes = buffer;
    int at = scanned;
    while (at < end && !special[bytes[at] & 0xff]) {
      at++;
    }
    scanned = at;
    return at < end;
  }

  /// Returns how many more bytes are needed to interpret this one.
  private int lookahead(byte found) {
    return found == '\n' ? 0 : found == '\\' ? MARKER_LOOKAHEAD : 1;
  }

  private int peek(int at) {
    return at < end ? buffer[at] & 0xff : END_OF_INPUT;
  }

  private void scanQuoted(byte found) {
    int following = peek(scanned);
    if (found == options.escape()
        && (following == options.quote() || following == options.escape())) {
      scanned++;
    } else if (found == options.quote()) {
      quoted = false;
    } else if (found == (lineEnd == LineEnd.LF ? '\n' : '\r')) {
      completeLines++;
      number++;
    }
  }

  private void endLine(byte found) {
    LineEnd kind;
    if (found == '\n') {
      kind = LineEnd.LF;
    } else if (lineEnd != LineEnd.CR && peek(scanned) == '\n') {
      kind = LineEnd.CRLF;
      scanned++;
    } else {
      kind = LineEnd.CR;
    }
    if (lineEnd != kind && lineEnd != LineEnd.UNKNOWN) {
      throw found == '\n' ? stray("newline", "\\n") : stray("carriage return", "\\r");
    }
    lineEnd = kind;
  }

  private SqlException stray(String what, String escape) {
    return options.csv()
        ? malformed("unquoted " + what + " found in data")
            .withHint("Use quoted CSV field to represent " + what + ".")
        : malformed("literal " + what + " found in data")
            .withHint("Use \"" + escape + "\" to represent " + what + ".");
  }

  /// Whether the backslash begins the end marker; if so, the scan moves past the marker.
  private boolean isMarker(int backslash) {
    if (peek(backslash + 1) != '.' || (options.csv() && backslash != start)) {
      return false;
    }
    int at = backslash + 2;
    int first = peek(at);
    LineEnd kind;
    if (first == '\n') {
      kind = LineEnd.LF;
    } else if (first == '\r') {
      kind = peek(at + 1) == '\n' && lineEnd != LineEnd.CR ? LineEnd.CRLF : LineEnd.CR;
    } else if (first == END_OF_INPUT && backslash == start) {
      return endsData(backslash, end);
    } else if (options.csv()) {
      return false;
    } else {
      throw malformed("end-of-copy marker is not alone on its line");
    }
    if (lineEnd != kind && lineEnd != LineEnd.UNKNOWN) {
      if (options.csv()) {
        return false;
      }
      throw malformed("end-of-copy marker does not match previous newline style");
    }
    return endsData(backslash, at + (kind == LineEnd.CRLF ? 2 : 1));
  }

  /// The marker must be alone on its line, and within CSV it is data. A psql before 18 sends it
  /// after CSV too, so a last line that cannot be a row still counts as the marker.
  private boolean endsData(int backslash, int after) {
    if (backslash != start) {
      throw malformed("end-of-copy marker is not alone on its line");
    }
    if (markerMayBeRow || (options.csv() && after < end)) {
      return false;
    }
    scanned = after;
    return true;
  }

  private void skipRest() {
    for (int at = start; at < end && !warnedOfRest; at++) {
      if (buffer[at] != '\n' && buffer[at] != '\r') {
        warnedOfRest = true;
        warnings.accept("skipped the data after the end-of-copy marker on line " + number);
      }
    }
    start = end;
    scanned = end;
  }

  private String take(int to) {
    requireLength(to - start);
    String line;
    try {
      line = options.encoding().decode(buffer, start, to);
    } catch (SqlException e) {
      throw e.withHint(encodingHint(to));
    }
    start = scanned;
    completeLines++;
    return line;
  }

  private String encodingHint(int to) {
    boolean wide = number == 1 && peek(start) + peek(start + 1) == 0xff + 0xfe;
    for (int at = start; at < to && number == 1; at++) {
      wide |= buffer[at] == 0;
    }
    if (wide) {
      return "The data may be UTF-16, UTF-32 or not text at all. Save the file as UTF-8.";
    }
    return "Name the encoding of the file with the option ENCODING, such as ENCODING '%s'."
        .formatted(options.encoding().isUtf8() ? TextEncoding.WIN1252 : TextEncoding.UTF8);
  }

  private void requireLength(int bytes) {
    if (bytes > LINE_BYTES_MAX) {
      SqlException error =
          new SqlException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "line of COPY data is too long: maximum size " + LINE_BYTES_MAX);
      throw quoted ? error.withHint("A quoted field may lack its closing quote.") : error;
    }
  }

  static SqlException malformed(String message) {
    return new SqlException(SqlState.BAD_COPY_FILE_FORMAT, message);
  }
}
