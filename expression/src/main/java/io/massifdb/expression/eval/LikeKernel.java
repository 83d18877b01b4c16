package io.massifdb.expression.eval;

import io.massifdb.expression.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// LIKE and NOT LIKE with a constant pattern whose only wildcard is `%`: its pieces are looked for
/// in the bytes, since no character of UTF-8 begins within another one.
final class LikeKernel extends CompiledExpression {
  /// The search here cannot be cancelled, and takes longer with a longer pattern.
  private static final int PATTERN_LENGTH_MAX = 256;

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
    boolean isLike = call.function().isOperator() && (name.equals("~~") || name.equals("!~~"));
    if (!isLike
        || !text.type().kind().isText()
        || text.type().kind() == TypeKind.CITEXT
        || !(call.arguments().get(1) instanceof Expression.Constant constant)
        || !(constant.value() instanceof String pattern)
        || pattern.length() > PATTERN_LENGTH_MAX
        || pattern.indexOf('_') >= 0
        || pattern.indexOf('\\') >= 0) {
      return null;
    }
    return new LikeKernel(text, pieces(pattern), name.startsWith("!"));
  }

  /// What stands between the wildcards: n of them make n + 1 pieces, empty ones included.
  private static byte[][] pieces(String pattern) {
    List<byte[]> pieces = new ArrayList<>();
    int from = 0;
    for (int at = pattern.indexOf('%'); at >= 0; at = pattern.indexOf('%', from)) {
      pieces.add(pattern.substring(from, at).getBytes(StandardCharsets.UTF_8));
      from = at + 1;
    }
    pieces.add(pattern.substring(from).getBytes(StandardCharsets.UTF_8));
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
    byte[] first = pieces[0];
    if (!isAt(data, start, end, first)) {
      return false;
    }
    if (pieces.length == 1) {
      return end - start == first.length;
    }
    byte[] last = pieces[pieces.length - 1];
    int at = start + first.length;
    int limit = end - last.length;
    for (int piece = 1; piece < pieces.length - 1; piece++) {
      at = endOfNext(data, at, limit, pieces[piece]);
      if (at < 0) {
        return false;
      }
    }
    return at <= limit && isAt(data, limit, end, last);
  }

  /// Behind the first place at or after `from` where the piece stands; -1 when there is none.
  private static int endOfNext(byte[] data, int from, int end, byte[] piece) {
    for (int at = from; at <= end - piece.length; at++) {
      if (isAt(data, at, end, piece)) {
        return at + piece.length;
      }
    }
    return -1;
  }

  /// Its first and last byte are looked at first: nearly all places fail there.
  private static boolean isAt(byte[] data, int at, int end, byte[] piece) {
    int last = piece.length - 1;
    return end - at > last
        && (last < 0 || (data[at] == piece[0] && data[at + last] == piece[last]))
        && Arrays.equals(data, at, at + piece.length, piece, 0, piece.length);
  }
}
