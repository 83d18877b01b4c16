package io.massifdb.changefeed.subscription.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.DateTimes;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A message of version 1 of the `pgoutput` protocol. Times are microseconds since 1970.
public sealed interface Message {
  /// @param commitLsn the position by which ALTER SUBSCRIPTION ... SKIP names the transaction
  record Begin(long commitLsn) implements Message {}

  /// @param endLsn the position after the transaction
  record Commit(long endLsn, long micros) implements Message {}

  /// Describes a table before its first change, and again when it has changed.
  ///
  /// @param full whether its replica identity is FULL
  record Relation(int id, String schema, String name, boolean full, List<Column> columns)
      implements Message {
    public String qualified() {
      return schema + "." + name;
    }
  }

  /// @param key whether it is part of the replica identity
  record Column(boolean key, String name, int typeOid) {}

  /// An INSERT has only the new row, a DELETE only the old one. An UPDATE has an old row if its key
  /// changes or the replica identity is FULL.
  record Row(int relation, @Nullable List<Value> before, @Nullable List<Value> after)
      implements Message {}

  record Truncate(List<Integer> relations, boolean restartIdentity) implements Message {}

  /// A message about a type or an origin, which a subscriber has no use for.
  record Remark() implements Message {}

  /// One value of a row.
  ///
  /// @param kind `n` NULL, `u` a large value that has not changed, `t` text, `b` binary
  record Value(char kind, byte[] bytes) {
    static final Value NULL = new Value('n', new byte[0]);
    static final Value UNCHANGED = new Value('u', new byte[0]);

    boolean isNull() {
      return kind == 'n';
    }

    boolean isUnchanged() {
      return kind == 'u';
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Value it && kind == it.kind && Arrays.equals(bytes, it.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }
  }

  /// @throws SqlException 08P01 if the bytes are no message
  static Message read(ByteBuffer in) {
    try {
      return switch (in.get()) {
        case 'B' -> new Begin(in.getLong());
        case 'C' -> {
          in.position(in.position() + 1 + Long.BYTES); // flags and the commit's position
          yield new Commit(in.getLong(), in.getLong() + DateTimes.MICROS_2000);
        }
        case 'R' -> relation(in);
        case 'I', 'U', 'D' -> row(in);
        case 'T' -> truncate(in);
        case 'Y', 'O' -> new Remark();
        default -> throw malformed();
      };
    } catch (BufferUnderflowException | IllegalArgumentException _) {
      throw malformed();
    }
  }

  static SqlException malformed() {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, "invalid logical replication message");
  }

  private static Relation relation(ByteBuffer in) {
    int id = in.getInt();
    String schema = string(in);
    String name = string(in);
    boolean full = in.get() == 'f';
    List<Column> columns = new ArrayList<>();
    for (int left = in.getShort(); left > 0; left--) {
      columns.add(new Column((in.get() & 1) != 0, string(in), in.getInt()));
      in.getInt(); // the type's modifier
    }
    return new Relation(id, schema.isEmpty() ? "pg_catalog" : schema, name, full, columns);
  }

  private static Row row(ByteBuffer in) {
    boolean updates = in.get(in.position() - 1) == 'U';
    int relation = in.getInt();
    boolean isNew = in.get() == 'N';
    List<Value> first = values(in);
    if (isNew) {
      // Without an old row, an UPDATE finds its row by the new values.
      return new Row(relation, updates ? first : null, first);
    }
    if (updates && in.get() != 'N') {
      throw malformed();
    }
    return new Row(relation, first, updates ? values(in) : null);
  }

  private static List<Value> values(ByteBuffer in) {
    int count = in.getShort();
    List<Value> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      char kind = (char) in.get();
      values.add(
          switch (kind) {
            case 'n' -> Value.NULL;
            case 'u' -> Value.UNCHANGED;
            case 't', 'b' -> new Value(kind, bytes(in, in.getInt()));
            default -> throw malformed();
          });
    }
    return values;
  }

  /// CASCADE needs no action, because the message lists every published table that was emptied.
  private static Truncate truncate(ByteBuffer in) {
    int count = in.getInt();
    boolean restarts = (in.get() & 2) != 0;
    List<Integer> relations = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      relations.add(in.getInt());
    }
    return new Truncate(relations, restarts);
  }

  private static String string(ByteBuffer in) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (byte next = in.get(); next != 0; next = in.get()) {
      text.write(next);
    }
    return text.toString(UTF_8);
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw malformed();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
