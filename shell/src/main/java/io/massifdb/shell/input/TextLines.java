package io.massifdb.shell.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The lines of a file or a pipe; the one place where the shell makes text of bytes.
///
/// Each line is decoded in the encoding that is stated when it is read. Nothing is decoded ahead,
/// since a script may change the encoding or go on with binary data. Lines end in LF, CR LF or CR.
/// Bytes that do not fit the encoding are an error, never a replacement character.
public final class TextLines implements LineSource {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int LINE_CHARACTERS_MAX = 1 << 29;
  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final String DOS_END_OF_FILE = "\u001a";

  private final InputStream in;
  private final String name;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private final CharBuffer decoded = CharBuffer.allocate(BUFFER_BYTES);
  private final AtomicLong bytesRead = new AtomicLong();
  private Supplier<TextEncoding> stated;
  private TextEncoding encoding = TextEncoding.DEFAULT;
  private CharsetDecoder decoder = encoding.charset().newDecoder();
  private boolean exhausted;
  private String lineEnd = "";
  private long line;

  public TextLines(InputStream in, String name, Supplier<TextEncoding> stated) {
    this.in = in;
    this.name = name;
    this.stated = stated;
  }

  /// Reads the next lines as data of COPY, which has its own option for the encoding.
  ///
  /// @return undoes this
  public Runnable asCopyData(TextEncoding ofCopy) {
    Supplier<TextEncoding> before = stated;
    stated = () -> ofCopy;
    return () -> stated = before;
  }

  @Override
  public @Nullable String next() throws IOException {
    followStatedEncoding();
    StringBuilder text = new StringBuilder();
    String problem = null;
    lineEnd = "";
    while (lineEnd.isEmpty() && (bytes.hasRemaining() || fill())) {
      String found = appendPiece(text);
      problem = problem == null ? found : problem;
      char last = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
      if (last == '\n' || last == '\r') {
        text.setLength(text.length() - 1);
        lineEnd = last == '\n' ? "\n" : skipsLineFeed() ? "\r\n" : "\r";
      } else if (text.length() > LINE_CHARACTERS_MAX) {
        throw problem(line + 1, "the line is longer than 512 MiB");
      }
    }
    if (problem == null && text.indexOf("\0") >= 0) {
      problem = "a zero byte is not valid in " + encoding.name();
    }
    if (problem != null) {
      throw problem(++line, problem + "; " + encoding.remedy());
    }
    String all = text.toString();
    if (line == 0 && !encoding.charset().equals(UTF_8) && all.startsWith(misreadMark())) {
      throw problem(++line, "the file begins with a UTF-8 byte order mark; " + encoding.remedy());
    }
    if (lineEnd.isEmpty() && (all.isEmpty() || all.equals(DOS_END_OF_FILE))) {
      return null;
    }
    return ++line == 1 && all.startsWith(BYTE_ORDER_MARK) ? all.substring(1) : all;
  }

  /// What the stated encoding makes of the byte order mark of UTF-8.
  private String misreadMark() {
    return new String(BYTE_ORDER_MARK.getBytes(UTF_8), encoding.charset());
  }

  /// The bytes that have not been read as lines, for binary COPY.
  public InputStream rest() {
    byte[] buffered = new byte[bytes.remaining()];
    bytes.get(buffered);
    return new SequenceInputStream(new ByteArrayInputStream(buffered), in);
  }

  /// A file in UTF-16 or UTF-32 is so throughout, also if it is a dump that sets `client_encoding`.
  private void followStatedEncoding() throws IOException {
    TextEncoding wanted = stated.get();
    if (wanted.equals(encoding) || (line > 0 && encoding.wide())) {
      return;
    }
    if (line > 0 && wanted.wide()) {
      throw problem(
          line + 1,
          "a file cannot change to "
              + wanted.name()
              + " in the middle; use --encoding for a script, and \\copy for a file of data");
    }
    encoding = wanted;
    decoder = wanted.charset().newDecoder();
  }

  /// Decodes up to the next byte that may complete a line end, which in UTF-16 and UTF-32 can be a
  /// zero byte. Returns what is wrong with the bytes, or null.
  private @Nullable String appendPiece(StringBuilder text) throws IOException {
    int length = 0;
    while (true) {
      if (length == bytes.remaining() && !fill()) {
        bytes.position(bytes.limit());
        return "the last character is not valid in " + encoding.name();
      }
      byte last;
      do {
        last = bytes.get(bytes.position() + length++);
      } while (length < bytes.remaining() && last != '\n' && last != '\r' && last != 0);
      ByteBuffer piece = bytes.slice(bytes.position(), length);
      CoderResult result = decoder.decode(piece, decoded.clear(), false);
      text.append(decoded.array(), 0, decoded.position());
      bytes.position(bytes.position() + piece.position());
      if (result.isError()) {
        String invalid = HexFormat.of().toHexDigits(bytes.get(bytes.position()));
        bytes.position(bytes.position() + (encoding.wide() ? result.length() : 1));
        return "byte 0x" + invalid + " is not valid in " + encoding.name();
      }
      if (piece.position() > 0) {
        return null;
      }
    }
  }

  /// Consumes the next character if it is LF.
  private boolean skipsLineFeed() throws IOException {
    CharBuffer next = CharBuffer.allocate(1);
    do {
      ByteBuffer ahead = bytes.duplicate();
      CoderResult result = decoder.decode(ahead, next, false);
      if (next.get(0) == '\n') {
        bytes.position(ahead.position());
        return true;
      }
      if (!result.isUnderflow() || !next.hasRemaining()) {
        return false;
      }
    } while (fill());
    return false;
  }

  /// Reads more bytes behind the few that are left; false at the end of input.
  private boolean fill() throws IOException {
    if (exhausted) {
      return false;
    }
    bytes.compact().flip();
    int count;
    try {
      count = in.read(bytes.array(), bytes.limit(), bytes.capacity() - bytes.limit());
    } catch (IOException e) {
      throw problem(line + 1, String.valueOf(e.getMessage()));
    }
    exhausted = count < 0;
    bytes.limit(bytes.limit() + Math.max(0, count));
    bytesRead.addAndGet(Math.max(0, count));
    return !exhausted;
  }

  private IOException problem(long number, String cause) {
    return new IOException(position(number) + "error: " + cause);
  }

  /// May be asked from any thread.
  public long bytesRead() {
    return bytesRead.get();
  }

  @Override
  public String lineEnd() {
    return lineEnd;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public long line() {
    return line;
  }
}
