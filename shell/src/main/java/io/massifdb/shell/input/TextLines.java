package io.massifdb.shell.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.ProcessText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The lines of a file or a pipe; the one place where the shell makes text of bytes.
///
/// A byte order mark, or the zero bytes of UTF-16, decide the encoding. Otherwise it is the one
/// that is in force when a line is read, since a script may change it. Lines end in LF, CR LF or
/// CR. Bytes that do not fit the encoding are an error, never a replacement character.
public final class TextLines implements LineSource {
  private static final int LINE_BYTES_MAX = 1 << 29;
  private static final String DOS_END_OF_FILE = "\u001a";

  private final InputStream in;
  private final String name;
  private Supplier<TextEncoding> declared;
  private String remedy = "--encoding %s";
  private byte[] buffer = new byte[1 << 16];
  private int start;
  private int end;
  private boolean exhausted;
  private boolean begun;
  private @Nullable Charset detected;
  private int unitBytes = 1;
  private boolean bigEndian;
  private boolean onlyAscii = true;
  private String lineEnd = "";
  private long line;
  private final AtomicLong bytesRead = new AtomicLong();

  public TextLines(InputStream in, String name, Supplier<TextEncoding> declared) {
    this.in = in;
    this.name = name;
    this.declared = declared;
  }

  /// Reads the next lines as data of COPY, which has its own option for the encoding.
  ///
  /// @return undoes this
  public Runnable asCopyData(@Nullable TextEncoding encoding) {
    Supplier<TextEncoding> declaredBefore = declared;
    String remedyBefore = remedy;
    remedy = "the COPY option ENCODING '%s'";
    if (encoding != null) {
      declared = () -> encoding;
    }
    return () -> {
      declared = declaredBefore;
      remedy = remedyBefore;
    };
  }

  @Override
  public @Nullable String next() throws IOException {
    if (!begun) {
      begun = true;
      detectEncoding();
    }
    int length = 0;
    int unit = unit(0);
    while (unit != -1 && unit != '\n' && unit != '\r') {
      if (unit == 0) {
        throw problem(
            line + 1, "a zero byte; this is not a text file, or UTF-16 without a byte order mark");
      }
      length += unitBytes;
      unit = unit(length);
    }
    if (unit == -1) {
      length = end - start; // With half a unit, if the file is cut there.
      if (length == 0) {
        return null;
      }
      lineEnd = "";
    } else {
      lineEnd = unit == '\n' ? "\n" : unit(length + unitBytes) == '\n' ? "\r\n" : "\r";
    }
    line++;
    int from = start;
    start += length + lineEnd.length() * unitBytes;
    String text = decode(from, length);
    return unit == -1 && text.equals(DOS_END_OF_FILE) ? null : text;
  }

  /// The bytes that have not been read as lines, for binary COPY.
  public InputStream rest() {
    InputStream buffered = new ByteArrayInputStream(Arrays.copyOfRange(buffer, start, end));
    start = end;
    return new SequenceInputStream(buffered, in);
  }

  private void detectEncoding() throws IOException {
    int first = unit(0);
    // A line that comes alone through a pipe must not wait for the next one.
    int second = first == -1 || first == '\n' ? (end - start > 1 ? unit(1) : -1) : unit(1);
    if (first == 0xef && second == 0xbb && unit(2) == 0xbf) {
      detected(UTF_8, 1, false, 3);
    } else if (first == 0xff && second == 0xfe) {
      if (unit(2) == 0 && unit(3) == 0) {
        detected(StandardCharsets.UTF_32LE, 4, false, 4);
      } else {
        detected(StandardCharsets.UTF_16LE, 2, false, 2);
      }
    } else if (first == 0xfe && second == 0xff) {
      detected(StandardCharsets.UTF_16BE, 2, true, 2);
    } else if (first == 0 && second == 0 && unit(2) == 0xfe && unit(3) == 0xff) {
      detected(StandardCharsets.UTF_32BE, 4, true, 4);
    } else if (first > 0 && second == 0 && unit(3) == 0) {
      detected(StandardCharsets.UTF_16LE, 2, false, 0);
    } else if (first == 0 && second > 0 && unit(2) == 0) {
      detected(StandardCharsets.UTF_16BE, 2, true, 0);
    }
  }

