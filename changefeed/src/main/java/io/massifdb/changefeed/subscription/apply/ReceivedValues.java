package io.massifdb.changefeed.subscription.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.changefeed.subscription.apply.Message.Value;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Turns the values that the publisher sends for a table into those that its local columns store.
/// Rows are written and found by the same values, so a key that the column rounds still matches.
///
/// @param columns the local column for each place of the publisher's row
/// @param publisherSettings those under which the publisher writes values as text
record ReceivedValues(
    ReplicaWrites writes,
    Message.Relation relation,
    List<ColumnDescriptor> columns,
    Map<String, String> publisherSettings) {
  private static final int SHOWN_CHARACTERS_MAX = 64;

  List<@Nullable Object> datums(List<Value> row, List<Integer> places) {
    EvaluationContext evaluation = writes.evaluation();
    List<@Nullable Object> datums = new ArrayList<>(places.size() + 2);
    for (int at : places) {
      Value value = row.get(at);
      datums.add(
          value.isNull()
              ? null
              : Casts.applyModifiers(read(value, at, evaluation), columns.get(at).type(), false));
    }
    return datums;
  }

  private Object read(Value value, int at, EvaluationContext evaluation) {
    if (value.isUnchanged()) {
      // PostgreSQL sends this when an UPDATE moves a row into a row filter.
      throw new SqlException(
          SqlState.DATA_EXCEPTION,
          "the publisher has not sent the value of column \"" + columns.get(at).name() + "\"",
          null,
          "Give the published table REPLICA IDENTITY FULL.");
    }
    SqlType type = columns.get(at).type().asRead();
    if (value.kind() == 't') {
      return TextParser.parse(TextEncoding.UTF8.decode(value.bytes()), type, evaluation);
    }
    SqlType remote = remoteType(at);
    // The bytes of one type may be valid for another and mean something else.
    return remote == null || hasOwnType(at)
        ? BinaryFormat.decode(value.bytes(), type.withoutModifiers())
        : TextParser.parse(asPublishersText(value, remote), type, evaluation);
  }

  /// The first copy has read the value from this text.
  private String asPublishersText(Value value, SqlType remote) {
    Object sent = BinaryFormat.decode(value.bytes(), remote);
    return writes.withSettings(
        publisherSettings, () -> TextFormat.format(sent, remote, writes.evaluation()));
  }

  /// Whether the publisher's column is known to have the local one's type, apart from modifiers.
  boolean hasOwnType(int at) {
    SqlType remote = remoteType(at);
    return remote != null && remote.oid() == columns.get(at).type().withoutModifiers().oid();
  }

  /// Null unless the publisher's type is built in.
  private @Nullable SqlType remoteType(int at) {
    int oid = relation.columns().get(at).typeOid();
    return Integer.toUnsignedLong(oid) < 10_000 ? SqlType.fromOid(oid, -1) : null;
  }

  /// Returns the value for the detail of an error.
  String shown(Value value, int at) {
    if (value.isNull() || value.isUnchanged()) {
      return value.isNull() ? "null" : "unchanged";
    }
    SqlType remote = remoteType(at);
    String text =
        value.kind() == 't'
            ? new String(value.bytes(), UTF_8)
            : remote == null
                ? "\\x" + HexFormat.of().formatHex(value.bytes())
                : asPublishersText(value, remote);
    return text.length() > SHOWN_CHARACTERS_MAX
        ? text.substring(0, SHOWN_CHARACTERS_MAX) + "..."
        : text;
  }
}
