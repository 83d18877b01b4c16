package io.massifdb.expression.program;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A program that runs an UPDATE or DELETE by full key at the row's range. It decodes and filters
/// the row, computes, checks and encodes the new one, and returns the columns of RETURNING. All
/// constants are bound, so it needs no session.
///
/// A program does only what succeeds. Whatever fails (an overflow, a violated constraint) it leaves
/// to the ordinary way, which reads the row and says what is wrong with PostgreSQL's words.
///
/// @param keyColumns all columns of the primary key
/// @param layout columns of the row value
/// @param columns the wanted columns of the old row: the batch that filter and `row` see
/// @param filter boolean over the wanted columns; null = all rows
/// @param row the new table row over the wanted columns; null = the row is deleted
/// @param valueOrdinals which columns of the new table row are those of the layout
/// @param notNull columns of the new table row that must not be NULL
/// @param checks booleans over the new table row that must not be false
/// @param returning over the new table row, of a delete over the wanted columns; null = only a
///   count
public record WriteProgram(
    List<KeyColumn> keyColumns,
    RowLayout layout,
    List<Source> columns,
    @Nullable Expression filter,
    @Nullable List<Expression> row,
    List<Integer> valueOrdinals,
    List<Integer> notNull,
    List<Expression> checks,
    @Nullable List<Expression> returning) {
  private static final int VERSION = 1;

  public WriteProgram {
    keyColumns = List.copyOf(keyColumns);
    columns = List.copyOf(columns);
    row = row == null ? null : List.copyOf(row);
    valueOrdinals = List.copyOf(valueOrdinals);
    notNull = List.copyOf(notNull);
    checks = List.copyOf(checks);
    returning = returning == null ? null : List.copyOf(returning);
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter(256);
    out.writeByte(VERSION);
    new ScanProgram(keyColumns, layout, columns, filter, List.of(), -1).writeTo(out);
    writeOptional(out, row);
    out.writeList(valueOrdinals, it -> out.writeVarint(it));
    out.writeList(notNull, it -> out.writeVarint(it));
    ExpressionCodec.writeAll(out, checks);
    writeOptional(out, returning);
    return out.toBytes();
  }

  public static WriteProgram decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    if (in.readByte() != VERSION) {
      throw ByteReader.corrupted();
    }
    ScanProgram read = ScanProgram.readFrom(in);
    return new WriteProgram(
        read.keyColumns(),
        read.layout(),
        read.columns(),
        read.filter(),
        readOptional(in),
        in.readList(in::readCount),
        in.readList(in::readCount),
        ExpressionCodec.readAll(in),
        readOptional(in));
  }

  private static void writeOptional(ByteWriter out, @Nullable List<Expression> expressions) {
    out.writeByte(expressions == null ? 0 : 1);
    if (expressions != null) {
      ExpressionCodec.writeAll(out, expressions);
    }
  }

  private static @Nullable List<Expression> readOptional(ByteReader in) {
    return in.readByte() == 0 ? null : ExpressionCodec.readAll(in);
  }
}
