package io.massifdb.expression.datatype.search;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.search.TsVector.Lexeme;
import io.massifdb.expression.search.TsVector.Position;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// The text and binary forms of `tsvector`.
public final class TsVectorType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    LexemeScanner in = new LexemeScanner(text, "tsvector");
    TsVector.Builder vector = new TsVector.Builder();
    while (!in.atEndAfterBlanks()) {
      String word = LexemeScanner.checked(in.word(":"));
      vector.add(word, in.accept(':') ? positions(in) : List.of());
    }
    return vector.build().datum();
  }

  private static List<Position> positions(LexemeScanner in) {
    List<Position> positions = new ArrayList<>();
    do {
      int place = in.number(TsVector.POSITION_MAX);
      if (place < 0) {
        throw in.syntaxError();
      }
      if (place == 0) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "wrong position info in tsvector: \"" + in.text + "\"");
      }
      int weight = 0;
      // D is no weight, so another may follow it.
      for (; weight == 0 && (in.peek() == '*' || LexemeScanner.weight(in.peek()) >= 0); in.at++) {
        weight = in.peek() == '*' ? 3 : LexemeScanner.weight(in.peek());
      }
      positions.add(new Position(place, weight));
    } while (in.accept(','));
    if (in.peek() != 0 && !Character.isWhitespace(in.peek())) {
      throw in.syntaxError();
    }
    return positions;
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    StringBuilder text = new StringBuilder();
    for (Lexeme lexeme : TsVector.of((byte[]) value).lexemes()) {
      text.append(text.isEmpty() ? "" : " ").append(LexemeScanner.quoted(lexeme.word()));
      char separator = ':';
      for (Position position : lexeme.positions()) {
        text.append(separator).append(position.place());
        if (position.weight() > 0) {
          text.append("DCBA".charAt(position.weight()));
        }
        separator = ',';
      }
    }
    return text.toString();
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    List<Lexeme> lexemes = TsVector.of((byte[]) value).lexemes();
    out.writeInt(lexemes.size());
    for (Lexeme lexeme : lexemes) {
      out.writeBytes(encoding.encode(lexeme.word()));
      out.writeByte(0);
      out.writeShort(lexeme.positions().size());
      lexeme.positions().forEach(it -> out.writeShort(it.weight() << 14 | it.place()));
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    TsVector.Builder vector = new TsVector.Builder();
    for (int count = in.readInt(); count > 0; count--) {
      String word = LexemeScanner.receive(in, encoding);
      List<Position> positions = new ArrayList<>();
      for (int left = in.readShort() & 0xffff; left > 0; left--) {
        int packed = in.readShort();
        positions.add(new Position(packed & TsVector.POSITION_MAX, packed >> 14 & 3));
      }
      vector.add(word, positions);
    }
    return vector.build().datum();
  }
}
