package io.massifdb.kvapi.trace;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A span as another process knows it: the `traceparent` of W3C Trace Context.
public record TraceParent(long traceHigh, long traceLow, long span, boolean sampled) {
  public static final int BYTES = 3 * Long.BYTES + 1;

  /// Versions after 00 may add fields.
  private static final Pattern TEXT =
      Pattern.compile(
          "(?!ff)([0-9a-f]{2})-([0-9a-f]{16})([0-9a-f]{16})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

  private static final HexFormat HEX = HexFormat.of();

  /// Null if the text is not a valid `traceparent`.
  public static @Nullable TraceParent parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || (parts.group(1).equals("00") && parts.group(6) != null)) {
      return null;
    }
    TraceParent parent =
        new TraceParent(
            HexFormat.fromHexDigitsToLong(parts.group(2)),
            HexFormat.fromHexDigitsToLong(parts.group(3)),
            HexFormat.fromHexDigitsToLong(parts.group(4)),
            (HexFormat.fromHexDigits(parts.group(5)) & 1) != 0);
    return (parent.traceHigh | parent.traceLow) == 0 || parent.span == 0 ? null : parent;
  }

  /// Reads [#BYTES] bytes.
  public static TraceParent decode(ByteBuffer in) {
    return new TraceParent(in.getLong(), in.getLong(), in.getLong(), (in.get() & 1) != 0);
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .putLong(traceHigh)
        .putLong(traceLow)
        .putLong(span)
        .put((byte) (sampled ? 1 : 0))
        .array();
  }

  public String traceId() {
    return HEX.toHexDigits(traceHigh) + HEX.toHexDigits(traceLow);
  }

  public String spanId() {
    return HEX.toHexDigits(span);
  }

  @Override
  public String toString() {
    return "00-" + traceId() + "-" + spanId() + (sampled ? "-01" : "-00");
  }
}
