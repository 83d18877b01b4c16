package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.TextEncoding;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decodes bytes into messages and buffers incomplete ones. A message's announced length is checked
/// before it is buffered: 10,000 bytes at start-up, 64 KiB until the login, then
/// [#MESSAGE_BYTES_MAX]. Confined to one thread.
///
/// A framing error is an [SqlException] with 08P01, after which the connection must be closed. A
/// well-framed request with unreadable content becomes [FrontendMessage.Malformed].
public final class FrontendDecoder {
  public static final int MESSAGE_BYTES_MAX = 64 << 20;

  /// PostgreSQL treats a longer length as a broken client.
  private static final int PLAUSIBLE_BYTES_MAX = (1 << 30) - 2;

  private static final int STARTUP_BYTES_MAX = 10_000;
  private static final int LOGIN_BYTES_MAX = 64 << 10;
  private static final int TLS_REQUEST = 80877103;
  private static final int GSS_REQUEST = 80877104;
  private static final int CANCEL_REQUEST = 80877102;

  private byte[] buffer;
  private int start;
  private int end;
  private boolean startup = true;
  private boolean loggedIn;
  private FrontendMessage.@Nullable Oversized oversized;
  private int bytesToDiscard;
  private TextEncoding encoding = TextEncoding.UTF8;

  public FrontendDecoder() {
    buffer = new byte[8192];
  }

  /// Creates an independent cursor over the same bytes.
  private FrontendDecoder(FrontendDecoder other) {
    buffer = other.buffer;
    start = other.start;
    end = other.end;
    startup = other.startup;
    loggedIn = other.loggedIn;
    encoding = other.encoding;
  }

  public void feed(ByteBuffer bytes) {
    int more = bytes.remaining();
    if (end + more > buffer.length) {
      int kept = end - start;
      byte[] target =
          kept + more > buffer.length ? new byte[Math.max(kept + more, buffer.length * 2)] : buffer;
      System.arraycopy(buffer, start, target, 0, kept);
      buffer = target;
      start = 0;
      end = kept;
    }
    bytes.get(buffer, end, more);
    end += more;
  }

  /// Longer messages are allowed from now on.
  public void loggedIn() {
    loggedIn = true;
  }

  /// Sets the text encoding of the following messages.
  void expect(TextEncoding next) {
    encoding = next;
  }

  /// Whether any received bytes are not decoded yet.
  public boolean hasBytes() {
    return end > start;
  }

  /// True when the next complete message, if there is one already, is Sync.
  public boolean isSyncNext() {
    return end - start >= 5 && buffer[start] == 'S' && length(start + 1) == 4;
  }

  /// True when a message of this type is next, complete or not.
  boolean isNext(char type) {
    return oversized == null && end > start && buffer[start] == type;
  }

  /// Returns a supplier of the complete messages, then null, without consuming them. It is valid
  /// until the decoder changes.
  Supplier<@Nullable FrontendMessage> peek() {
    return oversized == null ? new FrontendDecoder(this)::next : () -> null;
  }

  /// Whether fewer than `bytesMax` bytes wait, which end within a message, and nothing so far
  /// obliges the server to answer. A length that will be refused does, as no rest may follow it.
  boolean isAmidPipeline(int bytesMax) {
    if (oversized != null || end - start >= bytesMax) {
      return false;
    }
    int at = start;
    while (end - at > Integer.BYTES) {
      int length = length(at + 1);
      if (length < Integer.BYTES || length > MESSAGE_BYTES_MAX) {
        return false;
      }
      if (length >= end - at) {
        break;
      }
      if ("PBDE".indexOf(buffer[at]) < 0) {
        return false;
      }
      at += 1 + length;
    }
    return at > start && at < end;
  }

  /// The next message, or null when more bytes are needed.
  public @Nullable FrontendMessage next() {
    return startup ? nextStartup() : nextTyped();
  }

