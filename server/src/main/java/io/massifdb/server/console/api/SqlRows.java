package io.massifdb.server.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.util.RawValue;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts the messages that a session sends to its client into values for JSON. The session must
/// write times in ISO style and UTC.
final class SqlRows implements MessageWriter.Sink {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final Set<String> notices = new LinkedHashSet<>();

  private record Column(String name, @Nullable SqlType type) {}

  @Override
  public void send(byte[] bytes, int length) {
    received.write(bytes, 0, length);
  }

  List<String> notices() {
    return List.copyOf(notices);
  }

  /// The rows that have come since the last call.
  List<Map<String, @Nullable Object>> take() {
    ByteBuffer in = ByteBuffer.wrap(received.toByteArray());
    received.reset();
    List<Column> columns = List.of();
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    while (in.hasRemaining()) {
      byte kind = in.get();
      int length = in.getInt() - Integer.BYTES;
      ByteBuffer message = in.slice(in.position(), length);
      in.position(in.position() + length);
      switch (kind) {
        case 'T' -> columns = columns(message);
        case 'D' -> rows.add(row(message, columns));
        case 'N' -> notice(message);
        default -> {}
      }
    }
    return rows;
  }

  private static List<Column> columns(ByteBuffer message) {
    List<Column> columns = new ArrayList<>();
    for (int left = message.getShort(); left > 0; left--) {
      String name = terminated(message);
      message.getInt(); // table
      message.getShort(); // column
      columns.add(new Column(name, SqlType.fromOid(message.getInt(), -1)));
      message.getLong(); // length, modifier, format
    }
    return columns;
  }

  private static Map<String, @Nullable Object> row(ByteBuffer message, List<Column> columns) {
    message.getShort();
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    for (Column column : columns) {
      int length = message.getInt();
      row.put(column.name(), length < 0 ? null : value(text(message, length), column.type()));
    }
    return row;
  }

  private void notice(ByteBuffer message) {
    for (byte field = message.get(); field != 0; field = message.get()) {
      String text = terminated(message);
      if (field == 'M') {
        notices.add(text);
      }
    }
  }

  private static @Nullable Object value(String text, @Nullable SqlType type) {
    if (type == null) {
      return text;
    }
    return switch (type.kind()) {
      case BOOLEAN -> text.equals("t");
      case INT2, INT4, INT8, OID -> Long.parseLong(text);
      case FLOAT4, FLOAT8, NUMERIC -> Numbers.rounded(Double.parseDouble(text));
      case TIMESTAMPTZ -> OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
      case JSON, JSONB -> new RawValue(text);
      default -> text;
    };
  }

  private static String terminated(ByteBuffer message) {
    int length = 0;
    while (message.get(message.position() + length) != 0) {
      length++;
    }
    String text = text(message, length);
    message.get();
    return text;
  }

  private static String text(ByteBuffer message, int length) {
    byte[] bytes = new byte[length];
    message.get(bytes);
    return new String(bytes, UTF_8);
  }
}
