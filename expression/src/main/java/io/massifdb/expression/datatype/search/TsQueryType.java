package io.massifdb.expression.datatype.search;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operation;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// The text and binary forms of `tsquery`.
@SuppressWarnings("EnumOrdinal")
public final class TsQueryType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return QuerySyntax.parse(text, it -> it).datum();
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return text(TsQuery.of((byte[]) value));
  }

  static String text(TsQuery query) {
    StringBuilder out = new StringBuilder();
    print(query, 0, out);
    return out.toString();
  }

  /// @param outer an operator that binds less tightly needs parentheses
  private static void print(TsQuery query, int outer, StringBuilder out) {
    if (query instanceof Term term) {
      out.append(LexemeScanner.quoted(term.word()));
      out.append(term.prefix() ? ":*" : term.weights() != 0 ? ":" : "");
      for (int weight = 3; weight >= 0 && term.weights() != 0; weight--) {
        out.append(term.admits(weight) ? "DCBA".substring(weight, weight + 1) : "");
      }
    } else if (query instanceof Operation it) {
      int level =
          List.of(Operator.OR, Operator.AND, Operator.PHRASE, Operator.NOT).indexOf(it.operator());
      out.append(level < outer ? "( " : "");
      print(it.left(), level, out);
      out.append(
          switch (it.operator()) {
            case NOT -> "!";
            case AND -> " & ";
            case OR -> " | ";
            case PHRASE -> it.distance() == 1 ? " <-> " : " <" + it.distance() + "> ";
          });
      print(it.right(), it.operator() == Operator.PHRASE ? level + 1 : level, out);
      out.append(level < outer ? " )" : "");
    }
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    List<TsQuery> nodes = TsQuery.of((byte[]) value).nodes();
    out.writeInt(nodes.size());
    for (TsQuery node : nodes) {
      if (node instanceof Term term) {
        out.writeByte(1);
        out.writeByte(term.weights());
        out.writeByte(term.prefix() ? 1 : 0);
        out.writeBytes(encoding.encode(term.word()));
        out.writeByte(0);
      } else if (node instanceof Operation operation) {
        out.writeByte(2);
        out.writeByte(1 + operation.operator().ordinal());
        if (operation.operator() == Operator.PHRASE) {
          out.writeShort(operation.distance());
        }
      }
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int count = in.readInt();
    TsQuery query = count == 0 ? new TsQuery.Empty() : node(in, encoding, 0);
    if (query.nodes().size() != count) {
      throw malformed();
    }
    return query.datum();
  }

  private static SqlException malformed() {
    return new SqlException(SqlState.INVALID_BINARY_REPRESENTATION, "malformed tsquery");
  }

  private static TsQuery node(ByteReader in, TextEncoding encoding, int depth) {
    int kind = in.readByte();
    int code = in.readByte();
    if (kind == 1 && code < 16) {
      boolean prefix = in.readByte() != 0;
      return new Term(LexemeScanner.receive(in, encoding), code, prefix);
    }
    if (kind != 2 || code < 1 || code > 4 || depth > Limits.NESTING) {
      throw malformed();
    }
    Operator operator = Operator.values()[code - 1];
    int distance = operator == Operator.PHRASE ? QuerySyntax.distance(in.readShort()) : 0;
    TsQuery right = node(in, encoding, depth + 1);
    TsQuery left = operator == Operator.NOT ? new TsQuery.Empty() : node(in, encoding, depth + 1);
    return new Operation(operator, left, right, distance);
  }
}
