package io.massifdb.expression.datatype.intarray;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.memory.LongLoop;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/// A `query_int`: a condition on the elements of an array. Its datum is in postfix order, with the
/// character of each operator, and a zero and four bytes for each number. Nothing here recurses, so
/// a query may nest to any depth.
final class IntQuery {
  private static final int NUMBER = 0;
  private static final int NUMBER_LENGTH_MAX = 15;

  private IntQuery() {}

  static byte[] parse(String text) {
    ByteWriter out = new ByteWriter(16);
    Deque<Character> open = new ArrayDeque<>();
    LongLoop loop = new LongLoop();
    boolean wantsOperand = true;
    int at = 0;
    while (at < text.length()) {
      loop.turn();
      char next = text.charAt(at++);
      if (wantsOperand && (next == '(' || next == '!')) {
        open.push(next);
      } else if (wantsOperand && (next == '-' || isDigit(next))) {
        int start = at - 1;
        while (at < text.length() && isDigit(text.charAt(at)) && at - start <= NUMBER_LENGTH_MAX) {
          at++;
        }
        out.writeByte(NUMBER);
        out.writeInt(number(text.substring(start, at)));
        wantsOperand = false;
      } else if (!wantsOperand && (next == '&' || next == '|')) {
        close(open, next == '&' ? "!&" : "!&|", out);
        open.push(next);
        wantsOperand = true;
      } else if (!wantsOperand && next == ')') {
        close(open, "!&|", out);
        require(open.poll() != null);
      } else {
        require(next == ' ');
      }
    }
    close(open, "!&|", out);
    require(!wantsOperand && open.isEmpty());
    return out.toBytes();
  }

  /// Writes the waiting operators as far as they are among those that bind at least as tightly.
  private static void close(Deque<Character> open, String tighter, ByteWriter out) {
    while (!open.isEmpty() && tighter.indexOf(open.getFirst()) >= 0) {
      LongLoop.turn(open.size());
      out.writeByte(open.pop());
    }
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /// As in PostgreSQL, a leading zero makes a number octal, and it then ends before an 8 or a 9.
  private static int number(String token) {
    int first = token.startsWith("-") ? 1 : 0;
    int radix = token.startsWith("0", first) ? 8 : 10;
    long value = 0;
    for (int i = first; i < token.length() && token.charAt(i) - '0' < radix; i++) {
      value = value * radix + (token.charAt(i) - '0');
    }
    long signed = first == 0 ? value : -value;
    require(token.length() <= NUMBER_LENGTH_MAX && signed == (int) signed);
    return (int) signed;
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "syntax error");
    }
  }

  /// Computes a result from the leaves upwards.
  static <T> T fold(
      byte[] query,
      IntFunction<T> number,
      UnaryOperator<T> not,
      BinaryOperator<T> and,
      BinaryOperator<T> or) {
    Deque<T> operands = new ArrayDeque<>();
    LongLoop loop = new LongLoop();
    for (ByteReader in = new ByteReader(query); !in.atEnd(); ) {
      loop.turn();
      int item = in.readByte();
      if (item == NUMBER) {
        operands.push(number.apply(in.readInt()));
      } else if (item == '!') {
        operands.push(not.apply(operands.pop()));
      } else {
        T right = operands.pop();
        operands.push((item == '&' ? and : or).apply(operands.pop(), right));
      }
    }
    return operands.pop();
  }

  static boolean matches(byte[] query, int[] sorted) {
    return fold(
        query,
        it -> Arrays.binarySearch(sorted, it) >= 0,
        it -> !it,
        Boolean::logicalAnd,
        Boolean::logicalOr);
  }

  /// A piece of the text: a word, or a sequence of pieces.
  private sealed interface Piece {}

  private record Word(String text) implements Piece {}

  private record Phrase(boolean isOr, List<Piece> parts) implements Piece {}

  /// PostgreSQL puts every OR but the outermost in parentheses, and whatever NOT applies to unless
  /// that is a number.
  static String text(byte[] query) {
    Piece whole =
        IntQuery.<Piece>fold(
            query,
            it -> new Word(Integer.toString(it)),
            it -> new Phrase(false, List.of(new Word("!"), it instanceof Word ? it : enclosed(it))),
            (left, right) -> joined(left, " & ", right),
            (left, right) -> joined(left, " | ", right));
    StringBuilder text = new StringBuilder();
    Deque<Piece> rest = new ArrayDeque<>(List.of(whole));
    LongLoop loop = new LongLoop();
    while (!rest.isEmpty()) {
      loop.turn();
      switch (rest.pop()) {
        case Word it -> text.append(it.text());
        case Phrase it -> it.parts().reversed().forEach(rest::push);
      }
    }
    return text.toString();
  }

  private static Piece joined(Piece left, String operator, Piece right) {
    return new Phrase(
        operator.equals(" | "), List.of(operand(left), new Word(operator), operand(right)));
  }

  private static Piece operand(Piece piece) {
    return piece instanceof Phrase it && it.isOr() ? enclosed(piece) : piece;
  }

  private static Piece enclosed(Piece piece) {
    return new Phrase(false, List.of(new Word("( "), piece, new Word(" )")));
  }
}