  private void detected(Charset charset, int bytes, boolean big, int markBytes) {
    detected = charset;
    unitBytes = bytes;
    bigEndian = big;
    start += markBytes;
  }

  /// The code unit so many bytes after the start of the line; -1 at the end of input.
  private int unit(int offset) throws IOException {
    while (start + offset + unitBytes > end) {
      if (!fill()) {
        return -1;
      }
    }
    int unit = 0;
    for (int i = 0; i < unitBytes; i++) {
      unit = unit << 8 | (buffer[start + offset + (bigEndian ? i : unitBytes - 1 - i)] & 0xff);
    }
    return unit & Integer.MAX_VALUE;
  }

  private boolean fill() throws IOException {
    if (exhausted) {
      return false;
    }
    if (start > 0) {
      System.arraycopy(buffer, start, buffer, 0, end - start);
      end -= start;
      start = 0;
    } else if (end == LINE_BYTES_MAX) {
      throw problem(line + 1, "the line is longer than 512 MiB");
    } else if (end == buffer.length) {
      buffer = Arrays.copyOf(buffer, end * 2);
    }
    int count;
    try {
      count = in.read(buffer, end, buffer.length - end);
    } catch (IOException e) {
      throw problem(line + 1, String.valueOf(e.getMessage()));
    }
    exhausted = count < 0;
    end += Math.max(0, count);
    bytesRead.addAndGet(Math.max(0, count));
    return !exhausted;
  }

  private String decode(int from, int length) throws IOException {
    if (unitBytes == 1 && isAscii(from, length)) {
      return new String(buffer, from, length, ISO_8859_1);
    }
    TextEncoding encoding = declared.get();
    Charset charset = detected == null ? encoding.charset() : detected;
    if (detected == null && !charset.equals(UTF_8) && !encoding.certain()) {
      doubt(encoding, from, length);
    }
    onlyAscii = false;
    ByteBuffer bytes = ByteBuffer.wrap(buffer, from, length);
    try {
      return charset.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      String cause =
          "byte 0x"
              + HexFormat.of().toHexDigits(buffer[Math.min(bytes.position(), from + length - 1)])
              + " is not valid in "
              + (detected == null ? encoding.name() : charset.name());
      throw problem(
          line,
          detected != null
              ? cause + ", the encoding that the file begins in"
              : cause
                  + "; save the file as UTF-8 or name its encoding, for Latin-1 and Windows with "
                  + remedy.replace("%s", "WIN1252"));
    }
  }

  /// A one-byte encoding accepts nearly anything, so a wrong one shows only by such signs.
  private void doubt(TextEncoding encoding, int from, int length) throws IOException {
    if (onlyAscii
        && encoding.charset().newEncoder().maxBytesPerChar() == 1
        && ProcessText.strictly(Arrays.copyOfRange(buffer, from, from + length)) != null) {
      throw problem(
          line,
          "the text is UTF-8, not "
              + encoding.name()
              + "; read it with "
              + remedy.replace("%s", "UTF8"));
    }
    if (encoding.charset().name().startsWith("ISO-8859")) {
      for (int i = from; i < from + length; i++) {
        if ((buffer[i] & 0xe0) == 0x80) {
          throw problem(
              line,
              "byte 0x"
                  + HexFormat.of().toHexDigits(buffer[i])
                  + " is a control character in "
                  + encoding.name()
                  + "; a file from Windows needs "
                  + remedy.replace("%s", "WIN1252"));
        }
      }
    }
  }

  private boolean isAscii(int from, int length) {
    for (int i = from; i < from + length; i++) {
      if (buffer[i] < 0) {
        return false;
      }
    }
    return true;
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
