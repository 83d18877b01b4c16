package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;

/// PostgreSQL's input routines: text to datum, with the modifiers of the type applied as in an
/// assignment of a literal.
public final class TextParser {

  /// No date, address or amount of money has a longer text.
  private static final int SHORT_LENGTH = 1024;

  private TextParser() {}

  /// Throws 22P02, 22003, 22007, 22008 as PostgreSQL.
  public static Object parse(String text, SqlType type, EvaluationContext context) {
    if (type.kind() == TypeKind.TEXT && text.length() <= SHORT_LENGTH) {
      return text; // the most frequent case, without a call through the interface
    }
    String checked = text.length() > SHORT_LENGTH ? checkedLength(text, type) : text;
    return DataTypes.fit(DataTypes.of(type.kind()).parse(checked, type, context), type, false);
  }

  /// Refuses a long text before any work is done on it, if its type or the heap has no room for it.
  private static String checkedLength(String text, SqlType type) {
    Work.checkpoint();
    if (type.kind().category() != 'S') {
      Headroom.require(4L * text.length());
    }
    SqlState state =
        switch (type.kind()) {
          case BOOLEAN, INET, CIDR, MACADDR, MACADDR8, PG_LSN, MONEY ->
              SqlState.INVALID_TEXT_REPRESENTATION;
          default ->
              "DT".indexOf(type.kind().category()) < 0 ? null : SqlState.INVALID_DATETIME_FORMAT;
        };
    if (state == null) {
      return text;
    }
    String plain = Texts.trim(text);
    if (plain.length() > SHORT_LENGTH) {
      throw new SqlException(
          state, type.invalidInput(plain.substring(0, SHORT_LENGTH) + "...").message());
    }
    return plain;
  }
}
