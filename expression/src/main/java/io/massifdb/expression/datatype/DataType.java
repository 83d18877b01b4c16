package io.massifdb.expression.datatype;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// All that is particular to one built-in type. A [TypeKind] that has one needs no case in the
/// codecs, casts and comparisons.
///
/// A value is held as it is stored, as bytes, text or a number, so that rows, vectors and arrays
/// need not know the type. Implementations are stateless.
public interface DataType {
  /// The Java class of a value.
  enum Datum {
    BYTES,
    TEXT,
    LONG
  }

  /// The input function; the modifiers of the type are applied afterwards, by [#fit].
  Object parse(String text, SqlType type, EvaluationContext context);

  String format(Object value, SqlType type, EvaluationContext context);

  /// Writes PostgreSQL's binary form.
  void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding);

  Object receive(ByteReader in, SqlType type, TextEncoding encoding);

  /// Whether values have PostgreSQL's btree order, which comparisons and keys need.
  default boolean isOrdered() {
    return true;
  }

  /// Null when datums are equal and ordered as they are.
  default @Nullable KeyOrder order() {
    return null;
  }

  /// Whether the text form depends on the session or the catalog.
  default boolean hasStyledText() {
    return false;
  }

  /// The conversions that [#convert] makes, as groups of `source>target,target` between blanks.
  default String casts(Casts.Context context) {
    return "";
  }

  /// Makes one of the [#casts], unless it is from or to a string: those go by the text form.
  default Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    throw new AssertionError("no conversion from " + from + " to " + to);
  }

  /// Fits a value into the modifiers of the type.
  default Object fit(Object value, SqlType type, boolean explicit) {
    return value;
  }
}
