package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.IntervalStyle;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.zone.Zone;
import java.util.concurrent.TimeUnit;

/// The one text of a value that every session reads alike.
public final class CanonicalText {
  /// Differs from [EvaluationContext#NONE] in all that the reading of a value depends on.
  private static final EvaluationContext ELSEWHERE =
      new EvaluationContext() {
        @Override
        public Zone timeZone() {
          return Zone.ofOffset(3600);
        }

        @Override
        public TextStyle textStyle() {
          return new TextStyle(
              new DateStyle(DateStyle.Form.ISO, DateStyle.Order.DMY),
              IntervalStyle.SQL_STANDARD,
              false,
              1);
        }

        @Override
        public long transactionMicros() {
          return TimeUnit.DAYS.toMicros(1000);
        }
      };

  /// Knows the name of no object, so that a `reg*` value is written as its oid.
  private static final EvaluationContext NAMELESS =
      new EvaluationContext() {
        @Override
        public boolean showsOids() {
          return true;
        }
      };

  private CanonicalText() {}

  /// The text of a value that is read back alike without a session, and also after a rename: it has
  /// oids for the names of objects.
  public static String withOids(Object value, SqlType type) {
    return TextFormat.format(value, type, NAMELESS);
  }

  /// Returns the canonical text of the value that the session parses from `text`.
  public static String of(String text, SqlType type, EvaluationContext session) {
    Object value = TextParser.parse(text, type, session);
    // The oids of built-in objects may change between releases; their names do not.
    return namesObjects(type) ? text : TextFormat.format(value, type, EvaluationContext.NONE);
  }

  /// Canonicalizes a text whose session is unknown. A text whose meaning depends on the session is
  /// left unchanged.
  public static String withoutSession(String text, SqlType type) {
    try {
      String value = of(text, type, EvaluationContext.NONE);
      return value.equals(of(text, type, ELSEWHERE)) ? value : text;
    } catch (SqlException _) {
      return text;
    }
  }

  /// The value as the session writes it.
  public static String shown(String text, SqlType type, EvaluationContext session) {
    try {
      return namesObjects(type)
          ? text
          : TextFormat.format(TextParser.parse(text, type, session), type, session);
    } catch (SqlException _) {
      // An earlier release may have stored an invalid constant, which must not stop a dump.
      return text;
    }
  }

  private static boolean namesObjects(SqlType type) {
    RowType row = type.row();
    return type.isArray()
        ? namesObjects(type.elementType())
        : row != null
            ? row.types().stream().anyMatch(CanonicalText::namesObjects)
            : type.kind().isRegistered();
  }
}
