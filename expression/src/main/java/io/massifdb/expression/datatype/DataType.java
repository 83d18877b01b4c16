package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// All that is particular to a built-in type: its text and binary forms, its order, its modifiers
/// and the conversions that it makes. [DataTypes#of] gives the one for each [TypeKind].
///
/// A value is an instance of the class that [TypeKind#datum] names, so rows, keys, vectors and
/// arrays need not know the type. Implementations are stateless.
public interface DataType {

  /// The input function; the modifiers of the type are applied afterwards, by [#fit].
  Object parse(String text, SqlType type, EvaluationContext context);

  default String format(Object value, SqlType type, EvaluationContext context) {
    return value.toString();
  }

  /// Writes PostgreSQL's binary form.
  void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding);

  Object receive(ByteReader in, SqlType type, TextEncoding encoding);

  /// False for a type that nobody may sort, group or hash. `KeyCodec.isSupported` excludes a few
  /// more from keys, such as `json`.
  default boolean isOrdered() {
    return true;
  }

  /// Null when datums are equal and ordered as they are. Only texts and bytes can have an order.
  default @Nullable KeyOrder order(SqlType type) {
    return null;
  }

  /// Whether the text form depends on the session or the catalog, so that casts must run on the
  /// gateway. The planner has finer rules for the types of the first release, which do not say it.
  default boolean hasStyledText() {
    return false;
  }

  /// The conversions that [#convert] makes, as groups of `source>target,target` between blanks.
  default String casts(Casts.Context context) {
    return "";
  }

  /// Makes one of the [#casts], or a conversion to this type that [Casts] lists. Conversions from
  /// and to strings go by the text form instead.
  default Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    throw new SqlException(
        SqlState.CANNOT_COERCE,
        "cannot cast type " + from.displayName() + " to " + to.displayName());
  }

  /// Fits a value into the modifiers of a type that has some.
  default Object fit(Object value, SqlType type, boolean explicit) {
    return value;
  }

  /// A type whose binary form is its text.
  interface Textual extends DataType {
    @Override
    default void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
      out.writeBytes(encoding.encode(format(value, type, EvaluationContext.NONE)));
    }

    @Override
    default Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
      return parse(encoding.decode(in.readBytes(in.remaining())), type, EvaluationContext.NONE);
    }
  }
}
