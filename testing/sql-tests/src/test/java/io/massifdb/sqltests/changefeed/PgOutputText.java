package io.massifdb.sqltests.changefeed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Prints the messages of `pgoutput` without what differs between servers: oids and times.
final class PgOutputText {
  private final Map<Integer, String> tables = new HashMap<>();
  private final boolean namesByDescription;

  PgOutputText() {
    this(false);
  }

  /// @param namesByDescription whether a message shows its table's last description for its name
  PgOutputText(boolean namesByDescription) {
    this.namesByDescription = namesByDescription;
  }

  String of(ByteBuffer in) {
    char kind = (char) in.get();
    StringBuilder text = new StringBuilder().append(kind);
    switch (kind) {
      case 'B', 'C' -> in.position(in.limit());
      case 'Y' -> {
        in.getInt();
        text.append(' ').append(string(in)).append('.').append(string(in));
      }
      case 'R' -> relation(in, text);
      case 'T' -> {
        int count = in.getInt();
        text.append(in.get());
        for (int i = 0; i < count; i++) {
          text.append(' ').append(tables.get(in.getInt()));
        }
      }
      default -> {
        text.append(' ').append(tables.get(in.getInt()));
        while (in.hasRemaining()) {
          text.append(' ').append((char) in.get()).append(tuple(in));
        }
      }
    }
    assertThat(in.remaining()).as("bytes behind %s", text).isZero();
    return text.toString();
  }

  private void relation(ByteBuffer in, StringBuilder text) {
    int oid = in.getInt();
    String schema = string(in);
    String name = string(in);
    text.append(" %s.%s %c".formatted(schema, name, (char) in.get()));
    for (int columns = in.getShort(); columns > 0; columns--) {
      text.append(in.get() == 1 ? " *" : " ").append(string(in));
      int type = in.getInt();
      text.append(':').append(type > 0 && type < 10_000 ? type : 0).append(':').append(in.getInt());
    }
    tables.put(oid, namesByDescription ? "{" + text.substring(2) + "}" : name);
  }

  private static List<String> tuple(ByteBuffer in) {
    List<String> values = new ArrayList<>();
    for (int columns = in.getShort(); columns > 0; columns--) {
      char form = (char) in.get();
      byte[] bytes = new byte[form == 'n' ? 0 : in.getInt()];
      in.get(bytes);
      values.add(
          switch (form) {
            case 't' -> new String(bytes, UTF_8);
            case 'b' -> "x" + HexFormat.of().formatHex(withoutElementOid(bytes));
            default -> "-";
          });
    }
    return values;
  }

  /// A one-dimensional array of a user's type names that type by its oid.
  private static byte[] withoutElementOid(byte[] value) {
    ByteBuffer array = ByteBuffer.wrap(value);
    if (value.length > 20 && array.getInt(0) == 1 && array.getInt(8) >= 10_000) {
      array.putInt(8, 0);
    }
    return value;
  }

  private static String string(ByteBuffer in) {
    int start = in.position();
    while (in.get() != 0) {
      // to the terminator
    }
    byte[] bytes = new byte[in.position() - start - 1];
    in.get(start, bytes);
    return new String(bytes, UTF_8);
  }

  /// Consumes the slot's changes through SQL.
  static List<String> take(Connection connection, String slot, String publication, boolean binary)
      throws SQLException {
    return new PgOutputText().read(connection, "get", slot, publication, binary);
  }

  /// Reads the slot's changes without consuming them.
  List<String> peek(Connection connection, String slot, String publications) throws SQLException {
    return read(connection, "peek", slot, publications, false);
  }

  private List<String> read(
      Connection connection, String how, String slot, String publications, boolean binary)
      throws SQLException {
    String sql =
        """
        SELECT data FROM pg_logical_slot_%s_binary_changes(
          '%s', NULL, NULL, 'proto_version', '1', 'publication_names', '%s', 'binary', '%s')\
        """
            .formatted(how, slot, publications, binary);
    List<String> messages = new ArrayList<>();
    try (java.sql.Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        messages.add(of(ByteBuffer.wrap(rows.getBytes(1))));
      }
    }
    return messages;
  }
}