  private int length(int at) {
    return (buffer[at] << 24)
        | ((buffer[at + 1] & 0xFF) << 16)
        | ((buffer[at + 2] & 0xFF) << 8)
        | (buffer[at + 3] & 0xFF);
  }

  private @Nullable FrontendMessage nextStartup() {
    if (end - start < 4) {
      return null;
    }
    int length = length(start);
    if (length < 8 || length > STARTUP_BYTES_MAX) {
      throw violation("invalid length of startup packet");
    }
    if (end - start < length) {
      return null;
    }
    ByteBuffer body = ByteBuffer.wrap(buffer, start + 4, length - 4).slice();
    start += length;
    try {
      return startup(body);
    } catch (BufferUnderflowException _) {
      throw violation("invalid startup packet layout");
    }
  }

  private FrontendMessage startup(ByteBuffer body) {
    int code = body.getInt();
    return switch (code) {
      case TLS_REQUEST -> new FrontendMessage.TlsRequest();
      case GSS_REQUEST -> new FrontendMessage.GssRequest();
      case CANCEL_REQUEST -> new FrontendMessage.Cancel(body.getInt(), body.getInt());
      default -> {
        startup = false;
        yield new FrontendMessage.Startup(code >>> 16, code & 0xFFFF, parameters(body));
      }
    };
  }

  private static Map<String, String> parameters(ByteBuffer body) {
    Map<String, byte[]> sent = new LinkedHashMap<>();
    for (byte[] name = terminated(body); name.length > 0; name = terminated(body)) {
      sent.put(TextEncoding.UTF8.decode(name), terminated(body));
    }
    byte[] named = sent.get(MessageWriter.CLIENT_ENCODING);
    TextEncoding own = named == null ? null : TextEncoding.find(TextEncoding.UTF8.decode(named));
    Map<String, String> parameters = new LinkedHashMap<>();
    sent.forEach((name, value) -> parameters.put(name, startupValue(value, own)));
    return parameters;
  }

  /// PostgreSQL converts nothing at start-up, so clients send UTF-8 or their own encoding.
  private static String startupValue(byte[] value, @Nullable TextEncoding own) {
    try {
      return TextEncoding.UTF8.decode(value);
    } catch (SqlException e) {
      if (own == null) {
        throw e;
      }
      return own.decode(value);
    }
  }

  private @Nullable FrontendMessage nextTyped() {
    if (oversized != null) {
      return discard();
    }
    if (end - start < 5) {
      return null;
    }
    byte type = buffer[start];
    int length = length(start + 1);
    int limit = loggedIn ? MESSAGE_BYTES_MAX : LOGIN_BYTES_MAX;
    if (loggedIn && length > limit && length <= PLAUSIBLE_BYTES_MAX && "QPBFd".indexOf(type) >= 0) {
      oversized = new FrontendMessage.Oversized(type, length);
      bytesToDiscard = 1 + length;
      return discard();
    }
    if (length < 4 || length > limit) {
      throw violation("invalid message length");
    }
    if (end - start < 1 + length) {
      return null;
    }
    ByteBuffer body = ByteBuffer.wrap(buffer, start + 5, length - 4);
    start += 1 + length;
    try {
      return whole(type, body);
    } catch (SqlException e) {
      if (loggedIn && "QPBDECFf".indexOf(type) >= 0) {
        return new FrontendMessage.Malformed(type, e);
      }
      throw e;
    }
  }

  private FrontendMessage whole(byte type, ByteBuffer body) {
    try {
      FrontendMessage message = typed(type, body);
      if (body.hasRemaining()) {
        throw violation("invalid message format");
      }
      return message;
    } catch (BufferUnderflowException _) {
      throw violation("insufficient data left in message");
    }
  }

  /// Skips the bytes of an oversized message. Returns null until all have arrived.
  private @Nullable FrontendMessage discard() {
    int present = Math.min(bytesToDiscard, end - start);
    start += present;
    bytesToDiscard -= present;
    if (bytesToDiscard > 0) {
      return null;
    }
    FrontendMessage message = oversized;
    oversized = null;
    return message;
  }

