package io.massifdb.expression.datatype.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.text.TextEncoding;

/// Scans bare and quoted words in the text forms of vectors and queries.
final class LexemeScanner {
  final String text;
  private final LongLoop loop = new LongLoop();

  private final String type;
  int at;

  LexemeScanner(String text, String type) {
    this.text = text;
    this.type = type;
  }

  /// The next character; 0 at the end.
  char peek() {
    loop.turn();
    return at < text.length() ? text.charAt(at) : 0;
  }

  boolean accept(char expected) {
    boolean found = peek() == expected;
    at += found ? 1 : 0;
    return found;
  }

  boolean atEndAfterBlanks() {
    while (Character.isWhitespace(peek())) {
      at++;
    }
    return at >= text.length();
  }

  /// @param delimiters end a bare word, besides blanks
  String word(String delimiters) {
    StringBuilder word = new StringBuilder();
    boolean quoted = accept('\'');
    while (true) {
      char next = peek();
      boolean ends = next == 0 || Character.isWhitespace(next) || delimiters.indexOf(next) >= 0;
      if (quoted ? accept('\'') && peek() != '\'' : ends && !(next == ':' && word.isEmpty())) {
        break;
      }
      if (accept('\\') && peek() == 0) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "there is no escaped character: \"" + text + "\"");
      }
      if (peek() == 0) {
        throw syntaxError();
      }
      word.append(text.charAt(at++));
    }
    if (word.isEmpty()) {
      throw syntaxError();
    }
    return word.toString();
  }

  /// Digits as a number, at most `limit`; -1 without any.
  int number(int limit) {
    int value = -1;
    while (peek() >= '0' && peek() <= '9') {
      value = Math.min(limit, Math.max(value, 0) * 10 + text.charAt(at++) - '0');
    }
    return value;
  }

  SqlException syntaxError() {
    return new SqlException(
        SqlState.SYNTAX_ERROR, "syntax error in " + type + ": \"" + text + "\"");
  }

  /// 3 for A down to 0 for D; -1 for another letter.
  static int weight(char letter) {
    return "DCBA".indexOf(Character.toUpperCase(letter));
  }

  static String checked(String word) {
    int length = word.getBytes(UTF_8).length;
    if (length > TsVector.WORD_BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "word is too long (%d bytes, max %d bytes)".formatted(length, TsVector.WORD_BYTES_MAX));
    }
    return word;
  }

  static String quoted(String word) {
    return "'" + word.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  static String receive(ByteReader in, TextEncoding encoding) {
    ByteWriter word = new ByteWriter(16);
    for (int next = in.readByte(); next != 0; next = in.readByte()) {
      word.writeByte(next);
    }
    return checked(encoding.decode(word.toBytes()));
  }
}
