package io.massifdb.expression.datatype.composite;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rows: values of composite types, of tables, and of `ROW(...)`.
public final class RecordType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    RowType row = type.row();
    if (row == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "input of anonymous composite types is not implemented");
    }
    return DomainChecks.checked(RecordParser.parse(text, row, context), row, context);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    RecordValue row = (RecordValue) value;
    StringBuilder text = new StringBuilder("(");
    List<@Nullable Object> values = row.values();
    for (int i = 0; i < values.size(); i++) {
      text.append(i == 0 ? "" : ",");
      Object field = values.get(i);
      if (field != null) {
        String plain = TextFormat.format(field, row.types().get(i), context);
        ArrayType.requireRoom(text, plain);
        if (plain.isEmpty()
            || plain.chars().anyMatch(c -> "(),\"\\".indexOf(c) >= 0 || Texts.isSpace(c))) {
          text.append('"').append(plain.replace("\\", "\\\\").replace("\"", "\"\"")).append('"');
        } else {
          text.append(plain);
        }
      }
    }
    return text.append(')').toString();
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    RecordValue row = (RecordValue) value;
    out.writeInt(row.types().size());
    for (int i = 0; i < row.types().size(); i++) {
      out.writeInt(row.types().get(i).oid());
      ArrayType.writeElement(out, row.values().get(i), row.types().get(i), encoding);
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    RowType row = type.row();
    RecordValue given = read(in, row == null ? List.of() : row.fields(), encoding);
    EvaluationContext none = EvaluationContext.NONE;
    return row == null
        ? given
        : DomainChecks.checked(Casts.castRow(given, row, false, none), row, none);
  }

  private static RecordValue read(
      ByteReader in, List<RowType.Field> fields, TextEncoding encoding) {
    int count = in.readInt();
    List<SqlType> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int oid = in.readInt();
      // The oids of users' types differ between clusters, so the field's own type reads those.
      SqlType type =
          i < fields.size() && !ArrayType.isBuiltIn(oid)
              ? fields.get(i).type()
              : SqlType.fromOid(oid, -1);
      if (type == null) {
        throw BinaryFormat.malformed("unknown type in record");
      }
      types.add(type);
      values.add(ArrayType.readElement(in, type, encoding));
    }
    return new RecordValue(types, values);
  }
}