  private FrontendMessage typed(byte type, ByteBuffer body) {
    return switch (type) {
      case 'p' -> new FrontendMessage.Password(rest(body));
      case 'Q' -> new FrontendMessage.Query(text(body));
      case 'P' -> parse(body);
      case 'B' -> bind(body);
      case 'D' -> new FrontendMessage.Describe(isPortal(body.get()), text(body));
      case 'E' -> new FrontendMessage.Execute(text(body), body.getInt());
      case 'C' -> new FrontendMessage.Close(isPortal(body.get()), text(body));
      case 'S' -> new FrontendMessage.Sync();
      case 'H' -> new FrontendMessage.Flush();
      case 'd' -> new FrontendMessage.CopyData(rest(body));
      case 'c' -> new FrontendMessage.CopyDone();
      case 'f' -> new FrontendMessage.CopyFail(text(body));
      case 'F' ->
          new FrontendMessage.FunctionCall(
              body.getInt(), formats(body), values(body), body.getShort());
      case 'X' -> new FrontendMessage.Terminate();
      default -> throw violation("invalid frontend message type " + (type & 0xFF));
    };
  }

  private FrontendMessage parse(ByteBuffer body) {
    String name = text(body);
    String sql = text(body);
    int count = body.getShort() & 0xFFFF;
    int[] oids = new int[checked(count, 4, body)];
    for (int i = 0; i < count; i++) {
      oids[i] = body.getInt();
    }
    return new FrontendMessage.Parse(name, sql, oids);
  }

  private FrontendMessage bind(ByteBuffer body) {
    String portal = text(body);
    String statement = text(body);
    return new FrontendMessage.Bind(portal, statement, formats(body), values(body), formats(body));
  }

  private static List<byte @Nullable []> values(ByteBuffer body) {
    int count = checked(body.getShort() & 0xFFFF, 4, body);
    List<byte @Nullable []> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int length = body.getInt();
      if (length == -1) {
        values.add(null);
      } else {
        byte[] value = new byte[checked(length, 1, body)];
        body.get(value);
        values.add(value);
      }
    }
    return values;
  }

  private static short[] formats(ByteBuffer body) {
    short[] formats = new short[checked(body.getShort() & 0xFFFF, 2, body)];
    for (int i = 0; i < formats.length; i++) {
      formats[i] = body.getShort();
    }
    return formats;
  }

  /// Checks that the body can hold `count` elements before anything is allocated for them.
  private static int checked(int count, int bytesEach, ByteBuffer body) {
    if (count < 0 || (long) count * bytesEach > body.remaining()) {
      throw new BufferUnderflowException();
    }
    return count;
  }

  private static boolean isPortal(byte kind) {
    return switch (kind) {
      case 'P' -> true;
      case 'S' -> false;
      default -> throw violation("invalid kind of object " + (kind & 0xFF));
    };
  }

  private static byte[] rest(ByteBuffer body) {
    byte[] bytes = new byte[body.remaining()];
    body.get(bytes);
    return bytes;
  }

  private String text(ByteBuffer body) {
    int from = body.arrayOffset() + body.position();
    int to = skipText(body);
    return from == to ? "" : encoding.decode(body.array(), from, to);
  }

  private static byte[] terminated(ByteBuffer body) {
    int from = body.arrayOffset() + body.position();
    return Arrays.copyOfRange(body.array(), from, skipText(body));
  }

  /// Moves past the next zero byte and returns its index in the array.
  private static int skipText(ByteBuffer body) {
    int from = body.arrayOffset() + body.position();
    byte[] array = body.array();
    int limit = body.arrayOffset() + body.limit();
    int to = from;
    while (to < limit && array[to] != 0) {
      to++;
    }
    if (to == limit) {
      throw new BufferUnderflowException();
    }
    body.position(body.position() + to - from + 1);
    return to;
  }

  private static SqlException violation(String message) {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, message);
  }
}
