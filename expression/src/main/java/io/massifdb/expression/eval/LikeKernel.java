package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// LIKE and ILIKE with a constant pattern. It looks for the pieces between the pattern's `%` in the
/// bytes, since no character of UTF-8 begins within another one. ILIKE is LIKE in lower case.
final class LikeKernel extends CompiledExpression {
  /// The search here cannot be cancelled, and takes longer with a longer pattern.
  private static final int PATTERN_LENGTH_MAX = 256;

  /// Stands for `_` in a piece. UTF-8 has no such byte.
  private static final byte ANY = (byte) 0xff;

  private final CompiledExpression text;
  private final byte[][] pieces;
  private final boolean inverted;

  private LikeKernel(CompiledExpression text, byte[][] pieces, boolean inverted) {
    super(SqlType.BOOLEAN);
    this.text = text;
    this.pieces = pieces;
    this.inverted = inverted;
  }

  static @Nullable CompiledExpression find(Expression.Call call, CompiledExpression text) {
    String name = call.function().name();
    boolean ignoresCase = name.equals("~~*") || name.equals("!~~*");
    if (!(ignoresCase || name.equals("~~") || name.equals("!~~"))
        || !text.type().kind().isText()
        || text.type().kind() == TypeKind.CITEXT
        || text.type().isNondeterministic()
        || !(Kernels.constant(call.arguments().get(1)) instanceof String pattern)
        || pattern.length() > PATTERN_LENGTH_MAX) {
      return null;
    }
    byte[][] pieces = pieces(ignoresCase ? Texts.lower(pattern) : pattern);
    CompiledExpression searched = ignoresCase ? LetterCaseKernel.of(text, true) : text;
    return pieces == null || searched == null
        ? null
        : new LikeKernel(searched, pieces, name.startsWith("!"));
  }

  /// Splits the pattern at each `%`, keeping empty pieces. Returns null if the pattern ends in its
  /// escape character, which is an error for some texts.
  private static byte @Nullable [][] pieces(String pattern) {
    byte[] bytes = pattern.getBytes(StandardCharsets.UTF_8);
    List<byte[]> pieces = new ArrayList<>();
    ByteArrayOutputStream piece = new ByteArrayOutputStream();
    for (int at = 0; at < bytes.length; at++) {
      if (bytes[at] == '%') {
        pieces.add(piece.toByteArray());
        piece.reset();
      } else if (bytes[at] != '\\') {
        piece.write(bytes[at] == '_' ? ANY : bytes[at]);
      } else if (++at < bytes.length) {
        piece.write(bytes[at]);
      } else {
        return null;
      }
    }
    pieces.add(piece.toByteArray());
    return pieces.toArray(byte[][]::new);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector values = (BytesVector) text.evaluate(rows, context);
    LongVector result = (LongVector) rows.result(type());
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (values.isNull(row)) {
        result.setNull(row);
      } else {
        boolean matches = matches(values.data(), values.start(row), values.end(row));
        result.setBoolean(row, matches != inverted);
      }
    }
    return result;
  }

  private boolean matches(byte[] data, int start, int end) {
    int at = endOf(pieces[0], data, start, end);
    if (pieces.length == 1) {
      return at == end;
    }
    for (int piece = 1; piece < pieces.length - 1 && at >= 0; piece++) {
      at = endOfNext(pieces[piece], data, at, end);
    }
    return at >= 0 && endsWith(pieces[pieces.length - 1], data, at, end);
  }

  /// Returns the end of the first match of the piece at or after `from`, or -1.
  private static int endOfNext(byte[] piece, byte[] data, int from, int end) {
    if (piece.length == 0 || piece[0] == ANY) {
      // Starting inside a multi-byte character is harmless: it repeats the attempt at that
      // character's first byte.
      int found = -1;
      for (int at = from; found < 0 && at <= end - piece.length; at++) {
        found = endOf(piece, data, at, end);
      }
      return found;
    }
    byte first = piece[0];
    for (int at = from; at <= end - piece.length; at++) {
      int found = data[at] == first ? endOf(piece, data, at, end) : -1;
      if (found >= 0) {
        return found;
      }
    }
    return -1;
  }

  /// Returns the end of the piece if it matches at `from`, else -1.
  private static int endOf(byte[] piece, byte[] data, int from, int end) {
    int at = from;
    for (byte wanted : piece) {
      if (at == end || (data[at++] != wanted && wanted != ANY)) {
        return -1;
      }
      while (wanted == ANY && at < end && continuesCharacter(data[at])) {
        at++;
      }
    }
    return at;
  }

  private static boolean endsWith(byte[] piece, byte[] data, int start, int end) {
    int at = end;
    for (int i = piece.length - 1; i >= 0; i--) {
      if (at == start || (data[--at] != piece[i] && piece[i] != ANY)) {
        return false;
      }
      while (piece[i] == ANY && continuesCharacter(data[at])) {
        at--;
      }
    }
    return true;
  }

  private static boolean continuesCharacter(byte utf8) {
    return (utf8 & 0xc0) == 0x80;
  }
}
